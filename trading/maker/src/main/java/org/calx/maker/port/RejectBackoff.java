package org.calx.maker.port;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Delays new quotes where the last ones were rejected: 1 s, doubling to 16 s, until one is accepted. Cancels and hedges are not subject to it.
 *
 * @param <K> identifies one side of an instrument
 */
public final class RejectBackoff<K> {
    private static final long FIRST_DELAY_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(16);

    private record Delay(long fromNs, long lengthNs) {}

    private final Map<K, Delay> delays = new HashMap<>();
    private final Tap tap;

    /** Nothing is delayed in a {@link Tap#isLegacy legacy} session. */
    public RejectBackoff(Tap tap) {
        this.tap = tap;
    }

    /** Starts the delay, or doubles it. */
    public void onRejected(K key, long nowNs) {
        Delay last = delays.get(key);
        delays.put(key, new Delay(nowNs, last == null ? FIRST_DELAY_NS : Math.min(MAX_DELAY_NS, 2 * last.lengthNs())));
    }

    /** Ends the delay. */
    public void onAccepted(K key) {
        delays.remove(key);
    }

    /** Returns whether a new quote has to wait. */
    public boolean isDelayed(K key, long nowNs) {
        Delay delay = delays.get(key);
        return delay != null && nowNs - delay.fromNs() < delay.lengthNs() && !tap.isLegacy();
    }
}
