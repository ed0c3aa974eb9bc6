package org.calx.acceptance.simulator.venue.rent;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Collection;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.calx.acceptance.simulator.venue.market.RulebookSlope;
import org.calx.grid.state.Lease;
import org.calx.model.Fixing;

/**
 * The price of coming hours for fees, damages and security: the last fixing, with its slope from two months ahead.
 *
 * @param fixings the index by day
 * @param firstMicros the list price, which counts until the first fixing
 * @param nowS the time of the valuation
 */
record Curve(NavigableMap<Integer, Fixing> fixings, long firstMicros, long nowS) {

    private static final long PPM = 1_000_000;
    private static final int FLAT_DAYS = 62;
    private static final int MIDDLE_DAY = 15;
    private static final int YEAR_DAYS = 365;
    private static final long MEAN_TICK_MICROS = 100;

    private static YearMonth monthOf(long timeS) {
        return YearMonth.from(LocalDate.ofEpochDay(timeS / Hours.DAY_S));
    }

    /** The price of a time's calendar month. The rulebook rounds the ageing to millionths. */
    long priceMicros(long timeS, long decayPpm) {
        long day = fixings.isEmpty() ? nowS / Hours.DAY_S : fixings.lastKey();
        long indexMicros =
                fixings.isEmpty() ? firstMicros : fixings.lastEntry().getValue().priceMicros();
        long agedDays = Math.max(0, monthOf(timeS).atDay(MIDDLE_DAY).toEpochDay() - day - FLAT_DAYS);
        long sharePpm = Math.round(PPM * StrictMath.exp((double) -decayPpm * agedDays / (PPM * YEAR_DAYS)));
        return (indexMicros * sharePpm + PPM / 2) / PPM;
    }

    private long presentDecayPpm() {
        NavigableMap<LocalDate, Double> prices = new TreeMap<>();
        fixings.forEach((day, fixing) -> prices.put(LocalDate.ofEpochDay(day), (double) fixing.priceMicros() / PPM));
        return RulebookSlope.decayPpm(prices);
    }

    long meanMicros(long fromS, long toS) {
        return meanMicros(fromS, toS, presentDecayPpm());
    }

    private long meanMicros(long fromS, long toS, long decayPpm) {
        NavigableMap<Long, Long> months = new TreeMap<>();
        for (long atS = fromS;
                atS < toS;
                atS = monthOf(atS).plusMonths(1).atDay(1).toEpochDay() * Hours.DAY_S) {
            months.put(atS, priceMicros(atS, decayPpm));
        }
        return Hours.weigh(months, fromS, toS, (startS, endS) -> endS - startS) / (toS - fromS);
    }

    /** How far the price of an hour of an interval has moved since a firm lease was agreed. */
    long moveMicros(Lease first, long fromS, long toS) {
        long sum = 0;
        for (Map.Entry<Long, Long> agreed : first.agreedCurveMicros.entrySet()) {
            long startS = Math.max(fromS, agreed.getKey());
            long endS =
                    Math.min(toS, Objects.requireNonNullElse(first.agreedCurveMicros.higherKey(agreed.getKey()), toS));
            if (startS < endS) {
                sum += (meanMicros(startS, endS, first.agreedDecayPpm) - agreed.getValue()) * (endS - startS);
            }
        }
        return sum / Math.max(1, toS - fromS);
    }

    /** The mean fixing of a time's calendar month, whose coming days count at the last fixing. */
    long settlementMicros(long timeS) {
        int lastDay = (int) monthOf(timeS).atEndOfMonth().toEpochDay();
        Collection<Fixing> fixed = fixings.subMap((int) monthOf(timeS).atDay(1).toEpochDay(), lastDay + 1)
                .values();
        if (fixed.isEmpty()) {
            return priceMicros(timeS, presentDecayPpm());
        }
        long openDays = Math.max(0, lastDay - fixings.lastKey());
        long sum = fixed.stream().mapToLong(Fixing::priceMicros).sum()
                + openDays * fixings.lastEntry().getValue().priceMicros();
        long divisor = (fixed.size() + openDays) * MEAN_TICK_MICROS;
        return (sum + divisor / 2) / divisor * MEAN_TICK_MICROS;
    }
}
