package org.calx.index.forecast;

import java.util.HashMap;
import java.util.Map;
import org.hipparchus.linear.Array2DRowRealMatrix;
import org.hipparchus.linear.ArrayRealVector;
import org.hipparchus.linear.CholeskyDecomposition;
import org.hipparchus.linear.RealMatrix;

/**
 * One ridge regression for each step ahead, of the change from the naive forecast, on rows of {@link Features} a season apart (the wide
 * form is the LEAR model with a ridge for its lasso: Lago and others, Applied Energy 293, 2021).
 */
public final class RidgeRegression implements Forecaster {
    /** Rows of history for three estimates whose mean is used (Hubicka, Marcjasz and Weron, IEEE Trans. Sust. Energy 10, 2019). */
    private static final int[] WINDOWS = {56, 112, 1_100};
    /** Share of the spread, squared, that is added for each row: shrinks the estimate to the naive forecast. */
    private static final double RIDGE = 0.02;
    /** The same where there are many regressors. */
    private static final double WIDE_RIDGE = 0.05;

    private final String name;
    private final Features features;
    private final double ridge;
    private final Scale scale;
    private final double[] scaled;
    private final Map<Integer, double[]> coefficients = new HashMap<>();

    private RidgeRegression(String name, Features features, double ridge, Scale scale, double[] scaled) {
        this.name = name;
        this.features = features;
        this.ridge = ridge;
        this.scale = scale;
        this.scaled = scaled;
    }

    private static RidgeRegression unfitted(String name, Features features, double ridge) {
        return new RidgeRegression(name, features, ridge, new Scale(0, 1), new double[0]);
    }

    /** A model to be fitted on each history. */
    public static RidgeRegression seasonal(int season, boolean wide) {
        return unfitted(
                wide ? "wideRegression" : "regression", new SeasonalFeatures(season, wide), wide ? WIDE_RIDGE : RIDGE);
    }

    /** A model with factors, to be fitted on each history; a season of 1 for none. */
    static RidgeRegression withFactors(int season, Factors factors) {
        return unfitted("factorRegression", new FactorFeatures(own(season), factors), RIDGE);
    }

    /** A model of a series without a season, to be fitted on each history. */
    static RidgeRegression recent() {
        return unfitted("regression", own(1), RIDGE);
    }

    /** What the series itself says, in few numbers. */
    static Features own(int season) {
        return season > 1 ? new SeasonalFeatures(season, false) : new RecentFeatures();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Forecaster fitted(double[] history) {
        Scale own = Scale.of(history);
        return new RidgeRegression(name, features.scaled(history.length), ridge, own, own.apply(history));
    }

    @Override
    public double[] forecast(double[] history, int horizon) {
        if (scaled.length == 0) {
            return fitted(history).forecast(history, horizon);
        }
        double[] known = scale.apply(history);
        double[] ahead = new double[horizon];
        for (int step = 1; step <= horizon; step++) {
            double[] weights = coefficients.computeIfAbsent(step, this::fit);
            double[] row = features.row(known, known.length, step);
            double value = row[0];
            for (int i = firstColumn(); i < weights.length; i++) {
                value += weights[i] * row[i];
            }
            ahead[step - 1] = scale.back(value);
        }
        return ahead;
    }

    /** Without a season the level itself is left out: few values cannot tell whether it returns anywhere. */
    private int firstColumn() {
        return features.spacing() > 1 ? 0 : 1;
    }

    /** The mean of the estimates of all windows. Each window begins with the rows of the shorter ones, so their sums go on. */
    private double[] fit(int step) {
        double[] mean = new double[features.count()];
        Moments moments = new Moments(features.count(), firstColumn());
        int season = features.spacing();
        int origin = scaled.length - (step + season - 1) / season * season;
        for (int window : WINDOWS) {
            int oldest = Math.max(features.oldest(), scaled.length - window * season);
            for (; origin >= oldest; origin -= season) {
                double[] row = features.row(scaled, origin, step);
                moments.add(row, scaled[origin + step - 1] - row[0]);
            }
            double[] one = moments.solve(ridge);
            for (int i = 0; i < mean.length; i++) {
                mean[i] += one[i] / WINDOWS.length;
            }
        }
        return mean;
    }

    /** Sums of products of regressors with each other and with the target: all that least squares need of their rows. */
    private static final class Moments {
        private final double[][] products;
        private final double[] target;
        private final int first;
        private int rows;

        Moments(int regressors, int first) {
            products = new double[regressors][regressors];
            target = new double[regressors];
            this.first = first;
        }

        void add(double[] row, double value) {
            rows++;
            for (int i = first; i < row.length; i++) {
                double[] sums = products[i];
                double one = row[i];
                target[i] += one * value;
                for (int j = i; j < row.length; j++) {
                    sums[j] += one * row[j];
                }
            }
        }

        /** The coefficients. @param ridge added to the squares for each row, and once */
        double[] solve(double ridge) {
            RealMatrix matrix = new Array2DRowRealMatrix(products.length, products.length);
            for (int i = 0; i < products.length; i++) {
                for (int j = i; j < products.length; j++) {
                    matrix.setEntry(i, j, products[i][j]);
                    matrix.setEntry(j, i, products[i][j]);
                }
                matrix.addToEntry(i, i, ridge * (rows + 1.0));
            }
            return new CholeskyDecomposition(matrix)
                    .getSolver()
                    .solve(new ArrayRealVector(target, false))
                    .toArray();
        }
    }
}
