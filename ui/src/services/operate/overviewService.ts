import { marginUsed } from '../account/marginUsed';
import { parseBalance } from '../account/records';
import type { RpcClient } from '../rpc/RpcClient';
import { isWire, num, rows, str, type Wire } from '../wire';
import { fromHex } from './command';
import { parseListings } from './listing';

/** An account's money in a currency, as those who run the venue see it. */
export interface AccountRow {
  id: number;
  name: string;
  currency: string;
  equity: number | null;
  requirement: number | null;
  /** The part of equity and collateral that is bound, of 1; null where there is none. */
  used: number | null;
  stopped: boolean;
  /** What it has been called for, until when in venue time; null if nothing. */
  call: { amount: number | null; dueMs: number | null; missed: boolean } | null;
  positions: { instrument: string; lots: number }[];
}

/** A withdrawal that is neither paid nor returned. */
export interface PendingWithdrawal {
  id: number;
  accountId: number;
  name: string;
  amount: number | null;
  currency: string;
  address: string;
  reference: string;
  stopped: boolean;
}

/** What waits for a second operator. */
export interface Proposal {
  id: number;
  privilege: string;
  senderId: number | null;
  sinceMs: number | null;
  expiresMs: number | null;
  /** The command that a second operator signs; null where the venue does not tell it. */
  command: Uint8Array | null;
}

/** A member of the cluster or a gateway. What is null is not known, or not of its kind. */
export interface ProcessRow {
  name: string;
  isMember: boolean;
  state: string;
  behindBytes: number | null;
  behindEvents: number | null;
  connections: number | null;
}

/** How near a margin call is. The exchange's own `margin_used` leaves collateral out. */
function usedOf(raw: Wire): number | null {
  const balance = parseBalance(raw);
  return balance && marginUsed({ ...balance, initialMargin: balance.maintenanceMargin });
}

/** Looks up the names and bank accounts behind the log's ids. Without the identity service an id stands for itself. */
async function resolver(rpc: RpcClient, texts: string[]): Promise<(id: string) => string> {
  const ids = [...new Set(texts)].filter((text) => /^(c|ba)-[0-9a-f]+$/.test(text));
  const answer = ids.length > 0 && (await rpc.call('private/identity.resolve', { ids }).catch(() => null));
  const values = isWire(answer) && isWire(answer.values) ? answer.values : {};
  return (id) => str(values[id]) ?? id;
}

/** What only those who run the venue may read. */
export const createOverviewService = (rpc: RpcClient) => ({
  accounts: async (): Promise<AccountRow[]> => {
    const accounts = rows(await rpc.call('private/calx.get_accounts')).map((raw) => ({
      id: num(raw.id) ?? 0,
      name: str(raw.username) ?? '',
      currency: str(raw.currency) ?? '',
      equity: num(raw.equity),
      requirement: num(raw.maintenance_margin),
      used: usedOf(raw),
      stopped: raw.kill_switch === true,
      call: isWire(raw.margin_call)
        ? {
            amount: num(raw.margin_call.amount),
            dueMs: num(raw.margin_call.due),
            missed: raw.margin_call.missed === true,
          }
        : null,
      positions: rows(raw.positions).map(({ instrument_name: name, size }) => ({
        instrument: str(name) ?? '',
        lots: num(size) ?? 0,
      })),
    }));
    const resolve = await resolver(
      rpc,
      accounts.map(({ name }) => name),
    );
    return accounts
      .map((account) => ({ ...account, name: resolve(account.name) }))
      .sort((a, b) => (b.used ?? Number.MAX_VALUE) - (a.used ?? Number.MAX_VALUE));
  },
  withdrawals: async (): Promise<PendingWithdrawal[]> => {
    const pending = rows(await rpc.call('private/calx.get_pending_withdrawals'));
    const resolve = await resolver(
      rpc,
      pending.flatMap((raw) => [str(raw.username) ?? '', str(raw.address) ?? '']),
    );
    return pending.map((raw) => ({
      id: num(raw.id) ?? 0,
      accountId: num(raw.account_id) ?? 0,
      name: resolve(str(raw.username) ?? ''),
      amount: num(raw.amount),
      currency: str(raw.currency) ?? '',
      address: resolve(str(raw.address) ?? ''),
      reference: str(raw.transaction_id) ?? '',
      stopped: raw.stopped === true,
    }));
  },
  listings: async () => parseListings(await rpc.call('private/calx.get_listings')),
  processes: async (): Promise<ProcessRow[]> => {
    return rows(await rpc.call('private/calx.get_processes')).map((raw) => ({
      name: str(raw.name) ?? '',
      isMember: raw.kind === 'member',
      state: str(raw.state) ?? '',
      behindBytes: num(raw.behind_bytes),
      behindEvents: num(raw.behind_events),
      connections: num(raw.connections),
    }));
  },
  proposals: async (): Promise<Proposal[]> => {
    return rows(await rpc.call('private/calx.get_proposals')).map((raw) => ({
      id: num(raw.proposal_id) ?? 0,
      privilege: str(raw.privilege) ?? '',
      senderId: num(raw.sender_id),
      sinceMs: num(raw.since),
      expiresMs: num(raw.expires),
      command: str(raw.command) === null ? null : fromHex(str(raw.command) ?? ''),
    }));
  },
});
