package org.calx.index.power;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.zone.ZoneRules;
import java.util.HashSet;
import java.util.Set;

/**
 * Turns the local times of a file into universal time where the clock changes. A local time is a number that grows with it: 2048 times the
 * day since 1970, and the minute of the day, which may go beyond 24 hours.
 *
 * <p>When the clock goes back, a time that comes again is the later one. Some files count a day's hours through instead, 00 to 22 in
 * March and 00 to 24 in October: they are known by hours that the clock does not show.
 */
final class DeliveryClock {
    private static final int MINUTES = 2_048;
    private static final int A_DAY = 24 * 60;
    private static final int LAST_HOUR = 23 * 60;

    private final ZoneId time;
    private final ZoneRules rules;
    private final Set<Long> beyond = new HashSet<>();
    private final Set<Long> inGap = new HashSet<>();
    private final Set<Long> untilMidnight = new HashSet<>();

    DeliveryClock(ZoneId time) {
        this.time = time;
        this.rules = time.getRules();
    }

    static long local(LocalDateTime clock) {
        return local(clock.toLocalDate(), clock.getHour() * 60 + clock.getMinute());
    }

    static long local(LocalDate day, int minuteOfDay) {
        return day.toEpochDay() * MINUTES + minuteOfDay;
    }

    /** Notes a start of a file that has clock times in columns of their own, which may be counted through. */
    void note(long local) {
        long day = Math.floorDiv(local, MINUTES);
        int minute = (int) (local - day * MINUTES);
        if (minute >= A_DAY) {
            beyond.add(day);
        } else if (minute >= LAST_HOUR) {
            untilMidnight.add(day);
        } else if (minute < LAST_HOUR && rules.getValidOffsets(clock(local)).isEmpty()) {
            inGap.add(day);
        }
    }

    private boolean isCounted(long local) {
        long day = Math.floorDiv(local, MINUTES);
        return beyond.contains(day) || inGap.contains(day) && !untilMidnight.contains(day);
    }

    private static LocalDateTime clock(long local) {
        long day = Math.floorDiv(local, MINUTES);
        return LocalDate.ofEpochDay(day).atStartOfDay().plusMinutes(local - day * MINUTES);
    }

    /** Whether the clock shows a time twice, an hour apart. */
    boolean comesTwice(long local) {
        return !isCounted(local) && rules.getValidOffsets(clock(local)).size() > 1;
    }

    /**
     * Seconds since 1970 in universal time.
     *
     * @param before seconds of the time before it in the file: the clock's second round begins where a time does not come after it
     */
    long seconds(long local, long before) {
        if (isCounted(local)) {
            long day = Math.floorDiv(local, MINUTES);
            return LocalDate.ofEpochDay(day).atStartOfDay(time).toEpochSecond() + (local - day * MINUTES) * 60;
        }
        ZonedDateTime clock = clock(local).atZone(time);
        long seconds = clock.toEpochSecond();
        return seconds > before ? seconds : clock.withLaterOffsetAtOverlap().toEpochSecond();
    }

    /** Minutes from a start to an end by the clock; 0 if the end does not come after it. */
    long minutes(long start, long startSeconds, long end) {
        long byClock = java.time.Duration.between(clock(start), clock(end)).toMinutes();
        // From the hour that comes twice, 02:00 to 03:00 is an hour, though 03:00 may be two away.
        boolean isOfClock = byClock > 0 && (comesTwice(start) || isCounted(start));
        return isOfClock ? byClock : Math.max(0, (seconds(end, startSeconds) - startSeconds) / 60);
    }
}
