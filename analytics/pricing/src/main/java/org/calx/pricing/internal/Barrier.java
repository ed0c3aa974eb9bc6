package org.calx.pricing.internal;

import org.calx.pricing.OptionType;
import org.calx.pricing.numeric.Normal;

/**
 * A level that knocks European options out, without a rebate. Prices are log-normal with a constant drift, and values undiscounted.
 *
 * @param level above 0
 * @param isUp whether it is reached from below
 */
public record Barrier(double level, boolean isUp) {
    /** −ζ(1/2) / √(2π). */
    private static final double BETA = 0.5825971579390107;

    /**
     * The continuous barrier that is worth as much as this one when it is watched at intervals: M. Broadie, P. Glasserman and S. Kou,
     * "A continuity correction for discrete barrier options", 1997.
     */
    public Barrier watchedEvery(double years, double volatility) {
        return new Barrier(level * Math.exp((isUp ? BETA : -BETA) * volatility * Math.sqrt(years)), isUp);
    }

    /** Whether a price touches or passes it. */
    public boolean isHitBy(double price) {
        return isUp ? price >= level : price <= level;
    }

    /**
     * The value of a knock-out option, by reflection.
     *
     * @param forward the expected price at expiry, which sets the drift from the spot
     * @param deviation the volatility times the root of the time; 0 for an option that expires now
     */
    public double knockOut(OptionType type, double spot, double forward, double strike, double deviation) {
        if (deviation <= 0) {
            return isHitBy(forward) ? 0 : type.intrinsic(forward, strike);
        }
        if (isHitBy(spot)) {
            return 0;
        }
        double ratio = level / spot;
        double mirrored = inside(type, forward * ratio * ratio, strike, deviation);
        double power = 2 * Math.log(forward / spot) / (deviation * deviation) - 1;
        // The weight alone can overflow where the mirrored value is tiny.
        double crossed = mirrored > 0 ? Math.exp(power * Math.log(ratio) + Math.log(mirrored)) : 0;
        return Math.max(0, inside(type, forward, strike, deviation) - crossed);
    }

    /** The value of the payoff where the price ends on the living side. */
    private double inside(OptionType type, double forward, double strike, double deviation) {
        boolean isCall = type == OptionType.CALL;
        double low = Math.max(isUp ? 0 : level, isCall ? strike : 0);
        double high = Math.min(isUp ? level : Double.POSITIVE_INFINITY, isCall ? Double.POSITIVE_INFINITY : strike);
        if (low >= high) {
            return 0;
        }
        double from = Math.log(low / forward) / deviation + deviation / 2;
        double to = Math.log(high / forward) / deviation + deviation / 2;
        double value = forward * between(from - deviation, to - deviation) - strike * between(from, to);
        return isCall ? value : -value;
    }

    /** Uses the lower tail, which keeps its relative precision. */
    private static double between(double from, double to) {
        return from > 0 ? below(-from) - below(-to) : below(to) - below(from);
    }

    private static double below(double x) {
        return Double.isInfinite(x) ? Math.max(0, Math.signum(x)) : Normal.cumulative(x);
    }
}
