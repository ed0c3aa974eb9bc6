package org.calx.maker.internal;

import org.calx.maker.ListedInstrument;
import org.calx.pricing.OptionType;
import org.calx.pricing.implied.ImpliedVolatility;
import org.calx.pricing.vanilla.Black76;

/** Marks for options at venues that publish none. */
public final class OptionMarks {
    private static final double MS_A_YEAR = 365.0 * 24 * 3_600_000;

    private OptionMarks() {}

    /**
     * Moves an option's price with its future, at unchanged implied volatility.
     *
     * @param thenMicros the future's price when the option had this one
     * @param nowMicros the future's price now
     */
    public static long move(ListedInstrument option, long priceMicros, long thenMicros, long nowMicros, long nowMs) {
        double years = option.varianceYears().orElse(0);
        years = years > 0 ? years : (option.expiryMs() - nowMs) / MS_A_YEAR;
        if (thenMicros == nowMicros || years <= 0 || option.strikeMicros() <= 0) {
            return priceMicros;
        }
        long fixedMicros = option.fixedMicros();
        long strike = option.strikeMicros() - fixedMicros;
        long forward = nowMicros - fixedMicros;
        OptionType type = option.isCall() ? OptionType.CALL : OptionType.PUT;
        double volatility = ImpliedVolatility.black76(type, thenMicros - fixedMicros, strike, years, priceMicros, 0)
                .volatility();
        // A price without time value implies no volatility. A mark of 0 would mean none.
        long intrinsic = option.isCall() ? forward - strike : strike - forward;
        boolean hasTimeValue = volatility > 0 && Double.isFinite(volatility) && forward > 0;
        return Math.max(
                1, hasTimeValue ? Math.round(Black76.price(type, forward, strike, years, volatility, 0)) : intrinsic);
    }
}
