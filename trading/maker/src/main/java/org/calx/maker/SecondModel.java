package org.calx.maker;

import org.calx.pricing.implied.ImpliedVolatility;
import org.calx.pricing.vanilla.Bachelier;

/**
 * Values that share nothing with the maker's but the forward: each option's own mark, carried to that forward by Bachelier's model. A fit that has
 * gone wrong, or a mistyped shift, shows as a gap.
 */
final class SecondModel {
    private static final double MICROS = 1e6;

    private SecondModel() {}

    /** The greatest gap among the options with a mark. */
    static double gapTicks(MonthValues month) {
        double most = 0;
        for (int i = 0; i < month.size(); i++) {
            if (month.isFitted(i) && month.option(i).markMicros() > 0) {
                most = Math.max(most, Math.abs(month.values().price(i) - value(month, i)));
            }
        }
        return most / month.tickSize() / month.ticks(1);
    }

    /** The time is 1, as only the whole deviation counts. A mark without time value gives the payoff. */
    private static double value(MonthValues month, int i) {
        double mark = month.option(i).markMicros() / MICROS;
        double deviation = ImpliedVolatility.bachelier(
                        month.type(i), month.month().markMicros() / MICROS, month.strike(i), 1, mark, 0)
                .volatility();
        return Bachelier.price(month.type(i), month.forward(), month.strike(i), 1, deviation > 0 ? deviation : 0, 0);
    }
}
