package org.calx.service;

/**
 * How many events a transaction takes while a service catches up. A commit rewrites an index page for each account that it touches, however
 * few rows it adds there, so larger ones write less. But the service sends no heartbeat meanwhile, so they grow only while they are quick.
 */
public final class CommitSize {
    static final int MIN_EVENTS = 20_000;
    static final int MAX_EVENTS = 240_000;

    /** Half the default takeover time. */
    static final long TARGET_NS = 1_000_000_000;

    private int events = MIN_EVENTS;

    /** The size of the next transaction. */
    public int events() {
        return events;
    }

    /** Takes the pace of a transaction. A small one says nothing about it, and means that the service has caught up. */
    public void onCommit(int committedEvents, long durationNs) {
        events = committedEvents < MIN_EVENTS / 2
                ? MIN_EVENTS
                : Math.clamp(committedEvents * TARGET_NS / Math.max(1, durationNs), MIN_EVENTS, MAX_EVENTS);
    }
}
