package org.calx.finance.delivery;

import org.calx.model.Rating;
import org.calx.pricing.vanilla.Black76;

/** Model prices of receivables and insurance. They are expected values without a loading; the parties choose the price. */
public final class Prices {
    /** Assumed yearly credit spreads of the ratings A to D. */
    private static final double[] SPREADS = {0.02, 0.04, 0.07, 0.13};

    /** What an investor is assumed to lose of an undelivered hour; a later hour usually pays in its place. */
    private static final double LOSS_GIVEN_SHORTFALL = 0.25;

    private static final int YEAR_DAYS = 360;

    private Prices() {}

    /** The yearly rate for a receivable: the base rate, the buyer's spread, and the provider's expected loss spread over the time. */
    public static double discountRate(double baseRate, Rating buyer, double shortfallShare, int days) {
        return baseRate + SPREADS[buyer.ordinal()] + shortfallShare * LOSS_GIVEN_SHORTFALL * YEAR_DAYS / days;
    }

    /** A payment's value at simple interest, actual/360. */
    public static double receivable(double face, double rate, int days) {
        return face / (1 + rate * days / YEAR_DAYS);
    }

    /**
     * What supply cover is expected to pay for one undelivered GPU-hour, if failures are independent of the index.
     *
     * @param deviation the index's volatility times the root of the time in years
     */
    public static double supplyClaim(double index, double price, double deviation, double penalty, double cap) {
        return Math.min(penalty, cap)
                + call(index, price, deviation)
                - call(index, price + Math.max(0, cap - penalty), deviation);
    }

    private static double call(double forward, double strike, double deviation) {
        return forward <= 0 || strike <= 0
                ? Math.max(0, forward - strike)
                : Black76.undiscounted(org.calx.pricing.OptionType.CALL, forward, strike, deviation);
    }

    /** A put on one GPU's resale price, by Black-76. */
    public static double residualPut(double forward, double strike, double years, double volatility, double rate) {
        return Black76.price(org.calx.pricing.OptionType.PUT, forward, strike, years, volatility, rate);
    }
}
