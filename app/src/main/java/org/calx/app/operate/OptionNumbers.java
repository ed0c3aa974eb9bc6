package org.calx.app.operate;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Currency;
import org.calx.model.Decimals;

/** Numbers of options as the exchange counts them, exactly. */
public final class OptionNumbers {
    private static final int MICRO_DIGITS = 6;
    private static final int PERCENT_DIGITS = 2;
    private static final BigDecimal WHOLE_BPS = BigDecimal.valueOf(10_000);

    private OptionNumbers() {}

    /** An amount in micros. @throws UserError if it is finer, or too large */
    static long micros(String option, BigDecimal amount) {
        try {
            return amount.scaleByPowerOfTen(MICRO_DIGITS).longValueExact();
        } catch (ArithmeticException e) {
            throw new UserError(
                    ExitCode.USAGE,
                    option + " must have at most 6 decimals and be at most 9,223,372,036,854 in size, not " + amount);
        }
    }

    /** An amount above zero, in micros. @throws UserError if it is not, or is finer or too large */
    public static long positiveMicros(String option, BigDecimal amount) {
        if (amount.signum() <= 0) {
            throw new UserError(ExitCode.USAGE, option + " must be above 0, not " + amount);
        }
        return micros(option, amount);
    }

    /** Returns an amount in micros that goes through a bank, and warns of a fraction of a minor unit. */
    static long bankMicros(String option, Currency currency, long micros) {
        if (micros % currency.minorUnitMicros() != 0) {
            System.err.println("calx: " + option + " is not in whole cents, so no bank statement will match "
                    + money(micros) + " " + currency);
        }
        return micros;
    }

    /** Micros as an amount with at least two decimals. */
    static String money(long micros) {
        return Decimals.format(micros, MICRO_DIGITS, 2);
    }

    /** A time that the venue's clock can show. @throws UserError if it is none */
    public static Instant time(String option, String text) {
        try {
            Instant time = Instant.parse(text);
            if (time.isAfter(Instant.EPOCH) && time.isBefore(Instant.parse("2200-01-01T00:00:00Z"))) {
                return time;
            }
        } catch (DateTimeParseException _) {
            // Reported below.
        }
        throw new UserError(
                ExitCode.USAGE,
                option + " must be a time from 1970 to 2199 such as 2026-08-05T09:00:00Z, not '" + text + "'");
    }

    /** @throws UserError if the number is not from the least to the most */
    static void within(String option, int number, int least, int most) {
        if (number < least || number > most) {
            throw new UserError(ExitCode.USAGE, option + " is from " + least + " to " + most);
        }
    }

    /** A percentage in ten-thousandths. @param least 0 or 1 @throws UserError if it is less, finer, or above 100 */
    static int bps(String option, BigDecimal percent, int least) {
        BigDecimal bps = percent.movePointRight(PERCENT_DIGITS).stripTrailingZeros();
        if (bps.scale() > 0 || bps.compareTo(BigDecimal.valueOf(least)) < 0 || bps.compareTo(WHOLE_BPS) > 0) {
            throw new UserError(
                    ExitCode.USAGE,
                    option + " is from " + (least == 0 ? "0" : "0.01")
                            + " to 100, with at most two digits after the point");
        }
        return bps.intValueExact();
    }
}
