package org.calx.maker.port;

import java.util.concurrent.TimeUnit;

/**
 * Keeps requests below a {@link RateLimit}. It uses 90 % of the rate and 80 % of the burst, because network jitter bunches requests. A denied request
 * changes nothing, so a recorded session, which has only what was sent, plays back the same. Times are by one monotonic clock. Not thread-safe.
 */
public final class Throttle {
    private static final double RATE_SHARE = 0.9;
    private static final double BURST_SHARE = 0.8;
    /** The rest of the burst is reserved for cancels and hedges. */
    private static final double ROUTINE_SHARE = 0.75;

    private static final int MAX_SLOWDOWN = 8;
    private static final long SLOW_FOR_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private RateLimit limit;
    private double used;
    private long usedNs;
    private int slowdown = 1;
    private long slowedNs;

    /** Starts with the whole burst available. */
    public Throttle(RateLimit limit) {
        this.limit = limit;
    }

    public RateLimit limit() {
        return limit;
    }

    /** Changes the limit; requests already sent count against the new one. */
    public void setLimit(RateLimit newLimit) {
        limit = newLimit;
    }

    /** Returns whether a routine request, such as a quote, may be sent now, and if so counts it. */
    public boolean tryAcquire(long nowNs) {
        return tryAcquire(nowNs, ROUTINE_SHARE);
    }

    /** Like {@link #tryAcquire(long)} for a request that reduces risk, which may also use the reserve. */
    public boolean tryAcquireUrgent(long nowNs) {
        return tryAcquire(nowNs, 1);
    }

    private boolean tryAcquire(long nowNs, double share) {
        double perSecond = RATE_SHARE * limit.perSecond() / slowdown(nowNs);
        double level = used == 0 ? 0 : Math.max(0, used - perSecond * ((double) (nowNs - usedNs) / SECOND_NS));
        if (level + 1 > Math.max(1, share * BURST_SHARE * limit.burst())) {
            return false;
        }
        used = level + 1;
        usedNs = nowNs;
        return true;
    }

    private int slowdown(long nowNs) {
        return nowNs - slowedNs < SLOW_FOR_NS ? slowdown : 1;
    }

    /** Reacts to a rate-limit rejection, which means that another client shares the limit: empties the bucket and halves the rate for a minute. */
    public void penalize(long nowNs) {
        // Requests that were already under way are rejected too; they are one incident.
        if (slowdown == 1 || nowNs - slowedNs >= SECOND_NS) {
            slowdown = Math.min(MAX_SLOWDOWN, 2 * slowdown(nowNs));
            slowedNs = nowNs;
        }
        used = BURST_SHARE * limit.burst();
        usedNs = nowNs;
    }
}
