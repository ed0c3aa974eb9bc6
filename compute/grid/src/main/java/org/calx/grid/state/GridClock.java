package org.calx.grid.state;

import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import org.calx.service.ServiceRuntime;

/**
 * The two times of the service. Leases, orders and bills run on the venue's clock, as markets and loans do. Heartbeats, grades and tokens
 * come from real machines, and stay on real time.
 */
final class GridClock {
    private static final long JITTER_S = 2;

    private final InstantSource source;
    private final ServiceRuntime runtime;
    private boolean followsVenue = true;
    private long realMs;
    private long nowS;
    private long aheadS;
    private long skippedRealS;
    private long markS;
    private long markRealS;
    private long agedS;

    GridClock(InstantSource source, ServiceRuntime runtime) {
        this.source = source;
        this.runtime = runtime;
    }

    void useRealTime() {
        followsVenue = false;
        read();
    }

    boolean followsVenue() {
        return followsVenue;
    }

    /** Takes the time. A machine's clock that is set back stands still until it has caught up. */
    void read() {
        realMs = Math.max(realMs, source.millis());
        nowS = followsVenue
                ? TimeUnit.NANOSECONDS.toSeconds(
                        runtime.venue().venue().venueTimeNs(TimeUnit.MILLISECONDS.toNanos(realMs)))
                : realS();
        long beforeS = aheadS;
        aheadS = nowS - realS();
        // A new process cannot know whether the clock has just skipped.
        if (aheadS != 0 && (aheadS > beforeS + JITTER_S || skippedRealS == 0)) {
            skippedRealS = realS();
        }
    }

    long nowS() {
        return nowS;
    }

    long realS() {
        return Math.floorDiv(realMs, 1_000);
    }

    /** Whether the venue's clock has skipped ahead within this much real time. */
    boolean hasSkippedWithin(long seconds) {
        return realS() - skippedRealS <= seconds;
    }

    /** A time of the venue that was reached more than this much real time ago, or 0. Always pass the same value. */
    long agedS(long seconds) {
        if (realS() - markRealS > seconds) {
            agedS = markS;
            markS = nowS;
            markRealS = realS();
        }
        return agedS;
    }
}
