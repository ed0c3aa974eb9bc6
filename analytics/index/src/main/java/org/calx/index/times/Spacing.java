package org.calx.index.times;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;

/**
 * How far the times of a series usually lie apart: whole months, or seconds.
 *
 * @param months 0 where the spacing is not in months
 * @param seconds the spacing; that of 30 days for each month where it is in months
 */
public record Spacing(int months, long seconds) {
    private static final long HOUR = 3_600;
    private static final long DAY = 24 * HOUR;
    private static final int DAYS_OF_A_MONTH = 30;
    private static final int LEAST_DAYS_OF_A_MONTH = 28;
    private static final int MONTHS_OF_A_YEAR = 12;
    private static final int WEEKS_OF_A_YEAR = 52;
    /** Longest season that is looked for. */
    private static final int MOST_STEPS = 366;

    /**
     * The most frequent distance between neighbours, the smaller of two that are as frequent.
     *
     * @param times seconds, each after the one before; at least two
     */
    public static Spacing of(long[] times) {
        Map<Long, Integer> distances = new HashMap<>();
        Map<Integer, Integer> months = new HashMap<>();
        for (int at = 1; at < times.length; at++) {
            distances.merge(times[at] - times[at - 1], 1, Integer::sum);
            months.merge(monthsBetween(times[at - 1], times[at]), 1, Integer::sum);
        }
        int usualMonths = mostFrequent(months);
        if (usualMonths > 0 && 2 * months.get(usualMonths) >= times.length - 1) {
            return new Spacing(usualMonths, usualMonths * DAYS_OF_A_MONTH * DAY);
        }
        return new Spacing(0, mostFrequent(distances));
    }

    private static <T extends Comparable<T>> T mostFrequent(Map<T, Integer> counts) {
        return counts.entrySet().stream()
                .min(Map.Entry.<T, Integer>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .orElseThrow()
                .getKey();
    }

    /** Whole months from one time to another, on the same day of the month or both on the last; 0 if there are none. */
    private static int monthsBetween(long from, long to) {
        if (to - from < LEAST_DAYS_OF_A_MONTH * DAY) {
            return 0;
        }
        LocalDateTime first = time(from);
        LocalDateTime second = time(to);
        int months = (second.getYear() - first.getYear()) * MONTHS_OF_A_YEAR
                + second.getMonthValue()
                - first.getMonthValue();
        boolean bothLast = first.plusDays(1).getDayOfMonth() == 1
                && second.plusDays(1).getDayOfMonth() == 1
                && first.toLocalTime().equals(second.toLocalTime());
        return bothLast || first.plusMonths(months).equals(second) ? months : 0;
    }

    private static LocalDateTime time(long seconds) {
        return LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
    }

    /** Whole steps from one time to a later one, to the nearest; at least 1. */
    public long steps(long from, long to) {
        if (months > 0) {
            LocalDateTime first = time(from);
            LocalDateTime second = time(to);
            int between = (second.getYear() - first.getYear()) * MONTHS_OF_A_YEAR
                    + second.getMonthValue()
                    - first.getMonthValue();
            return Math.max(1, Math.round((double) between / months));
        }
        return Math.max(1, Math.round((double) (to - from) / seconds));
    }

    /** The time some steps after another. */
    public long after(long time, long steps) {
        if (months == 0) {
            return time + steps * seconds;
        }
        LocalDateTime start = time(time);
        LocalDateTime moved = start.plusMonths(steps * months);
        boolean last = start.plusDays(1).getDayOfMonth() == 1;
        return (last ? moved.withDayOfMonth(moved.toLocalDate().lengthOfMonth()) : moved).toEpochSecond(ZoneOffset.UTC);
    }

    /** Whether times lie less than a day apart. */
    public boolean isWithinDay() {
        return months == 0 && seconds < DAY;
    }

    /** Steps of the season that such a series usually has: a day, a week of days, a year of weeks, months or quarters; 1 for none. */
    public int season() {
        if (months > 0) {
            return MONTHS_OF_A_YEAR % months == 0 ? MONTHS_OF_A_YEAR / months : 1;
        }
        if (seconds < DAY) {
            return DAY % seconds == 0 && DAY / seconds <= MOST_STEPS ? (int) (DAY / seconds) : 1;
        }
        return seconds == DAY ? 7 : seconds == 7 * DAY ? WEEKS_OF_A_YEAR : 1;
    }

    /** In words: {@code 15 minutes}, {@code 1 day}, {@code 1 month}. */
    @Override
    public String toString() {
        if (months > 0) {
            return count(months, "month");
        }
        Duration length = Duration.ofSeconds(seconds);
        if (seconds % DAY == 0) {
            return count(length.toDays(), "day");
        }
        return seconds % HOUR == 0
                ? count(length.toHours(), "hour")
                : seconds % 60 == 0 ? count(length.toMinutes(), "minute") : count(seconds, "second");
    }

    private static String count(long number, String unit) {
        return number + " " + unit + (number == 1 ? "" : "s");
    }
}
