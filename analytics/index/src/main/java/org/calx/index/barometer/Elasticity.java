package org.calx.index.barometer;

import java.util.Arrays;

/**
 * The price elasticity of demand by two-stage least squares on daily changes of logarithms, the price of electricity the day before as the
 * instrument: it moves what a GPU-hour costs to supply and not how many are wanted. Without an instrument the slope of quantity on
 * price mixes demand with supply. Standard errors allow for heteroskedasticity and correlation (Newey and West, Econometrica 55,
 * 1987); an instrument with an F statistic below 10 is too weak (Staiger and Stock, Econometrica 65, 1997).
 *
 * @param value percent of quantity for a percent of price
 * @param standardError of it
 * @param firstStageF strength of the instrument
 * @param days changes that were used
 */
public record Elasticity(double value, double standardError, double firstStageF, int days) {
    /** Fewest changes. */
    static final int FEWEST_DAYS = 60;
    /** Weakest instrument. */
    static final double LEAST_F = 10;

    private static final int LAGS = 5;
    private static final int MIN_SEASONS = 8;
    private static final double MIN_SQUARES = 1e-18;

    /** The estimate from changes of the logarithms of quantity and price and from the instrument's changes, day by day. */
    static Elasticity of(double[] quantity, double[] price, double[] instrument) {
        int count = quantity.length;
        double[] q = centred(quantity);
        double[] p = centred(price);
        double[] z = centred(instrument);
        double zp = product(z, p);
        double zz = product(z, z);
        double value = product(z, q) / zp;
        double[] score = new double[count];
        double unexplained = 0;
        for (int at = 0; at < count; at++) {
            score[at] = z[at] * (q[at] - value * p[at]);
            double first = p[at] - zp / zz * z[at];
            unexplained += first * first;
        }
        double explained = zp * zp / zz;
        return new Elasticity(
                value, Math.sqrt(longRun(score)) / Math.abs(zp), explained / (unexplained / (count - 2)), count);
    }

    /**
     * The estimate from evenly spaced series. The mean change at each place of the season is removed, so that busy and expensive hours do
     * not count as a response to the price.
     *
     * @param instrument moves the price but not demand; the price itself gives ordinary least squares
     * @param season in steps; 1 for none
     * @throws IllegalArgumentException if the series cannot give one
     */
    public static Elasticity ofLevels(double[] quantity, double[] price, double[] instrument, int season) {
        int count = quantity.length;
        int needed = Math.max(FEWEST_DAYS + 1, MIN_SEASONS * season);
        if (count < needed) {
            throw new IllegalArgumentException("an elasticity needs " + needed + " values");
        }
        double[] prices = changes(logs(price, count), season);
        Elasticity estimate = of(
                changes(logs(quantity, count), season),
                prices,
                Arrays.equals(instrument, price) ? prices : changes(Arrays.copyOf(instrument, count), season));
        if (product(prices, prices) < MIN_SQUARES || !Double.isFinite(estimate.value())) {
            throw new IllegalArgumentException("the price or the instrument does not change, apart from the season");
        }
        return estimate;
    }

    private static double[] logs(double[] values, int count) {
        if (Arrays.stream(values, 0, count).anyMatch(value -> value <= 0)) {
            throw new IllegalArgumentException("an elasticity needs values and prices above 0");
        }
        return Arrays.stream(values, 0, count).map(Math::log).toArray();
    }

    private static double[] changes(double[] values, int season) {
        double[] changes = new double[values.length - 1];
        double[] means = new double[season];
        for (int at = 0; at < changes.length; at++) {
            changes[at] = values[at + 1] - values[at];
            means[at % season] += changes[at] / Math.ceilDiv(changes.length - at % season, season);
        }
        Arrays.setAll(changes, at -> changes[at] - means[at % season]);
        return changes;
    }

    /** Whether there are enough changes, and the instrument is strong enough. */
    public boolean isStrong() {
        return days >= FEWEST_DAYS && firstStageF >= LEAST_F;
    }

    private static double longRun(double[] score) {
        double sum = 0;
        for (int lag = 0; lag <= LAGS; lag++) {
            double weight = lag == 0 ? 1 : 2 * (1 - lag / (LAGS + 1.0));
            for (int at = lag; at < score.length; at++) {
                sum += weight * score[at] * score[at - lag];
            }
        }
        return sum;
    }

    private static double[] centred(double[] values) {
        double mean = 0;
        for (double value : values) {
            mean += value / values.length;
        }
        double[] centred = new double[values.length];
        for (int at = 0; at < values.length; at++) {
            centred[at] = values[at] - mean;
        }
        return centred;
    }

    private static double product(double[] left, double[] right) {
        double sum = 0;
        for (int at = 0; at < left.length; at++) {
            sum += left[at] * right[at];
        }
        return sum;
    }
}
