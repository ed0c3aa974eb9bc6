package org.calx.protocols.venue;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Converts between a venue's decimals and millionths. */
final class Micros {
    static final int DIGITS = 6;

    private Micros() {}

    /** Rounds half-even. @throws ArithmeticException if it does not fit a long */
    static long of(BigDecimal value) {
        return value.movePointRight(DIGITS).setScale(0, RoundingMode.HALF_EVEN).longValueExact();
    }

    static BigDecimal decimal(long micros) {
        return BigDecimal.valueOf(micros, DIGITS).stripTrailingZeros();
    }
}
