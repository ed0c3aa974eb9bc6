package org.calx.api.client.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.WallClock;
import org.calx.api.internal.env.Environment;
import org.calx.model.ProtocolVersion;
import org.calx.model.internal.GapRules;

/** Reports to the log that a gateway or a service serves customers. Used by the thread that polls the client. */
public final class Presence {
    /** The time between two reports. */
    public static final long INTERVAL_NS = GapRules.MIN_OUTAGE_NS / 4;

    /** The two clocks of a process, in nanoseconds. */
    public interface Clocks {
        /** The machine's, which also shows that it was suspended. */
        Clocks SYSTEM = () -> TimeUnit.MILLISECONDS.toNanos(WallClock.now().toEpochMilli());

        /** Since 1970-01-01. */
        long wallNs();

        /** The same without the time that a simulation has skipped, in which the process counts as serving. */
        default long awakeNs() {
            return wallNs() - Environment.skippedNs();
        }
    }

    private final ExchangeClient client;
    private final Clocks clocks;
    private CompletableFuture<CommandOutcome> report;
    private boolean isBroken = true;
    private long sentNs;
    private long servedUntilNs;
    private long awakeNs;

    public Presence(ExchangeClient client, Clocks clocks) {
        this.client = client;
        this.clocks = clocks;
    }

    /** Call it in each cycle in which the process serves. Returns whether it has sent a report. */
    public boolean doWork(int protocolVersion) {
        long nowNs = clocks.wallNs();
        long beforeNs = awakeNs;
        awakeNs = clocks.awakeNs();
        boolean isPending = report != null && !report.isDone();
        isBroken |= awakeNs - beforeNs > GapRules.MIN_OUTAGE_NS || isPending && nowNs - sentNs > GapRules.MIN_OUTAGE_NS;
        servedUntilNs = isBroken ? servedUntilNs : nowNs;
        if (isPending
                || !isBroken && Math.abs(nowNs - sentNs) < INTERVAL_NS
                || client.unanswered() >= ExchangeClient.MAX_UNANSWERED / 2) {
            return false;
        }
        report = protocolVersion >= ProtocolVersion.KEPT_PROMISES.number()
                ? client.reportPresence(Math.max(0, servedUntilNs - sentNs))
                : client.heartbeat();
        sentNs = nowNs;
        servedUntilNs = nowNs;
        isBroken = false;
        return true;
    }

    /** Notes that the process does not serve in this cycle. */
    public void pause() {
        isBroken = true;
    }

    /** The wall time until which it has served without a break; 0 before it began. */
    public long servedUntilNs() {
        return servedUntilNs;
    }

    /** Whether it has been stopped, or cut off from the log, since {@link #servedUntilNs}. Ask before {@link #doWork}. */
    public boolean isBroken() {
        return isBroken || clocks.awakeNs() - awakeNs > GapRules.MIN_OUTAGE_NS;
    }

    /** The last report; null before the first. */
    public CompletableFuture<CommandOutcome> report() {
        return report;
    }
}
