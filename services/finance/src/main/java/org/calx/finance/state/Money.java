package org.calx.finance.state;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import org.calx.finance.api.FinanceErrors;
import org.calx.model.Currency;
import org.calx.service.method.ApiException;

/** Amounts between the API's decimals and micros. */
public final class Money {
    /** The largest single amount: 1,000,000,000. */
    public static final long MAX_MICROS = 1_000_000_000_000_000L;

    public static final long CENT_MICROS = 10_000;

    private static final int DIGITS = 6;

    private Money() {}

    /** @throws ApiException naming the parameter if it has more than six decimals */
    public static long micros(String param, BigDecimal amount) {
        return micros(checked(param, amount, DIGITS));
    }

    /** The micros of an amount in whole cents. @throws ApiException naming the parameter if it has more decimals */
    public static long wholeCents(String param, BigDecimal amount) {
        return micros(checked(param, amount, 2));
    }

    /** Rounded down. */
    public static long micros(BigDecimal amount) {
        return amount.movePointRight(DIGITS).setScale(0, RoundingMode.DOWN).longValueExact();
    }

    private static BigDecimal checked(String param, BigDecimal amount, int digits) {
        if (amount.stripTrailingZeros().scale() > digits) {
            throw ApiException.invalid(param, "must have at most " + digits + " decimals");
        }
        return amount;
    }

    /** With two to six decimals. */
    public static BigDecimal decimal(long micros) {
        BigDecimal amount = BigDecimal.valueOf(micros, DIGITS).stripTrailingZeros();
        return amount.setScale(Math.max(2, amount.scale()));
    }

    /** A model's estimate, to the nearest cent. */
    public static BigDecimal estimate(double amount) {
        return BigDecimal.valueOf(amount).setScale(2, RoundingMode.HALF_EVEN);
    }

    /** A ratio, to four decimals. */
    public static BigDecimal ratio(double value) {
        return BigDecimal.valueOf(value).setScale(4, RoundingMode.HALF_EVEN);
    }

    /** {@code micros * part / whole}, rounded down; none may be negative. */
    public static long share(long micros, long part, long whole) {
        if (Math.multiplyHigh(micros, part) == 0 && micros * part >= 0) {
            return micros * part / whole;
        }
        return BigInteger.valueOf(micros)
                .multiply(BigInteger.valueOf(part))
                .divide(BigInteger.valueOf(whole))
                .longValueExact();
    }

    /** An amount times a fraction with up to six decimals, rounded down. */
    public static long times(long micros, BigDecimal fraction) {
        return share(micros, micros(fraction), Currency.MICROS);
    }

    /** What a number of things cost. @throws ApiException above {@link #MAX_MICROS} */
    public static long total(long count, long priceMicros) {
        if (priceMicros > 0 && count > MAX_MICROS / priceMicros) {
            throw FinanceErrors.LIMIT_REACHED.because("the total may be at most 1,000,000,000");
        }
        return count * priceMicros;
    }
}
