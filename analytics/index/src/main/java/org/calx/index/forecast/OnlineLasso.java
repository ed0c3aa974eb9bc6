package org.calx.index.forecast;

import static org.calx.index.forecast.DayRows.HOURS;

/**
 * A lasso for each hour on the regressors of the LEAR model (Lago and others, Applied Energy 293, 2021). Old days fade exponentially, so a
 * new day is a rank-one update of one covariance matrix that all hours share. Coordinate descent (Friedman, Hastie and Tibshirani, 2010)
 * continues from yesterday's coefficients. The penalty follows the residual deviation, as in the scaled lasso (Sun and Zhang, 2012).
 */
final class OnlineLasso implements DayModel {
    private static final int FIRST_SWEEPS = 200;
    private static final int DAILY_SWEEPS = 10;
    private static final double MIN_VARIANCE = 1e-9;

    private final DayRows rows;
    private final double decay;
    private final double penalty;
    private final int columns;

    /** Of the regressors, then of the 24 targets. */
    private final double[] means;

    /** Weighted sums of products of deviations from the means, in the same order. */
    private final double[][] products;

    private final double[][] coefficients;
    private double weight;
    private double squaredWeight;
    private int nextDay = DayRows.FIRST_DAY;

    /** @param penalty in standard errors of a coefficient */
    OnlineLasso(DayRows rows, double halfLifeDays, double penalty) {
        this.rows = rows;
        this.penalty = penalty;
        decay = Math.pow(0.5, 1 / halfLifeDays);
        columns = rows.wide(DayRows.FIRST_DAY).length;
        means = new double[columns + HOURS];
        products = new double[means.length][means.length];
        coefficients = new double[HOURS][columns];
    }

    @Override
    public double[] forecast(int day) {
        int sweeps = (int) Math.min(FIRST_SWEEPS, (long) DAILY_SWEEPS * (day - nextDay));
        for (; nextDay < day; nextDay++) {
            add(rows.wide(nextDay), rows.target(nextDay));
        }
        double[] row = rows.wide(day);
        double[] prices = new double[HOURS];
        for (int hour = 0; hour < HOURS; hour++) {
            descend(hour, sweeps);
            double scaled = means[columns + hour];
            for (int column = 0; column < columns; column++) {
                scaled += coefficients[hour][column] * (row[column] - means[column]);
            }
            prices[hour] = rows.day(day).scale().back(scaled);
        }
        return prices;
    }

    private void add(double[] row, double[] target) {
        double kept = decay * weight;
        weight = kept + 1;
        squaredWeight = decay * decay * squaredWeight + 1;
        double[] deviations = new double[means.length];
        for (int i = 0; i < means.length; i++) {
            deviations[i] = (i < columns ? row[i] : target[i - columns]) - means[i];
            means[i] += deviations[i] / weight;
        }
        for (int i = 0; i < means.length; i++) {
            double[] sums = products[i];
            double factor = deviations[i] * kept / weight;
            for (int j = 0; j < sums.length; j++) {
                sums[j] = decay * sums[j] + factor * deviations[j];
            }
        }
    }

    private void descend(int hour, int sweeps) {
        double[] beta = coefficients[hour];
        int target = columns + hour;
        // The products of each column with the residual.
        double[] residual = products[target].clone();
        for (int column = 0; column < columns; column++) {
            subtract(residual, products[column], beta[column]);
        }
        double[] norms = new double[columns];
        for (int column = 0; column < columns; column++) {
            norms[column] = Math.sqrt(products[column][column]);
        }
        for (int sweep = 0; sweep < sweeps; sweep++) {
            double threshold = penalty * residualDeviation(beta, residual, target) * Math.sqrt(squaredWeight / weight);
            for (int column = 0; column < columns; column++) {
                double squares = norms[column] * norms[column];
                double free = residual[column] + beta[column] * squares;
                double shrunk = Math.max(0, Math.abs(free) - threshold * norms[column]);
                double next = squares > MIN_VARIANCE ? Math.copySign(shrunk, free) / squares : 0;
                subtract(residual, products[column], next - beta[column]);
                beta[column] = next;
            }
        }
    }

    /** Corrected for the coefficients in use, or a short history would be fitted exactly and end the penalty. */
    private double residualDeviation(double[] beta, double[] residual, int target) {
        double squares = residual[target];
        int used = 0;
        for (int column = 0; column < columns; column++) {
            squares -= beta[column] * residual[column];
            used += beta[column] == 0 ? 0 : 1;
        }
        double freeShare = Math.max(0.1, 1 - used * squaredWeight / (weight * weight));
        return Math.sqrt(Math.max(0, squares) / weight) / freeShare;
    }

    private static void subtract(double[] sums, double[] values, double factor) {
        if (factor != 0) {
            for (int i = 0; i < sums.length; i++) {
                sums[i] -= factor * values[i];
            }
        }
    }
}
