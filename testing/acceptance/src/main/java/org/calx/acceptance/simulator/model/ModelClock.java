package org.calx.acceptance.simulator.model;

/**
 * The log's time, which never goes back. When a new leader's clock is behind, it stands still until that clock has caught up, and from
 * protocol version 5 on runs on, one part in 16 slower.
 */
final class ModelClock {
    private static final int SLOWER = 16;

    private final ModelKeeping keeping;
    private long nowNs = Long.MIN_VALUE;
    private long leaderNs = Long.MIN_VALUE;

    ModelClock(ModelKeeping keeping) {
        this.keeping = keeping;
    }

    /** The time that it is when the leader's clock shows this. */
    long at(long timestampNs) {
        if (!keeping.timeRunsOn()) {
            return Math.max(nowNs, timestampNs);
        }
        long passedNs = Math.max(0, timestampNs - leaderNs);
        return nowNs + passedNs - Math.min(nowNs - leaderNs, passedNs / SLOWER);
    }

    /** Whether the leader's clock does not show less than it did last. */
    boolean hasReached(long timestampNs) {
        return timestampNs >= (keeping.timeRunsOn() ? leaderNs : nowNs);
    }

    long advance(long timestampNs) {
        nowNs = at(timestampNs);
        leaderNs = keeping.timeRunsOn() ? timestampNs : nowNs;
        return nowNs;
    }

    /** A new leader's term begins. @return the time that it is */
    long beginTerm(long timestampNs) {
        return keeping.timeRunsOn() ? advance(timestampNs) : at(timestampNs);
    }
}
