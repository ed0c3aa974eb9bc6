package org.calx.index.times;

import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.table.ClockText;

/**
 * A cell that names a period of the day: {@code 7}, {@code HE07}, {@code H7Q2}, {@code 3B}, {@code 07:00}, {@code 07 - 08}.
 *
 * @param value the period's number, or minutes since midnight
 * @param quarter from 1 where the cell or a further column divides the hour; else 0
 * @param endMinute of a range; {@link #NO_END} otherwise
 * @param isRepeated whether it is marked as the second of the two hours that share a name when the clock goes back
 * @param offset from universal time where the cell has one; else null
 */
record PeriodLabel(boolean isNumber, int value, int quarter, int endMinute, boolean isRepeated, ZoneOffset offset) {
    static final int NO_END = -1;

    private static final Pattern NUMBER =
            Pattern.compile("(?i)(?:HE?|hour)? ?([0-9]{1,3})(?:\\.0+)?(?:Q([1-4]))?([ABX*])?");
    private static final Pattern DASH = Pattern.compile("\\h*[-\u2013]\\h*");
    private static final int HOUR = 60;

    /** @throws IllegalArgumentException if the text is no such label */
    static PeriodLabel of(String text) {
        String[] range = DASH.split(text, -1);
        if (range.length == 2) {
            return of(range[0]).until(of(range[1]));
        }
        Matcher number = NUMBER.matcher(text);
        if (!number.matches()) {
            ClockText clock = ClockText.of(text);
            return new PeriodLabel(false, clock.minuteOfDay(), 0, NO_END, false, clock.offset());
        }
        int quarter = number.group(2) == null ? 0 : Integer.parseInt(number.group(2));
        boolean isRepeated = number.group(3) != null && !number.group(3).equalsIgnoreCase("A");
        return new PeriodLabel(true, Integer.parseInt(number.group(1)), quarter, NO_END, isRepeated, null);
    }

    static boolean isLabel(String text) {
        try {
            of(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /** The range from this time of day to another; numbers are hours. */
    PeriodLabel until(PeriodLabel end) {
        int shift = offset == null || end.offset == null
                ? 0
                : (offset.getTotalSeconds() - end.offset.getTotalSeconds()) / HOUR;
        return new PeriodLabel(false, minute(), 0, end.minute() + shift, isRepeated, offset);
    }

    PeriodLabel inQuarter(int which) {
        return new PeriodLabel(isNumber, value, which, endMinute, isRepeated, offset);
    }

    private int minute() {
        return isNumber ? value * HOUR : value;
    }
}
