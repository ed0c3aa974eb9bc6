package org.calx.app;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.calx.index.times.Spacing;

/** Tells the user that rows are missing from a history: the change over a gap then counts as that of one step. */
final class TimeGaps {
    private static final long DAY = 86_400;
    /** From the Thursday before Easter to the Tuesday after it. */
    private static final long LONGEST_HOLIDAY = 5 * DAY;

    private static final int FRIDAY = 5;

    private TimeGaps() {}

    /** @param times of the rows, in any order */
    static void tell(CsvTable table, List<LocalDateTime> times) {
        long[] distinct = times.stream()
                .mapToLong(time -> time.toEpochSecond(ZoneOffset.UTC))
                .sorted()
                .distinct()
                .toArray();
        if (distinct.length < 3) {
            return;
        }
        Spacing spacing = Spacing.of(distinct);
        boolean isOfWorkingDays = spacing.months() == 0
                && spacing.seconds() == DAY
                && times.stream().noneMatch(time -> time.getDayOfWeek().getValue() > FRIDAY);
        int gaps = 0;
        long first = 0;
        for (int at = 1; at < distinct.length; at++) {
            boolean isGap = isOfWorkingDays
                    ? distinct[at] - distinct[at - 1] > LONGEST_HOLIDAY
                    : spacing.steps(distinct[at - 1], distinct[at]) > 1;
            if (isGap) {
                first = gaps++ == 0 ? distinct[at - 1] : first;
            }
        }
        if (gaps > 0) {
            LocalDateTime last = LocalDateTime.ofEpochSecond(first, 0, ZoneOffset.UTC);
            table.tell("rows are missing in " + gaps + (gaps == 1 ? " place, after " : " places, the first after ")
                    + (spacing.isWithinDay() ? last : last.toLocalDate()) + "; a change over a gap counts as one of "
                    + spacing);
        }
    }
}
