package org.calx.operations.day;

import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.internal.Presence;
import org.calx.model.ProtocolVersion;
import org.calx.model.internal.GapRules;
import org.calx.view.VenueMirror;

/** Asks the exchange whether any gateway serves customers, since the log records an outage only when it is over. */
final class GatewayWatch {
    private final ExchangeClient client;
    private final VenueMirror venue;
    private CompletableFuture<CommandOutcome> answer;
    private long askedNs = Long.MIN_VALUE;
    private long presentNs;
    private boolean isOutage;

    GatewayWatch(ExchangeClient client, VenueMirror venue) {
        this.client = client;
        this.venue = venue;
    }

    /** It takes two answers, since after a jump of the clock the first may overtake the gateway's report. */
    boolean isOutage(long nanoTime) {
        if (answer != null && answer.isDone()) {
            long reportedNs =
                    answer.isCompletedExceptionally() ? 0 : answer.join().reference();
            isOutage =
                    reportedNs != 0 && reportedNs == presentNs && venue.logNowNs() - presentNs > GapRules.MIN_OUTAGE_NS;
            presentNs = reportedNs;
            answer = null;
        }
        if (answer == null
                && (askedNs == Long.MIN_VALUE || nanoTime - askedNs >= Presence.INTERVAL_NS)
                && venue.venue().protocolVersion() >= ProtocolVersion.KEPT_PROMISES.number()) {
            askedNs = nanoTime;
            // The time between two questions is no outage of this sender.
            answer = client.reportPresence(Long.MAX_VALUE);
        }
        return isOutage;
    }
}
