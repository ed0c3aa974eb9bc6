package org.calx.maker.flow;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.maker.flow.FlowTraining.Score;

/**
 * Orders split forward in time. The first half fits the trees, the third quarter tunes, and the last quarter only accepts or rejects the result.
 * One horizon is left out before each later part, so no label reaches into it.
 */
final class ForwardSplit {
    private static final int MIN_ORDERS = 200;
    private static final int MIN_HORIZONS = 20;
    private static final int BLOCKS = 30;

    /** A filter first runs over this many earlier orders, since a live one does not start a part without a shift either. */
    private static final int WARM_UP_ORDERS = 2_000;

    final long horizonNs;
    final Part fit;
    final Part tuning;
    final Part test;

    private final List<Example> all;

    /** @throws IllegalArgumentException if there are too few */
    ForwardSplit(List<Example> examples, long horizonNs) {
        all = examples;
        this.horizonNs = horizonNs;
        int count = examples.size();
        long horizons = count == 0 ? 0 : (timeNs(count - 1) - timeNs(0)) / horizonNs;
        fit = before(0, count / 2);
        tuning = before(count / 2, 3 * count / 4);
        test = new Part(3 * count / 4, count);
        if (count < MIN_ORDERS || horizons < MIN_HORIZONS || fit.size() == 0 || tuning.size() == 0) {
            throw new IllegalArgumentException("training needs " + MIN_ORDERS + " option trades of others, spread over "
                    + MIN_HORIZONS + " horizons, from a table or recorded with record-flow = true; found " + count
                    + " over " + horizons);
        }
    }

    private long timeNs(int at) {
        return all.get(at).order().timeNs;
    }

    /** The orders from one index whose labels were known before the order at another. */
    private Part before(int from, int to) {
        int end = to;
        while (end > from && timeNs(end - 1) > timeNs(to) - horizonNs) {
            end--;
        }
        return new Part(from, end);
    }

    /** The baseline, which has no shift. */
    Score marks() {
        return new Score(rootMean(tuning.markErrors()), rootMean(test.markErrors()), 0);
    }

    Score score(FlowModel model) {
        double[] errors = test.errors(model);
        return new Score(rootMean(tuning.errors(model)), rootMean(errors), test.gainT(test.markErrors(), errors));
    }

    static double rootMean(double[] squares) {
        return Math.sqrt(Arrays.stream(squares).average().orElseThrow());
    }

    /** Consecutive orders. */
    final class Part {
        private final int first;
        private final int from;
        private final int to;

        private Part(int from, int to) {
            first = Math.max(0, from - WARM_UP_ORDERS);
            this.from = from;
            this.to = to;
        }

        int size() {
            return to - from;
        }

        List<Example> examples() {
            return all.subList(from, to);
        }

        double[] markErrors() {
            return examples().stream()
                    .mapToDouble(example -> example.laterPoints() * example.laterPoints())
                    .toArray();
        }

        /** For {@link #errors(FlowModel, double[])}, which tuning calls often with the same trees. */
        double[] weights(FlowModel model) {
            return all.subList(first, to).stream()
                    .mapToDouble(example -> model.weight(example.order()))
                    .toArray();
        }

        double[] errors(FlowModel model) {
            return errors(model, weights(model));
        }

        /** Squared errors of the shift that each order met, before it moved the filter. */
        double[] errors(FlowModel model, double[] weights) {
            Map<Integer, SurfaceFilter> filters = new HashMap<>();
            double[] errors = new double[size()];
            for (int at = first; at < to; at++) {
                FlowOrder order = all.get(at).order();
                SurfaceFilter filter = filters.computeIfAbsent(order.productId, _ -> new SurfaceFilter(model));
                filter.advance(order.timeNs, order.markPoints);
                if (at >= from) {
                    double error = all.get(at).laterPoints() - filter.points(order.moneyness, order.tenor);
                    errors[at - from] = error * error;
                }
                filter.add(order, weights[at - first]);
            }
            return errors;
        }

        /** The t statistic of the fall in errors, from sums over blocks of time. Labels within a horizon overlap, and a filter can remember longer. */
        double gainT(double[] baseline, double[] errors) {
            long blockNs = Math.max(horizonNs, (timeNs(to - 1) - timeNs(from)) / BLOCKS + 1);
            Map<Long, Double> blocks = new TreeMap<>();
            for (int at = 0; at < errors.length; at++) {
                blocks.merge((timeNs(from + at) - timeNs(from)) / blockNs, baseline[at] - errors[at], Double::sum);
            }
            return Sample.of(blocks.values().stream()
                            .mapToDouble(Double::doubleValue)
                            .toArray())
                    .t();
        }
    }
}
