package org.calx.convert;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Currency;

/** Fits decimals into the limits of a format. */
final class Numbers {
    private Numbers() {}

    /** Rounds half-even to so many digits in all and after the point. @throws ConversionException if the whole part is too long */
    static BigDecimal fit(String value, int maxDigits, int maxScale) {
        BigDecimal number = new BigDecimal(value);
        int scale = Math.max(0, Math.min(maxScale, maxDigits - wholeDigits(number)));
        BigDecimal fitted = number.scale() > scale
                ? number.setScale(scale, RoundingMode.HALF_EVEN).stripTrailingZeros()
                : number;
        Type.require(wholeDigits(fitted) <= maxDigits, "has more than " + maxDigits + " digits");
        return fitted;
    }

    private static int wholeDigits(BigDecimal number) {
        return Math.max(1, number.precision() - number.scale());
    }

    /** Banks reject an amount with more decimals than its currency has, and rounding it would change a payment. */
    static void checkMinorUnits(Advice advice, Findings findings) {
        advice.values().forEach((field, value) -> {
            String code = field.currency() == null ? null : advice.values().get(field.currency());
            int digits = Currency.getAvailableCurrencies().stream()
                    .filter(currency -> currency.getCurrencyCode().equals(code))
                    .mapToInt(Currency::getDefaultFractionDigits)
                    .findFirst()
                    .orElse(-1);
            if (digits >= 0 && new BigDecimal(value).scale() > digits) {
                findings.errors.add(
                        "%s %s has more than the %d decimals of %s".formatted(field.key(), value, digits, code));
            }
        });
    }
}
