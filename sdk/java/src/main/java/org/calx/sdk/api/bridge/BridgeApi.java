package org.calx.sdk.api.bridge;

import java.math.BigDecimal;
import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: bridge. */
public final class BridgeApi {
    private BridgeApi() {}

    /** Allows withdrawals to an address, or locks for an account, after a waiting time. Optional: chain_id. */
    public static Request<Destination> addDestination(String destination) {
        return Request.of("private/bridge.add_destination", Destination.class).with("destination", destination);
    }

    /** Removes a destination at once. Optional: chain_id. */
    public static Request<String> removeDestination(String destination) {
        return Request.of("private/bridge.remove_destination", String.class).with("destination", destination);
    }

    /** Lists the account's destinations. */
    public static Request<List<Destination>> getDestinations() {
        return Request.of("private/bridge.get_destinations", new TypeReference<List<Destination>>() {});
    }

    /** Holds cash, which needs an allowance, and pays it out in the stablecoin. Optional: chain_id. */
    public static Request<TransferView> withdraw(String requestId, String address, BigDecimal amount) {
        return Request.of("private/bridge.withdraw", TransferView.class)
                .with("request_id", requestId)
                .with("address", address)
                .with("amount", amount);
    }

    /** Lists the account's transfers, and locks from and for it, newest first. Optional: below, count. */
    public static Request<List<TransferView>> getTransfers() {
        return Request.of("private/bridge.get_transfers", new TypeReference<List<TransferView>>() {});
    }

    /** Lists deposits in blocks that are not final. */
    public static Request<List<PendingDeposit>> getPendingDeposits() {
        return Request.of("private/bridge.get_pending_deposits", new TypeReference<List<PendingDeposit>>() {});
    }

    /** Holds cash for another account until a secret is shown or the time is up. */
    public static Request<TransferView> lock(
            String requestId, long toAccount, BigDecimal amount, String hashlock, long expiresS) {
        return Request.of("private/bridge.lock", TransferView.class)
                .with("request_id", requestId)
                .with("to_account", toAccount)
                .with("amount", amount)
                .with("hashlock", hashlock)
                .with("expires_s", expiresS);
    }

    /** Pays a lock to its recipient, and shows the secret to its sender. */
    public static Request<TransferView> claim(long transferId, String secret) {
        return Request.of("private/bridge.claim", TransferView.class)
                .with("transfer_id", transferId)
                .with("secret", secret);
    }

    /** Returns the bridge's state, contracts and limits on one chain. Optional: chain_id. */
    public static Request<BridgeInfo> getInfo() {
        return Request.of("public/bridge.get_info", BridgeInfo.class);
    }

    /** Lists up to 100 orders of one chain that lack signatures, oldest first. Optional: after, chain_id. */
    public static Request<List<UnsignedOrder>> getUnsigned() {
        return Request.of("public/bridge.get_unsigned", new TypeReference<List<UnsignedOrder>>() {});
    }

    /** Adds a signer's EIP-712 signature to an order. */
    public static Request<UnsignedOrder> addSignature(long orderId, String signature) {
        return Request.of("public/bridge.add_signature", UnsignedOrder.class)
                .with("order_id", orderId)
                .with("signature", signature);
    }

    /** Returns each chain's vault and tokens, against what the venue has settled and keeps in custody. */
    public static Request<Supply> getSupply() {
        return Request.of("public/bridge.get_supply", Supply.class);
    }

    /** Stops all traffic with one chain, or with all. Optional: chain_id. */
    public static Request<String> halt(String reason) {
        return Request.of("private/bridge.halt", String.class).with("reason", reason);
    }

    /** Ends a halt. Optional: chain_id. */
    public static Request<String> resume() {
        return Request.of("private/bridge.resume", String.class);
    }

    /** Lists up to 200 differences that a loss of data has left, oldest first. Optional: after_id, closed. */
    public static Request<List<OpenItemView>> getOpenItems() {
        return Request.of("private/bridge.get_open_items", new TypeReference<List<OpenItemView>>() {});
    }

    /** Books, reverses or dismisses an open item. Optional: account_id, reason. */
    public static Request<OpenItemView> decideOpenItem(long itemId, String decision) {
        return Request.of("private/bridge.decide_open_item", OpenItemView.class)
                .with("item_id", itemId)
                .with("decision", decision);
    }

    /** Lists the entries of a deal that move your money, with your side of each. Optional: number, before_id, count. */
    public static Request<EntryPage> getEntries(String kind) {
        return Request.of("private/bridge.get_entries", EntryPage.class).with("kind", kind);
    }

    /** Lists a deal's entries with all their legs. Optional: number, before_id, count. */
    public static Request<EntryPage> getFullEntries(String kind) {
        return Request.of("private/bridge.get_full_entries", EntryPage.class).with("kind", kind);
    }
}
