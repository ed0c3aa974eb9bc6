package org.calx.maker.flow;

/** What order flow adds to a product's volatilities, in points. Moneyness and tenor are from -1 to 1, so the parts bound the sum. */
public record SurfaceShift(double level, double skew, double curvature, double term) {
    public static final SurfaceShift NONE = new SurfaceShift(0, 0, 0, 0);

    /** The years at tenor 0. */
    public static final double MIDDLE_YEARS = 0.15;

    private static final double WING_DEVIATIONS = 2;
    private static final double TENOR_LOG_RANGE = 2;

    /** Moneyness: 1 at two standard deviations above the forward. @param deviation volatility times the root of the years */
    public static double moneyness(double strikeOverForward, double deviation) {
        return Math.clamp(StrictMath.log(strikeOverForward) / deviation / WING_DEVIATIONS, -1, 1);
    }

    /** Tenor: -1 at a week and 1 at thirteen months. */
    public static double tenor(double years) {
        return Math.clamp(StrictMath.log(years / MIDDLE_YEARS) / TENOR_LOG_RANGE, -1, 1);
    }

    public double points(double moneyness, double tenor) {
        return level + moneyness * (skew + moneyness * curvature) + tenor * term;
    }
}
