package org.calx.index;

import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.index.power.Holidays;
import org.calx.index.power.PowerAverages;
import org.calx.index.power.PowerBlock;
import org.calx.index.power.ZonePrices;

/**
 * The daily benchmarks of a bidding zone: the mean of the prices of the local day, and of its peak hours, each price weighed by the minutes that it
 * lasts.
 *
 * <p>The day is the zone's market day, Europe/Berlin for DE-LU, so it has 23 hours in March and 25 in October on the days when
 * the clock changes, and every minute counts the same. The mean is rounded half up (halves away from zero) to micros. A day
 * of which an hour is missing has no figure; a source that leaves out repeated prices misses none.
 */
public final class PowerIndex {

    /** Name of the German base benchmark. */
    public static final String BASE = "DEBASE";
    /** Name of the German peak benchmark: 08:00 to 20:00, Monday to Friday. */
    public static final String PEAK = "DEPEAK";
    /** Bidding zone behind them. */
    public static final String ZONE = "DE-LU";
    /** The market's local time. */
    public static final ZoneId MARKET_TIME = ZoneId.of("Europe/Berlin");

    private PowerIndex() {}

    /** As {@link #base(List, Consumer)}, telling nobody. */
    public static IndexSeries base(List<PowerHour> hours) {
        return base(hours, _ -> {});
    }

    /**
     * The base benchmark of {@link #ZONE}; empty series if the table has no complete day of it.
     *
     * @param notices takes what was sorted or is missing, a line each
     */
    static IndexSeries base(List<PowerHour> hours, Consumer<String> notices) {
        return base(averages(hours, notices));
    }

    /** The base benchmark of these averages. */
    public static IndexSeries base(PowerAverages averages) {
        return of(averages, PowerBlock.BASE, BASE);
    }

    /** The peak benchmark; empty series if the table has no weekday whose peak hours are complete. */
    static IndexSeries peak(List<PowerHour> hours) {
        return peak(averages(hours, _ -> {}));
    }

    /** The peak benchmark of these averages. */
    public static IndexSeries peak(PowerAverages averages) {
        return of(averages, PowerBlock.PEAK, PEAK);
    }

    /** Averages of the prices of {@link #ZONE}, of which both benchmarks are made. */
    static PowerAverages averages(List<PowerHour> hours, Consumer<String> notices) {
        ZonePrices prices = new ZonePrices(ZONE, MARKET_TIME);
        for (PowerHour hour : hours) {
            if (hour.zone().equals(ZONE)) {
                prices.add(hour.start().getEpochSecond(), ZonePrices.OPEN, hour.priceMicros());
            }
        }
        PowerAverages averages =
                new PowerAverages(MARKET_TIME, Holidays.of("none").orElseThrow());
        prices.give(averages::add, notices);
        return averages;
    }

    private static IndexSeries of(PowerAverages averages, PowerBlock block, String name) {
        TreeMap<LocalDate, IndexFixing> fixings = new TreeMap<>();
        for (PowerAverages.Average one : averages.all()) {
            boolean isDay = one.period().length() == "2026-07-31".length();
            if (isDay && one.block() == block && one.missingMinutes() == 0) {
                LocalDate day = LocalDate.parse(one.period());
                fixings.put(day, new IndexFixing(name, day, one.priceMicros(), (int) (one.minutes() / 60)));
            }
        }
        return new IndexSeries(name, fixings);
    }

    /** Hours of a local market day: 24, or 23 and 25 on the days when the clock changes. */
    public static int hoursIn(LocalDate day) {
        return (int)
                Duration.between(day.atStartOfDay(MARKET_TIME), day.plusDays(1).atStartOfDay(MARKET_TIME))
                        .toHours();
    }
}
