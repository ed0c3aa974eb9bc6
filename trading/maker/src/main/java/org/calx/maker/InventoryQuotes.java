package org.calx.maker;

/**
 * How far from the value a quote stands when something is held already: the closed form of O. Guéant, C.-A. Lehalle and J. Fernandez-Tapia,
 * "Dealing with the inventory risk", 2013, for a market maker who trades for long.
 *
 * <p>Here it is in volatility, after B. Baldacci, P. Bergault and O. Guéant, "Algorithmic market making for options", 2019: what is held of an
 * expiry is its vega alone, counted in quotes of one size; distances are volatility points.
 *
 * @param riskAversion per point, above 0
 * @param deviation of the volatility itself, points in a root of a second, not below 0
 * @param intensity trades a second with a quote at the value, above 0
 * @param decay how fast trades become fewer with the distance, per point, above 0
 */
public record InventoryQuotes(double riskAversion, double deviation, double intensity, double decay) {
    /** A distance of one point with nothing held, and a twentieth more or less for each quote that is. */
    public static final InventoryQuotes USUAL = new InventoryQuotes(0.1, 0.05, 0.2, 1);

    /** @throws IllegalArgumentException outside the ranges */
    public InventoryQuotes {
        boolean isWithin = riskAversion > 0 && deviation >= 0 && intensity > 0 && decay > 0;
        if (!isWithin || !Double.isFinite(riskAversion + deviation + intensity + decay)) {
            throw new IllegalArgumentException("the numbers of quotes by inventory are out of range");
        }
    }

    /** How far below the value to buy. @param held signed, in quotes; can be below 0 when much is owed */
    public double bid(double held) {
        return base() + (2 * held + 1) / 2 * slope();
    }

    /** How far above the value to sell. @param held signed, in quotes */
    public double ask(double held) {
        return base() - (2 * held - 1) / 2 * slope();
    }

    private double base() {
        return Math.log1p(riskAversion / decay) / riskAversion;
    }

    private double slope() {
        double ratio = riskAversion / decay;
        double variance = deviation * deviation * riskAversion / (2 * decay * intensity);
        return Math.sqrt(variance * Math.pow(1 + ratio, 1 + 1 / ratio));
    }
}
