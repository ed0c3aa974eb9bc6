// Generated from the API's declarations by GeneratedSdkTest. Do not edit.
export type Decimal = string;
export type BridgeInfo = { health: "starting" | "running" | "stalled" | "paused" | "halted"; halted?: string; chain_id: number; portal: string; agent_id: number; custody_account: number; currency: string; min_withdrawal: Decimal; account_daily_limit: Decimal; owed: Decimal; available: Decimal; vault?: Decimal; finalised_block?: number; contracts?: Contracts; rules?: Rules };
export type Contracts = { stablecoin: string; leases: string; titles: string; feeds: Record<string, string> };
export type Destination = { destination: string; usable_s: number };
export type Order = { action: "withdraw" | "mint_lease" | "mint_title" | "revoke" | "price" | "anchor"; id: number; to: string; subject: string; amount: number; time: number; deadline: number; text: string };
export type PendingDeposit = { address: string; amount: Decimal; block: number };
export type Rules = { signers: Array<string>; quorum: number; price_quorum: number; large_quorum: number; daily_limit_micros: number };
export type TransferView = { transfer_id: number; kind: "deposit" | "withdrawal" | "lease" | "title" | "lock" | "refund" | "revocation" | "price" | "anchor"; state: "holding" | "sending" | "locked" | "paying" | "returning" | "done" | "returned" | "rejected" | "expired"; created_s: number; amount?: Decimal; address?: string; asset_id?: number; to_account?: number; large: boolean; hashlock?: string; secret?: string; expires_s?: number; note?: string };
export type UnsignedOrder = { order: Order; missing: number; signed_by: Array<string> };
export type Methods = {
  /** Allows withdrawals to an address, or locks for an account, after a waiting time. */ 'private/bridge.add_destination': { params: { destination: string }; result: Destination };
  /** Removes a destination at once. */ 'private/bridge.remove_destination': { params: { destination: string }; result: string };
  /** Lists the account's destinations. */ 'private/bridge.get_destinations': { params: Record<string, never>; result: Array<Destination> };
  /** Holds cash, which needs an allowance, and pays it out in the stablecoin. */ 'private/bridge.withdraw': { params: { request_id: string; address: string; amount: Decimal | number }; result: TransferView };
  /** Lists the account's transfers, and locks from and for it, newest first. */ 'private/bridge.get_transfers': { params: { below?: number; count?: number }; result: Array<TransferView> };
  /** Lists deposits in blocks that are not final. */ 'private/bridge.get_pending_deposits': { params: Record<string, never>; result: Array<PendingDeposit> };
  /** Holds cash for another account until a secret is shown or the time is up. */ 'private/bridge.lock': { params: { request_id: string; to_account: number; amount: Decimal | number; hashlock: string; expires_s: number }; result: TransferView };
  /** Pays a lock to its recipient, and shows the secret to its sender. */ 'private/bridge.claim': { params: { transfer_id: number; secret: string }; result: TransferView };
  /** Returns the bridge's state, contracts and limits. */ 'public/bridge.get_info': { params: Record<string, never>; result: BridgeInfo };
  /** Lists up to 100 orders that lack signatures, oldest first. */ 'public/bridge.get_unsigned': { params: { after?: number }; result: Array<UnsignedOrder> };
  /** Adds a signer's EIP-712 signature to an order. */ 'public/bridge.add_signature': { params: { order_id: number; signature: string }; result: UnsignedOrder };
  /** Stops all traffic with the chain. */ 'private/bridge.halt': { params: { reason: string }; result: string };
  /** Ends a halt. */ 'private/bridge.resume': { params: Record<string, never>; result: string };
};
export type Channels = never;
