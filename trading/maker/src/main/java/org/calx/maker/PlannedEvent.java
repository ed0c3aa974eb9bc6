package org.calx.maker;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.concurrent.TimeUnit;

/**
 * How to quote around something that is known to come.
 *
 * @param at an instant such as {@code 2027-03-16T17:00:00Z}, a time of each day in UTC such as {@code 16:00}, or {@code expiry}
 * @param before how much earlier it begins; whole days before the last date of a month, or of an option that ends earlier, for an expiry
 * @param after how much later it ends
 * @param months as {@link Expiry#isAmong} takes them
 * @param widen factor of the distance from the value
 * @param size factor of the lots
 */
public record PlannedEvent(
        String name,
        String at,
        Duration before,
        Duration after,
        String months,
        double widen,
        double size,
        Limit.Action action) {
    static final String EXPIRY = "expiry";

    /** @throws java.time.DateTimeException if {@code at} is none of the three */
    public PlannedEvent {
        if (!EXPIRY.equals(at)) {
            sinceBeginning(at, before, 0);
        }
    }

    /** Whether it holds for a month now. */
    boolean holds(Picture picture, Expiry expiry) {
        if (!expiry.isAmong(months)) {
            return false;
        }
        if (EXPIRY.equals(at)) {
            return holdsAtExpiry(picture, expiry, expiry.lastDay());
        }
        Duration since = sinceBeginning(at, before, picture.timeNs());
        return !since.isNegative() && since.compareTo(before.plus(after)) < 0;
    }

    /** Whether it is an expiry that holds now for what ends on a day, in a month. */
    boolean holdsAtExpiry(Picture picture, Expiry month, int lastDay) {
        return EXPIRY.equals(at) && lastDay - picture.businessDay() <= before.toDays() && month.isAmong(months);
    }

    private static Duration sinceBeginning(String at, Duration before, long timeNs) {
        if (at.contains("T")) {
            return Duration.between(Instant.parse(at), Instant.EPOCH.plusNanos(timeNs))
                    .plus(before);
        }
        long sinceNs = timeNs + before.toNanos() - LocalTime.parse(at).toNanoOfDay();
        return Duration.ofNanos(Math.floorMod(sinceNs, TimeUnit.DAYS.toNanos(1)));
    }
}
