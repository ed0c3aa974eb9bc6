package org.calx.broker.money;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.broker.client.Instrument;
import org.calx.model.Decimals;

/** Integer arithmetic that does not overflow on the way. */
public final class Amounts {
    /** One, in millionths. */
    public static final long MILLION = 1_000_000;

    private Amounts() {}

    /** {@code value * numerator / denominator}, rounded down. The denominator is positive. */
    public static long floor(long value, long numerator, long denominator) {
        long product = value * numerator;
        if (Math.multiplyHigh(value, numerator) == product >> (Long.SIZE - 1)) {
            return Math.floorDiv(product, denominator);
        }
        return BigDecimal.valueOf(value)
                .multiply(BigDecimal.valueOf(numerator))
                .divide(BigDecimal.valueOf(denominator), 0, RoundingMode.FLOOR)
                .longValueExact();
    }

    /** The same, rounded up. */
    public static long ceil(long value, long numerator, long denominator) {
        return -floor(-value, numerator, denominator);
    }

    /** The value of lots at a price. */
    public static long value(Instrument instrument, long lots, long priceMicros) {
        return Math.multiplyExact(Math.multiplyExact(lots, instrument.unitsPerLot()), priceMicros);
    }

    /** The price at which lots have this value, to the nearest micro; 0 for no lots. */
    public static long averagePrice(Instrument instrument, long lots, long valueMicros) {
        return lots == 0 ? 0 : Decimals.divideHalfUp(valueMicros, lots * instrument.unitsPerLot());
    }

    /** Splits a total in proportion to weights, by largest remainder. The earlier part wins a tie. */
    public static long[] split(long total, long[] weights) {
        long sum = LongStream.of(weights).sum();
        long[] parts =
                LongStream.of(weights).map(weight -> floor(total, weight, sum)).toArray();
        // A remainder is below the sum, so it is exact even where the products wrap.
        List<Integer> byRemainder = IntStream.range(0, parts.length)
                .boxed()
                .sorted(Comparator.comparingLong(i -> parts[i] * sum - total * weights[i]))
                .toList();
        long left = total - LongStream.of(parts).sum();
        for (int i = 0; i < left; i++) {
            parts[byRemainder.get(i)]++;
        }
        return parts;
    }
}
