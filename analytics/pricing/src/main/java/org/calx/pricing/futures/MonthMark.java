package org.calx.pricing.futures;

import java.util.List;

/**
 * The mark of a future that settles on the mean of its days: {@code (sum of the fixed days + sum of what the others are expected to
 * be) / days}.
 *
 * @param price per unit
 * @param openShare share of the days that are not fixed: a move of the market moves the mark by this share of it
 */
public record MonthMark(double price, double openShare) {
    private static final double DAYS_A_YEAR = 365;

    /**
     * From days that are fixed and forwards of those that are not.
     *
     * @throws IllegalArgumentException when there is no day, or a number is not finite
     */
    public static MonthMark of(double[] fixed, double[] expected) {
        double sum = 0;
        for (double price : fixed) {
            sum += price;
        }
        for (double price : expected) {
            sum += price;
        }
        int days = fixed.length + expected.length;
        if (days == 0 || !Double.isFinite(sum)) {
            throw new IllegalArgumentException("a month has days, and their prices are finite numbers");
        }
        return new MonthMark(sum / days, (double) expected.length / days);
    }

    /**
     * Relative variance of the mean at the start of a month of evenly spaced days, over that of the last day's price: a third for
     * many days.
     */
    public static double varianceShare(int days) {
        return (days + 1.0) * (2 * days + 1.0) / (6.0 * days * days);
    }

    /**
     * Years of the price's variance that are left in the month's mean: whole until the first day, then a third of the days that average,
     * times the square of the share that is open. All days since 1970-01-01.
     */
    public static double varianceYears(int today, int firstDay, int lastDay, double openShare) {
        int before = Math.max(0, firstDay - today);
        int averaging = Math.max(0, lastDay - Math.max(today, firstDay));
        return (before + openShare * openShare * averaging / 3) / DAYS_A_YEAR;
    }

    /**
     * Years of a price's variance that are in the mean of its prices on these days: that of two days have the time to the earlier one in common.
     *
     * @param days to come since 1970-01-01, the nearest first; today's is as good as known
     */
    public static double meanVarianceYears(int today, List<Integer> days) {
        double sum = 0;
        double count = days.size();
        for (int i = 0; i < count; i++) {
            sum += Math.max(0, days.get(i) - today) * (2 * (count - i) - 1);
        }
        return count == 0 ? 0 : sum / (count * count) / DAYS_A_YEAR;
    }
}
