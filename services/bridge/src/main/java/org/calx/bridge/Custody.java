package org.calx.bridge;

import java.util.LinkedHashMap;
import java.util.Map;
import org.calx.bridge.Registry.Asset;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.bridge.chain.Abi;
import org.calx.bridge.chain.Order.Action;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;

/** Keeps one registry's tokens equal to its assets in custody. An asset has one open transfer from its arrival until it has left again. */
record Custody(Registry registry, Rpc venue, Books books, Orders orders) {

    /** Hands over what is redeemed or returned, mints for what has arrived, and revokes what is gone. @throws RpcException if the registry fails */
    void reconcile() {
        for (Transfer t : books.get(book -> book.open(registry.kind))) {
            if (t.state == State.PAYING || t.state == State.RETURNING) {
                handOver(t);
            }
        }
        // Read only now: a list from before a handover would show the asset as a new arrival.
        Map<Long, Asset> held = new LinkedHashMap<>();
        registry.inCustody(venue).forEach(asset -> held.put(asset.id(), asset));
        books.run(book -> {
            for (Transfer t : book.open(registry.kind)) {
                if (held.remove(t.assetId) == null && t.state != State.SENDING) {
                    gone(book, t);
                }
            }
            held.values().forEach(asset -> arrived(book, asset));
        });
    }

    private void handOver(Transfer t) {
        boolean redeemed = t.state == State.PAYING;
        try {
            registry.handOver(venue, t.assetId, redeemed ? t.toAccountId : t.accountId, "bridge-" + t.id);
            books.run(book -> book.move(t, redeemed ? State.DONE : State.RETURNED, redeemed ? null : t.note));
        } catch (RpcException e) {
            if (e.isTransient()) {
                throw e;
            }
            books.run(book -> book.move(t, t.state, e.getMessage()));
        }
    }

    private void gone(Book book, Transfer t) {
        boolean early = t.expiresS == 0 || book.nowS() < t.expiresS;
        if (early && t.state == State.LOCKED) {
            orders.issue(book, new Transfer(Kind.REVOCATION, State.SENDING, 0), Action.REVOKE, Abi.hex(t.id), 0, 0, "");
        }
        book.move(t, State.EXPIRED, early ? "it is no longer in custody" : "the lease has ended");
    }

    private void arrived(Book book, Asset asset) {
        Transfer t = new Transfer(registry.kind, State.SENDING, asset.fromAccountId());
        t.assetId = asset.id();
        t.expiresS = asset.endS();
        try {
            t.address = Abi.address(asset.reference().strip());
        } catch (IllegalArgumentException e) {
            book.move(book.add(t), State.RETURNING, "the reference " + e.getMessage());
            return;
        }
        if (asset.units() == 0) {
            book.move(book.add(t), State.RETURNING, "it is less than one hour");
        } else {
            orders.issue(
                    book, t, registry.mint, Abi.hex(asset.startS()), asset.units(), asset.endS(), asset.metadata());
        }
    }
}
