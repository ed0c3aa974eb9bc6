package org.calx.lab.internal.clock;

import java.math.BigInteger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.model.ClockRate;
import org.calx.model.RejectReason;
import org.calx.operations.day.VenueTime;

/**
 * Changes the pace of a venue's clock without setting it back. One thread calls it.
 *
 * <p>The clock keeps its old pace while a command travels to the log. A slower pace therefore starts from a moment ahead, and its
 * command has a deadline before that moment. A command that comes too late is sent again with more time.
 */
public final class ClockSetter {
    /** The day length of a clock that is stopped. */
    public static final long STOPPED = Long.MAX_VALUE;

    private static final long VENUE_DAY_NS = Duration.ofDays(1).toNanos();
    private static final long MAX_FIRST_TIMEOUT_NS = Duration.ofSeconds(1).toNanos();

    /** Limits the first timeout on a fast clock, so that slowing down skips under half an hour. */
    private static final int TIMEOUTS_PER_DAY = 100;

    /** The second timeout allows for the error in our estimate of log time, and for readers that lag. */
    private static final int LEAD_TIMEOUTS = 2;

    private record Setting(long venueBaseNs, long logBaseNs, long numerator, long denominator, long dayNs) {
        static Setting of(long venueBaseNs, long logBaseNs, long dayNs) {
            if (dayNs == STOPPED) {
                return new Setting(venueBaseNs, logBaseNs, 0, 1, dayNs);
            }
            long divisor = BigInteger.valueOf(VENUE_DAY_NS)
                    .gcd(BigInteger.valueOf(dayNs))
                    .longValue();
            return new Setting(venueBaseNs, logBaseNs, VENUE_DAY_NS / divisor, dayNs / divisor, dayNs);
        }

        long venueNs(long logNs) {
            return ClockRate.scaled(logNs, logBaseNs, numerator, denominator, venueBaseNs, false);
        }
    }

    private final ExchangeClient operator;
    private final VenueTime time;
    private final boolean allowsForDelay;
    private CompletableFuture<CommandOutcome> answer;
    private Setting inForce;
    private Setting sent;
    private long minVenueNs;
    private long timeoutNs;
    private long sentNanoTime;

    /** Log time less {@code nanoTime}. Events are read late, so the highest value since the last setting is the best. */
    private long logOffsetNs = Long.MIN_VALUE;

    /**
     * Creates a setter that has sent nothing.
     *
     * @param time follows the operator's events
     * @param allowsForDelay false for a trial on simulated time, whose result must not depend on a real deadline
     */
    public ClockSetter(ExchangeClient operator, VenueTime time, boolean allowsForDelay) {
        this.allowsForDelay = allowsForDelay;
        this.operator = operator;
        this.time = time;
    }

    /** Returns whether the venue has answered the last setting, and repeats one that was late or displaced. */
    public boolean isIdle(long nanoTime) {
        logOffsetNs = Math.max(logOffsetNs, time.logNs(nanoTime) - nanoTime);
        if (answer == null || !answer.isDone()) {
            return answer == null;
        }
        RejectReason reason = answer.join().reason();
        if (reason == RejectReason.DEADLINE_PASSED) {
            timeoutNs = Math.max(2 * timeoutNs, nanoTime - sentNanoTime);
        } else if (reason != RejectReason.STALE_EPOCH) {
            inForce = sent;
            answer = null;
            logOffsetNs = time.logNs(nanoTime) - nanoTime;
            return true;
        }
        send(sent.dayNs(), nanoTime);
        return false;
    }

    /** Returns venue time by the last setting that the venue has answered. */
    public long venueNs(long nanoTime) {
        return inForce.venueNs(nanoTime + logOffsetNs);
    }

    /** Returns the real length of a day by that setting, or {@link #STOPPED}. */
    public long dayNs() {
        return inForce.dayNs();
    }

    /**
     * Sends a setting. Call it only while {@link #isIdle}.
     *
     * @param earliestNs the clock jumps to this venue time unless it is past it; the first setting always does
     * @param dayNs real length of a day from then on, or {@link #STOPPED}
     */
    public void set(long earliestNs, long dayNs, long nanoTime) {
        minVenueNs = earliestNs;
        timeoutNs = inForce == null || !allowsForDelay
                ? 0
                : Math.min(MAX_FIRST_TIMEOUT_NS, inForce.dayNs() / TIMEOUTS_PER_DAY);
        send(dayNs, nanoTime);
    }

    private void send(long dayNs, long nanoTime) {
        boolean slowsDown = inForce != null && dayNs > inForce.dayNs();
        long logNs = slowsDown ? nanoTime + logOffsetNs + LEAD_TIMEOUTS * timeoutNs : time.logNs(nanoTime);
        sent = Setting.of(inForce == null ? minVenueNs : Math.max(minVenueNs, inForce.venueNs(logNs)), logNs, dayNs);
        ExchangeClient sender = slowsDown && allowsForDelay ? operator.within(timeoutNs, "", "") : operator;
        sentNanoTime = nanoTime;
        answer = sender.setVenueClock(sent.venueBaseNs(), sent.logBaseNs(), sent.numerator(), sent.denominator());
    }
}
