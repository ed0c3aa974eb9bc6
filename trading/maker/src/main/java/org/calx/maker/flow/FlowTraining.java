package org.calx.maker.flow;

import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * Trains and validates forward in time. The first half of the orders fits the trees, the third quarter tunes the filter and chooses
 * between trees and equal weights, and the last quarter is only scored. One horizon is left out before each later part, so no label
 * reaches into it.
 *
 * @param model the better of the two on the third quarter
 * @param equal the tuned filter with equal weights
 * @param trees the tuned filter with the trees' weights
 */
public record FlowTraining(FlowModel model, FlowModel equal, FlowModel trees, Report report) {
    private static final int MIN_ORDERS = 200;
    private static final int MIN_HORIZONS = 20;
    private static final double MIN_T = 2;
    private static final double TOP_QUANTILE = 0.98;
    private static final double[] HALF_LIFE_HORIZONS = {0.25, 1, 4};
    private static final double[] NOISE_DEVIATIONS = {0.5, 1, 2, 4, 8, 32};
    private static final double[] DEVIATION_SHARES = {0.125, 0.25, 0.5, 1};

    /**
     * The error of a shift as a forecast of the marks' move.
     *
     * @param tuningPoints root mean square on the third quarter
     * @param testPoints on the last quarter
     * @param t the statistic of its gain over the marks on the last quarter, from sums over blocks of one horizon
     */
    public record Score(double tuningPoints, double testPoints, double t) {}

    /** @param marks the baseline: no shift */
    public record Report(
            double horizonSeconds,
            int fitOrders,
            int tuningOrders,
            int testOrders,
            Score marks,
            Score equal,
            Score trees,
            String chosen,
            boolean validated,
            String sha256) {}

    /**
     * @param examples in order of time
     * @throws IllegalArgumentException if there are too few
     */
    public static FlowTraining of(List<Example> examples, long horizonNs) {
        int count = examples.size();
        long horizons = count == 0 ? 0 : (timeNs(examples, count - 1) - timeNs(examples, 0)) / horizonNs;
        List<Example> fit = count == 0 ? examples : before(examples, 0, count / 2, horizonNs);
        List<Example> tuning = count == 0 ? examples : before(examples, count / 2, 3 * count / 4, horizonNs);
        if (count < MIN_ORDERS || horizons < MIN_HORIZONS || fit.isEmpty() || tuning.isEmpty()) {
            throw new IllegalArgumentException(
                    "training needs " + MIN_ORDERS + " option trades of others, spread over " + MIN_HORIZONS
                            + " horizons and recorded with record-flow = true; found " + count + " over " + horizons);
        }
        List<Example> test = examples.subList(3 * count / 4, count);
        FlowModel equal = tuned(FlowModel.UNTRAINED, tuning, horizonNs);
        FlowModel trees = tuned(weighted(fit), tuning, horizonNs);
        Score ofMarks = new Score(rootMean(markErrors(tuning)), rootMean(markErrors(test)), 0);
        Score ofEqual = score(equal, tuning, test, horizonNs);
        Score ofTrees = score(trees, tuning, test, horizonNs);
        boolean isTrees = ofTrees.tuningPoints() < ofEqual.tuningPoints();
        Score chosen = isTrees ? ofTrees : ofEqual;
        boolean isValid = chosen.tuningPoints() < ofMarks.tuningPoints() && chosen.t() > MIN_T;
        FlowModel model = (isTrees ? trees : equal).withValidated(isValid);
        return new FlowTraining(
                model,
                equal,
                trees,
                new Report(
                        horizonNs / 1e9,
                        fit.size(),
                        tuning.size(),
                        test.size(),
                        ofMarks,
                        ofEqual,
                        ofTrees,
                        isTrees ? "trees" : "equal",
                        isValid,
                        model.sha256()));
    }

    /** Trees fitted to these orders, scaled so that the most informative fiftieth has weight 1. The filter is not tuned. */
    public static FlowModel weighted(List<Example> examples) {
        OrderTrees trees = TreeBoosting.fit(examples);
        double[] estimates = examples.stream()
                .mapToDouble(example -> trees.estimate(example.order()))
                .sorted()
                .toArray();
        double top = Math.max(1e-6, estimates[(int) (TOP_QUANTILE * (estimates.length - 1))]);
        return new FlowModel(0, top, 1, 1, 1, false, trees);
    }

    private static long timeNs(List<Example> examples, int at) {
        return examples.get(at).order().timeNs;
    }

    /** The orders from one index whose labels were known before the order at another. */
    private static List<Example> before(List<Example> examples, int from, int to, long horizonNs) {
        long lastNs = timeNs(examples, to) - horizonNs;
        return examples.subList(from, to).stream()
                .filter(example -> example.order().timeNs <= lastNs)
                .toList();
    }

    private static FlowModel tuned(FlowModel weights, List<Example> tuning, long horizonNs) {
        double move = Math.max(1e-3, rootMean(markErrors(tuning)));
        return Arrays.stream(DEVIATION_SHARES)
                .boxed()
                .flatMap(share -> Arrays.stream(HALF_LIFE_HORIZONS).boxed().flatMap(life -> Arrays.stream(
                                NOISE_DEVIATIONS)
                        .mapToObj(noise ->
                                weights.withFilter(share * move, life * horizonNs / 1e9, noise * share * move))))
                .map(model -> Map.entry(model, rootMean(errors(model, tuning))))
                .min(Comparator.comparing(Map.Entry::getValue))
                .orElseThrow()
                .getKey();
    }

    private static Score score(FlowModel model, List<Example> tuning, List<Example> test, long horizonNs) {
        double[] errors = errors(model, test);
        double[] baseline = markErrors(test);
        Map<Long, Double> blocks = new TreeMap<>();
        for (int at = 0; at < errors.length; at++) {
            blocks.merge(timeNs(test, at) / horizonNs, baseline[at] - errors[at], Double::sum);
        }
        double[] gains =
                blocks.values().stream().mapToDouble(Double::doubleValue).toArray();
        double mean = DoubleStream.of(gains).average().orElseThrow();
        double squares = DoubleStream.of(gains)
                .map(gain -> (gain - mean) * (gain - mean))
                .sum();
        double t = squares > 0 ? mean / Math.sqrt(squares / (gains.length - 1) / gains.length) : 0;
        return new Score(rootMean(errors(model, tuning)), rootMean(errors), t);
    }

    /** Squared errors of the shift that each order met, before it moved the filter. */
    private static double[] errors(FlowModel model, List<Example> examples) {
        Map<Integer, SurfaceFilter> filters = new HashMap<>();
        double[] errors = new double[examples.size()];
        for (int at = 0; at < errors.length; at++) {
            FlowOrder order = examples.get(at).order();
            SurfaceFilter filter = filters.computeIfAbsent(order.productId, _ -> new SurfaceFilter(model));
            filter.advance(order.timeNs, order.markPoints);
            double error = examples.get(at).laterPoints() - filter.points(order.moneyness, order.tenor);
            errors[at] = error * error;
            filter.add(order);
        }
        return errors;
    }

    private static double[] markErrors(List<Example> examples) {
        return examples.stream()
                .mapToDouble(example -> example.laterPoints() * example.laterPoints())
                .toArray();
    }

    private static double rootMean(double[] squares) {
        return Math.sqrt(DoubleStream.of(squares).average().orElseThrow());
    }
}
