package org.calx.records;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The last event that is committed, for queries that must include a given one. Thread-safe. */
final class Cursor {
    private long sequence;

    synchronized void set(long committed) {
        sequence = committed;
        notifyAll();
    }

    synchronized long get() {
        return sequence;
    }

    /** Whether this event is committed, or is within the timeout. */
    synchronized boolean await(long wanted, Duration timeout) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        try {
            for (long leftNs = timeout.toNanos();
                    sequence < wanted && leftNs > 0;
                    leftNs = deadlineNs - System.nanoTime()) {
                TimeUnit.NANOSECONDS.timedWait(this, leftNs);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return sequence >= wanted;
    }
}
