package org.calx.service;

import java.util.concurrent.TimeUnit;
import org.calx.api.client.internal.Wakeups;
import org.jspecify.annotations.NullMarked;

/** Tells from a store's commits whether events come faster than it can take them. A store that hangs commits nothing, and so reports nothing. */
@NullMarked
final class Backlog {
    /** New orders are throttled once a store falls further behind the log than this. */
    static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(5);

    static final String THROTTLING =
            "its store cannot keep up with the log, which throttles new orders; check the disk and the CPU";

    private static final System.Logger LOG = System.getLogger("org.calx.service");

    private long previousLagNs = Long.MAX_VALUE;
    private volatile boolean isThrottling;
    private volatile long throttles;

    /**
     * Takes a commit.
     *
     * @param lagNs the age of its last event
     * @param hasMore whether further events wait
     * @return whether the store is too far behind and still losing ground, unlike one that catches up after a stop
     */
    boolean onCommit(long lagNs, boolean hasMore) {
        boolean isLosing = hasMore && lagNs > MAX_LAG_NS && lagNs > previousLagNs;
        previousLagNs = hasMore ? lagNs : Long.MAX_VALUE;
        return isLosing;
    }

    /** Renews the throttle of this process's gateway, or lets it lapse. */
    void throttle(boolean isLosing) {
        boolean wasThrottling = isThrottling;
        isThrottling = isLosing && Wakeups.requestThrottle();
        if (isThrottling && !wasThrottling) {
            throttles++;
            LOG.log(System.Logger.Level.WARNING, THROTTLING);
        }
    }

    /** Whether the last commit has throttled new orders. Any thread may ask. */
    boolean isThrottling() {
        return isThrottling;
    }

    /** How often it has begun to throttle. Any thread may ask. */
    long throttles() {
        return throttles;
    }
}
