package org.calx.bridge;

import java.util.HashSet;
import java.util.Set;
import org.calx.bridge.chain.Node;
import org.calx.grid.client.Rpc;
import org.calx.service.store.Store;
import tools.jackson.databind.JsonNode;

/** Cuts the bridge off right after each write to its store, each transaction that it sends and each handover. */
final class Crashes {
    boolean enabled;
    int count;

    private final Set<JsonNode> handedOver = new HashSet<>();
    private String stored = "";
    private boolean dead;

    /** An error, so that none of the bridge's handlers catches it. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    Node afterSending(Node node) {
        return (method, params) -> {
            JsonNode result = node.call(method, params);
            dieIf("eth_sendRawTransaction".equals(method));
            return result;
        };
    }

    Rpc afterHandover(Rpc services) {
        return (method, params) -> {
            JsonNode result = services.call(method, params);
            dieIf(method.contains(".transfer_") && handedOver.add(params));
            return result;
        };
    }

    void afterWriting(Store store) {
        dieIf(hasWritten(store));
    }

    /** Whether the bridge has died in the last cycle, or dies now for what its runtime has written. */
    boolean isDead(Store store) {
        boolean died = dead || hasWritten(store);
        dead = false;
        count += died ? 1 : 0;
        return died;
    }

    private boolean hasWritten(Store store) {
        String before = stored;
        String rows = "SELECT body FROM transfer UNION ALL SELECT tag || (sequence IS NULL) FROM calx_outbox";
        stored = enabled
                ? store.transact(sql -> sql.query(rows, row -> row.getString(1)).toString())
                : before;
        return !stored.equals(before);
    }

    private void dieIf(boolean changed) {
        if (enabled && changed) {
            dead = true;
            throw new Killed();
        }
    }
}
