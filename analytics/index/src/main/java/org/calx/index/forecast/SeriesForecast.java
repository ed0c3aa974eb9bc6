package org.calx.index.forecast;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The forecast of one series by all models, and how good they were before.
 *
 * @param season steps of a season that was used; 1 for none
 * @param arima the ARIMA model fitted on all values
 * @param forecasts values by model
 * @param evaluation errors of the past
 * @param changes places of values where the series changed suddenly
 */
public record SeriesForecast(
        int season, ArimaFit arima, Map<String, double[]> forecasts, WalkForward evaluation, List<Integer> changes) {
    /** Longest horizon in steps. */
    public static final int MAX_HORIZON = 1_000;
    /** Fewest values of a series. */
    public static final int FEWEST_VALUES = 30;
    /** The model that is meant when one is asked for. */
    public static final String CHOSEN = "combination";

    private static final int MOST_ORIGINS = 182;
    /** The origins of the backtest, and those before them by which the combination is weighted. */
    private static final int DAY_AHEAD_DAYS = MOST_ORIGINS + ShrunkCombination.PAST_ORIGINS + 2;

    private static final double SEASONAL_CORRELATION = 0.3;
    private static final double SIGNIFICANCE = 0.05;
    private static final int SUDDEN = 8;
    private static final int HOURS = 24;
    /** Longest season of which every value is a regressor. */
    private static final int MOST_WIDE = 48;
    /** Origins after which the combination's members are estimated anew: seasons for regressions, steps for slow models. */
    private static final int REFIT_SEASONS = 7;

    private static final int REFIT_SERIES = 30;

    /**
     * Forecasts.
     *
     * @param values in order of time, equally spaced
     * @param candidateSeason steps of a season if there is one; used where the differences of the values recur after it
     * @param order the ARIMA order; null to choose one
     * @param factors that may help
     * @throws IllegalArgumentException if the series is too short or does not vary
     */
    public static SeriesForecast of(
            double[] values, int horizon, int candidateSeason, ArimaOrder order, Factors factors) {
        if (values.length < Math.max(FEWEST_VALUES, 2 * horizon + 20)) {
            throw new IllegalArgumentException(values.length + " values are too few to forecast " + horizon + " steps");
        }
        int season = order != null ? order.season() : recurs(values, candidateSeason) ? candidateSeason : 1;
        ArimaFit arima = order != null ? ArimaEstimator.fit(order, values) : new AutomaticArima(season).fit(values);
        Forecaster arimaModel = order != null ? arima : new AutomaticArima(season);
        Optional<Forecaster> dayAhead = DayAhead.suits(values.length, season, horizon, factors)
                ? Optional.of(new DayAhead(values, factors.known(), DAY_AHEAD_DAYS))
                : Optional.empty();
        List<Forecaster> models = models(season, candidateSeason, arimaModel, factors, dayAhead);
        int spacing = Math.max(1, season);
        int room = (values.length - horizon - Math.max(20, values.length / 3)) / spacing;
        WalkForward walk = WalkForward.run(values, models, horizon, spacing, Math.clamp(room, 1, MOST_ORIGINS));
        Map<String, double[]> forecasts = new LinkedHashMap<>();
        models.forEach(model -> forecasts.put(model.name(), model.forecast(values, horizon)));
        return new SeriesForecast(season, arima, forecasts, walk, changes(values));
    }

    /**
     * All models. With a season the combination joins the two regressions and the trees; without one, where little but the last value is
     * known to help, ARIMA and smoothing; either with the regression on factors where there are any, and shrunk to the naive forecasts.
     */
    private static List<Forecaster> models(
            int season, int candidateSeason, Forecaster arima, Factors factors, Optional<Forecaster> dayAhead) {
        List<Forecaster> models = new ArrayList<>(List.of(new SeasonalNaive(1)));
        if (candidateSeason > 1 || season > 1) {
            models.add(new SeasonalNaive(season > 1 ? season : candidateSeason));
        }
        Forecaster smoothing = new ExponentialSmoothing(season);
        List<Forecaster> joined = new ArrayList<>();
        if (season == 1) {
            joined.addAll(List.of(arima, smoothing));
            models.addAll(List.of(arima, smoothing, RidgeRegression.recent()));
        } else {
            joined.add(RidgeRegression.seasonal(season, false));
            if (season <= MOST_WIDE) {
                joined.add(RidgeRegression.seasonal(season, true));
            }
            models.addAll(List.of(arima, smoothing));
            models.addAll(joined);
        }
        Forecaster trees = new BoostedTrees(season, factors);
        models.add(trees);
        if (season > 1) {
            joined.add(trees);
        }
        if (!factors.isEmpty()) {
            Forecaster onFactors = RidgeRegression.withFactors(season, factors);
            models.add(onFactors);
            joined.add(onFactors);
        }
        dayAhead.ifPresent(models::add);
        dayAhead.ifPresent(joined::add);
        // It is a mean of models already, and shrinking it costs accuracy. But it does not see observed factors.
        models.add(
                dayAhead.isPresent() && factors.observed().isEmpty()
                        ? new Chosen(dayAhead.get())
                        : new ShrunkCombination(joined, season, season == 1 ? REFIT_SERIES : REFIT_SEASONS));
        return List.copyOf(models);
    }

    /** The {@link #CHOSEN} model alone, for hourly values that are known to follow the time of day. Not thread-safe. */
    public static Forecaster hourly() {
        return models(HOURS, HOURS, new AutomaticArima(HOURS), new Factors(List.of(), List.of()), Optional.empty())
                .getLast();
    }

    private record Chosen(Forecaster model) implements Forecaster {
        @Override
        public String name() {
            return CHOSEN;
        }

        @Override
        public double[] forecast(double[] history, int horizon) {
            return model.forecast(history, horizon);
        }
    }

    /** What models are compared with: the last value, and the value of a season before where there may be a season. */
    public List<String> baselines() {
        return forecasts.keySet().stream()
                .filter(model -> model.equals("naive") || model.equals("seasonalNaive"))
                .toList();
    }

    /** {@link #CHOSEN} if its backtest beats the last value at the 5 % level, or else {@code naive}. */
    public String chosenOrNaive() {
        DieboldMariano test = evaluation.test(CHOSEN, "naive");
        return test.statistic() < 0 && test.pValue() < SIGNIFICANCE ? CHOSEN : "naive";
    }

    /** Means of so many values each: from quarter-hour to quarter-hour noise would hide what recurs from hour to hour. */
    private static double[] means(double[] values, int block) {
        double[] means = new double[values.length / block];
        Arrays.setAll(means, at -> Arrays.stream(values, at * block, (at + 1) * block)
                .average()
                .orElse(0));
        return means;
    }

    /** Whether the differences correlate with those a season before. */
    private static boolean recurs(double[] values, int season) {
        if (season <= 1 || values.length < 8 * season) {
            return false;
        }
        int block = season / HOURS;
        if (block > 1 && season % block == 0) {
            return recurs(means(values, block), season / block);
        }
        double[] steps = new double[values.length - 1];
        Arrays.setAll(steps, at -> values[at + 1] - values[at]);
        double[] sizes = Arrays.stream(steps).map(Math::abs).sorted().toArray();
        // Spikes are pulled in, or a few of them would hide what recurs.
        double most = 3 * typicalStep(sizes, season);
        double together = 0;
        double alone = 0;
        for (int at = 0; at < steps.length; at++) {
            double step = Math.clamp(steps[at], -most, most);
            alone += step * step;
            together += at >= season ? step * Math.clamp(steps[at - season], -most, most) : 0;
        }
        return alone > 0 && together / alone > SEASONAL_CORRELATION;
    }

    /** The median of sorted sizes. Counts such as GPUs mostly stay the same, so for those that change each season it is that of the changes. */
    private static double typicalStep(double[] sizes, int season) {
        double median = sizes[sizes.length / 2];
        double[] changes = Arrays.stream(sizes).filter(size -> size > 0).toArray();
        return median == 0 && changes.length >= sizes.length / season ? changes[changes.length / 2] : median;
    }

    /** Places where the step from the value before is more than eight median absolute deviations from the median step. */
    private static List<Integer> changes(double[] values) {
        double[] steps = new double[values.length - 1];
        Arrays.setAll(steps, at -> values[at + 1] - values[at]);
        double[] sorted = steps.clone();
        Arrays.sort(sorted);
        double median = sorted[sorted.length / 2];
        double[] distances = Arrays.stream(steps)
                .map(step -> Math.abs(step - median))
                .sorted()
                .toArray();
        double deviation = distances[distances.length / 2];
        List<Integer> changes = new ArrayList<>();
        for (int at = 0; at < steps.length; at++) {
            if (deviation > 0 && Math.abs(steps[at] - median) > SUDDEN * deviation) {
                changes.add(at + 1);
            }
        }
        return changes;
    }
}
