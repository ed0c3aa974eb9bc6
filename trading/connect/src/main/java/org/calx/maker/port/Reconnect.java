package org.calx.maker.port;

import java.util.concurrent.TimeUnit;
import org.calx.maker.Notices;

/** Exponential backoff between connection attempts, from 0.25 s to 16 s, with a log line for each loss. A connection that lasted a minute resets it. */
public final class Reconnect {
    private static final long FIRST_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(16);
    private static final long STABLE_NS = TimeUnit.MINUTES.toNanos(1);
    private static final double NS_PER_SECOND = 1e9;

    private final Tap tap;
    private final Notices notices;
    private long delayNs;
    private long lostNs;
    private long attemptNs;

    /** The first attempt is due immediately. */
    public Reconnect(Tap tap, Notices notices) {
        this.tap = tap;
        this.notices = notices;
    }

    /** Returns whether to connect now, and if so counts the attempt. In playback the recording sets the time of each connection. */
    public boolean tryAttempt(long nowNs) {
        boolean isDue = delayNs == 0 || tap.isPlayed() || nowNs - lostNs >= delayNs;
        attemptNs = isDue ? nowNs : attemptNs;
        return isDue;
    }

    /** Schedules the next attempt. @param why the connection ended or could not be made */
    public void onLost(long nowNs, String why) {
        delayNs =
                nowNs - attemptNs >= STABLE_NS ? FIRST_DELAY_NS : Math.clamp(2 * delayNs, FIRST_DELAY_NS, MAX_DELAY_NS);
        lostNs = nowNs;
        notices.add(
                "connection " + why,
                "no connection to the venue: " + why + "; retrying in " + delayNs / NS_PER_SECOND + " s");
    }
}
