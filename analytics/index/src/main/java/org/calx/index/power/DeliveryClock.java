package org.calx.index.power;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;

/**
 * Turns the local times of a file into universal time where the clock changes. A local time is a number that grows with it: 2048 times the
 * day since 1970, and the minute of the day.
 *
 * <p>When the clock goes back, a time that comes again is the later one.
 */
final class DeliveryClock {
    private static final int MINUTES = 2_048;

    private final ZoneId time;
    private final ZoneRules rules;

    DeliveryClock(ZoneId time) {
        this.time = time;
        this.rules = time.getRules();
    }

    static long local(LocalDateTime clock) {
        return clock.toLocalDate().toEpochDay() * MINUTES + clock.getHour() * 60 + clock.getMinute();
    }

    /** The local time of a moment, in seconds since 1970. */
    long localOf(long seconds) {
        return local(LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds), time));
    }

    /** Whether the clock skips a time. */
    boolean isSkipped(long local) {
        return rules.getValidOffsets(clock(local)).isEmpty();
    }

    private static LocalDateTime clock(long local) {
        long day = Math.floorDiv(local, MINUTES);
        return LocalDate.ofEpochDay(day).atStartOfDay().plusMinutes(local - day * MINUTES);
    }

    /** Whether the clock shows a time twice, an hour apart. */
    boolean comesTwice(long local) {
        return rules.getValidOffsets(clock(local)).size() > 1;
    }

    /**
     * Seconds since 1970 in universal time.
     *
     * @param before seconds of the time before it in the file: the clock's second round begins where a time does not come after it
     */
    long seconds(long local, long before) {
        ZonedDateTime clock = clock(local).atZone(time);
        long seconds = clock.toEpochSecond();
        return seconds > before ? seconds : clock.withLaterOffsetAtOverlap().toEpochSecond();
    }

    /** Minutes from a start to an end by the clock; 0 if the end does not come after it. */
    long minutes(long start, long startSeconds, long end) {
        long byClock = java.time.Duration.between(clock(start), clock(end)).toMinutes();
        // From the hour that comes twice, 02:00 to 03:00 is an hour, though 03:00 may be two away.
        boolean isOfClock = byClock > 0 && comesTwice(start);
        return isOfClock ? byClock : Math.max(0, (seconds(end, startSeconds) - startSeconds) / 60);
    }
}
