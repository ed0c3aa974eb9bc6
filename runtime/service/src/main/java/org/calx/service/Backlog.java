package org.calx.service;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Tells from a store's commits whether events come faster than it can take them. A store that hangs commits nothing, and so reports nothing. */
@NullMarked
final class Backlog {
    /** New orders are throttled once a store falls further behind the log than this. */
    static final long MAX_LAG_NS = TimeUnit.SECONDS.toNanos(5);

    private long previousLagNs = Long.MAX_VALUE;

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
}
