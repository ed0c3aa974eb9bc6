package org.calx.index.forecast;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The regressors of each day of an hourly series. Every day is scaled by the days before it alone, so its rows never change and models can
 * be updated day by day instead of refitted.
 */
final class DayRows {
    static final int HOURS = 24;

    /** Days of history that the first row needs. */
    static final int FIRST_DAY = 7;

    private static final int WEEK = 7;

    /** The last columns of an hourly row, which mark the weekday and the hour. */
    static final int FLAGS = WEEK + HOURS;

    private static final int[] PRICE_LAGS = {1, 2, 3, 7};
    private static final int[] FACTOR_LAGS = {0, 1, 7};
    private static final int FACTOR_SCALE_DAYS = 364;
    private static final double SPREAD_OF_NORMAL = 1.48;
    private static final double YEAR_DAYS = 365.25;

    /** Keeps a flat stretch, such as a night without sun, from scaling the next values without bound. */
    private static final double MAX_SCALED = 6;

    private final double[] prices;
    private final List<double[]> factors;
    private final int centreDays;
    private final int spreadDays;
    private final Day[] days;

    /**
     * A day as it was known the evening before.
     *
     * @param scale of its prices
     * @param blocks 24 scaled values each: the prices at each price lag, then each factor at each factor lag
     */
    record Day(int number, Scale scale, double[][] blocks) {}

    /**
     * @param prices whole days
     * @param factors each one day longer than the prices
     * @param centreDays days over which the price level is measured
     * @param spreadDays days over which the price spread is measured
     */
    DayRows(double[] prices, List<double[]> factors, int centreDays, int spreadDays) {
        this.prices = prices;
        this.factors = factors;
        this.centreDays = centreDays;
        this.spreadDays = spreadDays;
        days = new Day[prices.length / HOURS + 1];
    }

    Day day(int number) {
        if (days[number] == null) {
            Scale scale = new Scale(
                    moments(prices, number, centreDays).centre(),
                    moments(prices, number, spreadDays).spread());
            List<double[]> blocks = new ArrayList<>();
            for (int lag : PRICE_LAGS) {
                blocks.add(scaled(scale, prices, number - lag));
            }
            for (double[] factor : factors) {
                Scale own = moments(factor, number, FACTOR_SCALE_DAYS);
                Scale gentle = new Scale(moments(factor, number, centreDays).centre(), 2 * own.spread());
                for (int lag : FACTOR_LAGS) {
                    blocks.add(Arrays.stream(scaled(gentle, factor, number - lag))
                            .map(value -> 2 * value)
                            .toArray());
                }
            }
            days[number] = new Day(number, scale, blocks.toArray(double[][]::new));
        }
        return days[number];
    }

    /** The scaled prices of a day that is over. */
    double[] target(int number) {
        return scaled(day(number).scale(), prices, number);
    }

    /** One row for all hours: every block, and the weekday. */
    double[] wide(int number) {
        double[][] blocks = day(number).blocks();
        double[] row = new double[blocks.length * HOURS + WEEK];
        for (int block = 0; block < blocks.length; block++) {
            System.arraycopy(blocks[block], 0, row, block * HOURS, HOURS);
        }
        row[blocks.length * HOURS + number % WEEK] = 1;
        return row;
    }

    /** One row for each hour, with the same columns, so that one model learns from all hours. The first column is yesterday's price. */
    float[][] hourly(int number) {
        double[][] blocks = day(number).blocks();
        double[] means = Arrays.stream(blocks)
                .mapToDouble(block -> Arrays.stream(block).sum() / HOURS)
                .toArray();
        double[] yesterday = blocks[0];
        double[] common = {
            yesterday[HOURS - 1],
            yesterday[HOURS - 2],
            Arrays.stream(yesterday).min().orElseThrow(),
            Arrays.stream(yesterday).max().orElseThrow(),
            Math.sin(2 * Math.PI * number / YEAR_DAYS) / 2,
            Math.cos(2 * Math.PI * number / YEAR_DAYS) / 2
        };
        float[][] rows = new float[HOURS][2 * blocks.length + common.length + 2 + 4 * factors.size() + FLAGS];
        for (int hour = 0; hour < HOURS; hour++) {
            float[] row = rows[hour];
            int at = 0;
            for (int block = 0; block < blocks.length; block++) {
                row[at++] = (float) blocks[block][hour];
                row[at++] = (float) means[block];
            }
            for (double value : common) {
                row[at++] = (float) value;
            }
            at = neighbours(row, at, yesterday, hour);
            for (int today = PRICE_LAGS.length; today < blocks.length; today += FACTOR_LAGS.length) {
                at = neighbours(row, at, blocks[today], hour);
                row[at++] = (float) blocks[today + 1][HOURS - 1];
                row[at++] = (float) blocks[today + 1][HOURS - 2];
            }
            row[at + number % WEEK] = 1;
            row[at + WEEK + hour] = 1;
        }
        return rows;
    }

    private static int neighbours(float[] row, int at, double[] block, int hour) {
        row[at] = (float) block[Math.max(0, hour - 1)];
        row[at + 1] = (float) block[Math.min(HOURS - 1, hour + 1)];
        return at + 2;
    }

    private static double[] scaled(Scale scale, double[] series, int day) {
        double[] scaled = scale.apply(Arrays.copyOfRange(series, day * HOURS, (day + 1) * HOURS));
        Arrays.setAll(scaled, hour -> Math.clamp(scaled[hour], -MAX_SCALED, MAX_SCALED));
        return scaled;
    }

    /** The mean of the days before one, and their spread from the roots of the distances, which spikes hardly move. */
    private static Scale moments(double[] series, int day, int windowDays) {
        int from = Math.max(0, day - windowDays) * HOURS;
        int to = day * HOURS;
        double sum = 0;
        for (int at = from; at < to; at++) {
            sum += series[at];
        }
        double mean = sum / (to - from);
        double distance = 0;
        for (int at = from; at < to; at++) {
            distance += Math.sqrt(Math.abs(series[at] - mean));
        }
        double root = distance / (to - from);
        return new Scale(mean, Math.max(SPREAD_OF_NORMAL * root * root, 1e-6 * (1 + Math.abs(mean))));
    }
}
