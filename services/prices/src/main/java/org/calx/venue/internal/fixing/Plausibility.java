package org.calx.venue.internal.fixing;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.calx.index.DecimalMicros;
import org.calx.index.internal.power.PowerUnit;
import org.calx.model.Currency;
import org.calx.model.ProductSpec;
import org.calx.table.internal.Commodity;

/** Separates mistakes, such as a wrong unit or currency, from market moves by their size. Each check returns the reason for a hold. */
final class Plausibility {
    /** Fixings whose median is the usual level. */
    static final int RECENT_FIXINGS = 14;

    private static final long MIN_GPU_HOUR_MICROS = Currency.MICROS / 50;
    private static final long MAX_GPU_HOUR_MICROS = 100 * Currency.MICROS;
    private static final long MIN_CORE_HOUR_MICROS = Currency.MICROS / 1_000;
    private static final int YUAN_PER_DOLLAR = 7;

    private Plausibility() {}

    /** Checks a GPU fixing against the previous one. */
    static Optional<String> ofCompute(long priceMicros, long previousMicros, double factor) {
        return priceMicros > factor * previousMicros || priceMicros * factor < previousMicros
                ? Optional.of("it is far from the previous level of " + DecimalMicros.text(previousMicros))
                : Optional.empty();
    }

    /** Checks a compute fixing that has no other to compare with. */
    static Optional<String> ofFirstCompute(long priceMicros, ProductSpec product) {
        long dollarMicros = product.currency() == Currency.CNY ? priceMicros / YUAN_PER_DOLLAR : priceMicros;
        if (Set.of(Commodity.CPU, Commodity.TOKENS).contains(Commodity.ofIndex(product.commodity()))) {
            return dollarMicros < MIN_CORE_HOUR_MICROS || dollarMicros > MAX_GPU_HOUR_MICROS
                    ? Optional.of("it does not look like the price of one " + product.unitName())
                    : Optional.empty();
        }
        return dollarMicros < MIN_GPU_HOUR_MICROS || dollarMicros > MAX_GPU_HOUR_MICROS
                ? Optional.of("it does not look like the price of one GPU-hour")
                : Optional.empty();
    }

    /**
     * Checks a power fixing. A mean near or below zero is common, so a day is too low only if all of its prices are.
     *
     * @param maxMicros the day's largest absolute price per MWh
     * @param earlierMicros accepted fixings, oldest first; at least one
     */
    static Optional<String> ofPower(long priceMicros, long maxMicros, List<Long> earlierMicros, double factor) {
        long usualMicros =
                median(earlierMicros.subList(Math.max(0, earlierMicros.size() - RECENT_FIXINGS), earlierMicros.size()));
        long lastMicros = Math.abs(earlierMicros.getLast());
        if (maxMicros < PowerUnit.MAX_KWH_PRICE_MICROS) {
            return Optional.of(
                    "all prices of the day are near zero, like prices per kWh; check the zone's source.unit");
        }
        boolean isHigh = Math.abs(priceMicros) > factor * Math.max(usualMicros, lastMicros);
        boolean isLow = maxMicros * factor < Math.min(usualMicros, lastMicros);
        return isHigh || isLow
                ? Optional.of("it is far from the recent level of " + DecimalMicros.text(usualMicros))
                : Optional.empty();
    }

    /** The upper median of the absolute values. */
    static long median(List<Long> micros) {
        return micros.stream().map(Math::abs).sorted().toList().get(micros.size() / 2);
    }
}
