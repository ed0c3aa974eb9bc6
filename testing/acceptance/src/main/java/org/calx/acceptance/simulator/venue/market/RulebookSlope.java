package org.calx.acceptance.simulator.venue.market;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The slope of a new venue's curve, recomputed from {@code docs/rulebook/curve.md}. */
public final class RulebookSlope {
    private static final int WEEKS = 12;
    private static final int COUNTED_WEEKS = 10;
    private static final int YEAR_WEEKS = 52;
    private static final int YEAR_DAYS = 365;
    private static final int FLAT_DAYS = 62;
    private static final int MIDDLE_DAY = 15;
    private static final long CAP_PPM = 4_000;
    private static final double MILLION = 1e6;

    private RulebookSlope() {}

    /** The yearly fall in millionths, from fixings in units of their currency. */
    public static long decayPpm(NavigableMap<LocalDate, ? extends Number> fixings) {
        if (fixings.isEmpty()) {
            return 0;
        }
        Map<LocalDate, Long> microsBySunday = new TreeMap<>();
        fixings.forEach((date, price) ->
                microsBySunday.put(date.with(DayOfWeek.SUNDAY), Math.round(price.doubleValue() * MILLION)));
        LocalDate lastSunday =
                fixings.lastKey().plusDays(1).with(DayOfWeek.MONDAY).minusDays(1);

        LongSummaryStatistics changes = new LongSummaryStatistics();
        for (int week = 0; week < WEEKS; week++) {
            Long after = microsBySunday.get(lastSunday.minusWeeks(week));
            Long before = microsBySunday.get(lastSunday.minusWeeks(week + 1));
            long ppm = after == null || before == null ? 0 : Math.round(MILLION * (after - before) / before);
            changes.accept(Math.clamp(ppm, -CAP_PPM, CAP_PPM));
        }
        return -(changes.getSum() - changes.getMin() - changes.getMax()) * YEAR_WEEKS / COUNTED_WEEKS;
    }

    /** A month's price as a share of the last fixing. */
    public static double share(NavigableMap<LocalDate, ? extends Number> fixings, YearMonth month) {
        long days = month.atDay(MIDDLE_DAY).toEpochDay() - fixings.lastKey().toEpochDay() - FLAT_DAYS;
        return Math.exp(-decayPpm(fixings) / MILLION * Math.max(0, days) / YEAR_DAYS);
    }
}
