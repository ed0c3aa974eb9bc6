package org.calx.gateway.internal.binary;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;

/**
 * Until when this gateway may send its sessions' requests. An answered heartbeat proves that it has read every claim that came before it, so
 * a gateway that is cut off or paused stops before another one takes over without its release.
 */
final class Lease {
    static final long DURATION_NS = TimeUnit.SECONDS.toNanos(3);

    /** How long a claim waits for a release. The extra second is for commands between a gateway and the log. */
    static final long TAKEOVER_NS = DURATION_NS + TimeUnit.SECONDS.toNanos(1);

    private static final long RENEW_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long MIN_LEFT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than the election of a leader, and shorter than the silence after which the exchange cancels on disconnect. */
    private static final long LOST_NS = TimeUnit.SECONDS.toNanos(8);

    private final ExchangeClient client;
    private CompletableFuture<CommandOutcome> renewal;
    private long sentNs;
    private long endNs;

    Lease(ExchangeClient client, long nowNs) {
        this.client = client;
        endNs = nowNs;
        sentNs = nowNs - RENEW_NS;
    }

    /** Takes in the answer to the last renewal, and sends the next if it is due. */
    void renew(long nowNs) {
        if (renewal != null && renewal.isDone()) {
            if (!renewal.isCompletedExceptionally() && renewal.join().accepted()) {
                endNs = sentNs + DURATION_NS;
            }
            renewal = null;
        }
        if (renewal == null && nowNs - sentNs >= RENEW_NS) {
            sentNs = nowNs;
            try {
                renewal = client.heartbeat();
            } catch (IllegalStateException full) {
                renewal = null;
            }
        }
    }

    long endNs() {
        return endNs;
    }

    /** Whether enough of it is left to take a request. */
    boolean isValid(long nowNs) {
        return endNs - nowNs >= MIN_LEFT_NS;
    }

    /** Whether the exchange has been silent for so long that clients should try another gateway. */
    boolean isLost(long nowNs) {
        return renewal != null && nowNs - sentNs > LOST_NS;
    }
}
