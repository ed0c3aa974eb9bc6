package org.calx.index;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** One benchmark as the venue publishes it: the figures of the data under the venue's own business dates. */
public final class IndexReplay {

    private final IndexSeries series;
    private final ReplayCalendar calendar;
    private final boolean turnsRound;

    /** @param series figures, not empty */
    IndexReplay(IndexSeries series) {
        this(series, false);
    }

    /** For figures with a trend and no weekly rhythm, which would jump if they began again at their start. */
    static IndexReplay backAndForth(IndexSeries series) {
        return new IndexReplay(series, true);
    }

    private IndexReplay(IndexSeries series, boolean turnsRound) {
        this.turnsRound = turnsRound;
        this.series = series;
        this.calendar = new ReplayCalendar(series.firstDate(), series.lastDate());
    }

    public String indexName() {
        return series.indexName();
    }

    /** The same figures times a number, under another name: for a made-up benchmark beside this one, such as one in other money. */
    public IndexReplay times(int factor, String otherName) {
        return converted(otherName, fixing -> Math.multiplyExact(fixing.priceMicros(), (long) factor));
    }

    /** The same benchmark in another currency. @param toMicros converts a figure, which has the date of the data */
    public IndexReplay converted(String otherName, ToLongFunction<IndexFixing> toMicros) {
        return new IndexReplay(series.mapped(otherName, toMicros), turnsRound);
    }

    /** The figures behind it, under the dates of the data. */
    public IndexSeries series() {
        return series;
    }

    /**
     * The figure for a business date, dated with that business date.
     *
     * @return empty if the date is before the data start
     */
    public Optional<IndexFixing> fixing(LocalDate businessDate) {
        return dataDate(businessDate)
                .flatMap(series::on)
                .map(data -> new IndexFixing(indexName(), businessDate, data.priceMicros(), data.contributors()));
    }

    /** The figures from {@code from} (included) to {@code until} (not included), on calendar days where there is one. */
    public List<IndexFixing> history(LocalDate from, LocalDate until) {
        return from.datesUntil(until).flatMap(date -> fixing(date).stream()).toList();
    }

    /**
     * What the venue says when it goes on from one business date to a later one.
     *
     * @return a notice if the data start over after {@code previous} and up to {@code current}
     */
    public Optional<ReplayNotice> noticeBetween(LocalDate previous, LocalDate current) {
        long weeksBefore = calendar.map(previous).map(ReplayDay::shiftWeeks).orElse(0L);
        return calendar.map(current)
                .filter(day -> day.shiftWeeks() > weeksBefore)
                .flatMap(_ -> dataDate(current))
                .map(shown -> new ReplayNotice(indexName(), current, shown));
    }

    private Optional<LocalDate> dataDate(LocalDate businessDate) {
        return turnsRound
                ? calendar.mirror(businessDate)
                : calendar.map(businessDate).map(ReplayDay::dataDate);
    }
}
