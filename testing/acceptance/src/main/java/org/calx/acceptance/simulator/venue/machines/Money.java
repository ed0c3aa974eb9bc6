package org.calx.acceptance.simulator.venue.machines;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Sums and comparisons of amounts. */
final class Money {
    /** Each payment is rounded to a micro, and no lease has this many. */
    private static final BigDecimal ROUNDING = new BigDecimal("0.002");

    private static final int SCALE = 6;

    private Money() {}

    /** What GPU-seconds cost at the price of a GPU-hour. */
    static BigDecimal value(BigDecimal price, long unitS) {
        return price.multiply(BigDecimal.valueOf(unitS))
                .divide(BigDecimal.valueOf(Draws.HOUR_S), SCALE, RoundingMode.UP);
    }

    static BigDecimal ofMicros(long micros) {
        return BigDecimal.valueOf(micros, SCALE);
    }

    /** By more than rounding. */
    static boolean exceeds(BigDecimal amount, BigDecimal limit) {
        return amount.subtract(limit).compareTo(ROUNDING) > 0;
    }

    /** By more than rounding. */
    static boolean differs(BigDecimal one, BigDecimal other) {
        return exceeds(one, other) || exceeds(other, one);
    }
}
