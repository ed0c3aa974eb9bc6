package org.calx.lab.internal;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.calx.index.IndexFixing;
import org.calx.index.IndexReplay;

/** The fixings with which a demo opens, so that its charts have a line and its forecasts an interval. */
public final class PastFixings {
    /** The exchange takes no fixing that is more than 100 days old. */
    private static final int HISTORY_DAYS = 98;

    private PastFixings() {}

    /**
     * The fixings of the calendar days before a date, oldest first. A day before the data mirrors the day that is as far after their
     * start, and has no contributors. The date's own month gets no such days, because its future settles on them.
     */
    public static List<IndexFixing> before(LocalDate startDate, IndexReplay index) {
        LocalDate firstOfMonth = startDate.withDayOfMonth(1);
        return startDate
                .minusDays(HISTORY_DAYS)
                .datesUntil(startDate)
                .map(day -> day.isBefore(firstOfMonth) ? realOrMirrored(index, day) : index.fixing(day))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<IndexFixing> realOrMirrored(IndexReplay index, LocalDate day) {
        LocalDate first = index.series().firstDate();
        if (!day.isBefore(first)) {
            return index.fixing(day);
        }
        return index.fixing(first.plusDays(ChronoUnit.DAYS.between(day, first)))
                .map(later -> new IndexFixing(index.indexName(), day, later.priceMicros(), 0));
    }
}
