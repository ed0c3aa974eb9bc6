package org.calx.index.forecast;

import static org.calx.index.forecast.DayRows.HOURS;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Day-ahead prices from factors that are known a day ahead: the trimmed mean of lassos and neural networks, which see the prices on different
 * scales and with different memories. It is bound to one series, and passes through it once; each forecast uses only the values before it.
 */
public final class DayAhead implements Forecaster {
    /** Days of history before the first forecast. */
    private static final int MIN_DAYS = 14;

    /** The regressions grow with the square of the factors. */
    private static final int MAX_FACTORS = 6;

    private static final int MIN_SERIES_DAYS = 120;

    /** When the clock skips an hour, 24 hours reach into the first hour of the next day. */
    private static final int MAX_HORIZON = HOURS + 1;

    private final double[] values;
    private final List<double[]> factors;
    private final int days;

    /** Forecasts by the length of their history. */
    private final Map<Integer, double[]> forecasts = new HashMap<>();

    /**
     * @param factors each at least as long as the values; beyond its end, a factor repeats its last day
     * @param days how many days before the end the forecasts begin
     */
    public DayAhead(double[] values, List<double[]> factors, int days) {
        this.values = values.clone();
        this.factors = List.copyOf(factors);
        this.days = days;
    }

    /** Whether the model is made for such a series. */
    static boolean suits(int length, int season, int horizon, Factors factors) {
        return season == HOURS
                && horizon <= MAX_HORIZON
                && length >= MIN_SERIES_DAYS * HOURS
                && !factors.known().isEmpty()
                && factors.known().size() <= MAX_FACTORS;
    }

    @Override
    public String name() {
        return "dayAhead";
    }

    /** @param history a beginning of the series; only its length is used */
    @Override
    public double[] forecast(double[] history, int horizon) {
        double[] day = at(history.length);
        double[] ahead = new double[horizon];
        Arrays.setAll(ahead, hour -> day[hour % HOURS]);
        return ahead;
    }

    /** The 24 values from this place on. @throws IllegalArgumentException outside the days that are forecast */
    public double[] at(int origin) {
        if (!forecasts.containsKey(origin)) {
            pass(origin % HOURS);
        }
        if (!forecasts.containsKey(origin)) {
            throw new IllegalArgumentException("there is no day-ahead forecast after " + origin + " values");
        }
        return forecasts.get(origin).clone();
    }

    /** Forecasts every day that begins at this hour of the series. */
    private void pass(int firstHour) {
        int last = (values.length - firstHour) / HOURS;
        double[] prices = Arrays.copyOfRange(values, firstHour, firstHour + last * HOURS);
        List<double[]> known = new ArrayList<>();
        for (double[] factor : factors) {
            double[] longer = Arrays.copyOfRange(factor, firstHour, firstHour + (last + 1) * HOURS);
            for (int at = factor.length - firstHour; at < longer.length; at++) {
                longer[at] = longer[at - HOURS];
            }
            known.add(longer);
        }
        List<DayModel> models = models(prices, known);
        for (int day = Math.max(MIN_DAYS, last - days); day <= last; day++) {
            List<double[]> members = new ArrayList<>();
            for (DayModel model : models) {
                members.add(model.forecast(day));
            }
            double[] mean = new double[HOURS];
            Arrays.setAll(mean, hour -> trimmedMean(members, hour));
            forecasts.put(firstHour + day * HOURS, mean);
        }
    }

    /** Without the highest and the lowest, since a member can go far astray after a spike. */
    private static double trimmedMean(List<double[]> members, int hour) {
        return members.stream()
                .mapToDouble(member -> member[hour])
                .sorted()
                .skip(1)
                .limit(members.size() - 2)
                .average()
                .orElseThrow();
    }

    /** Chosen on the year before the test period of the EPF benchmark. */
    private static List<DayModel> models(double[] prices, List<double[]> factors) {
        DayRows weekly = new DayRows(prices, factors, 7, 28);
        DayRows yearly = new DayRows(prices, factors, 364, 364);
        return List.of(
                new OnlineLasso(weekly, 500, 0.6),
                new OnlineLasso(yearly, 500, 0.7),
                new OnlineLasso(new DayRows(prices, factors, 56, 56), 45, 0.7),
                new HourlyNetwork(new DayRows(prices, factors, 1, 28), 0.3f, 1),
                new HourlyNetwork(weekly, 0.3f, 2),
                new HourlyNetwork(yearly, 0.3f, 3),
                new HourlyNetwork(yearly, 0.15f, 3));
    }
}
