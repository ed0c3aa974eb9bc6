package org.calx.gateway.loop;

/**
 * Notices that the loop stood still, as in a full garbage collection. All requests of that time then arrive at once, although the
 * exchange is not overloaded.
 */
final class Pauses {
    static final long MIN_PAUSE_NS = 50_000_000;
    static final long CATCH_UP_NS = 2_000_000_000;

    private volatile long caughtUpNs;

    Pauses(long nowNs) {
        caughtUpNs = nowNs;
    }

    /** Takes the time at which a round was due to end, after its sleep, and the time at which it did. */
    void onRound(long dueNs, long endNs) {
        if (endNs - dueNs >= MIN_PAUSE_NS) {
            caughtUpNs = endNs + CATCH_UP_NS;
        }
    }

    /** Whether a pause has just ended. Any thread may ask. */
    boolean isCatchingUp(long nowNs) {
        return nowNs - caughtUpNs < 0;
    }
}
