package org.calx.maker.flow;

import static org.calx.maker.flow.FlowOrder.FACTORS;
import static org.calx.maker.flow.OrderTrees.LEAVES;
import static org.calx.maker.flow.OrderTrees.SPLITS;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Fits {@link OrderTrees} by least-squares gradient boosting on quantile bins (Friedman, 2001). */
public final class TreeBoosting {
    private static final int TREES = 40;
    private static final int BINS = 32;
    private static final double RATE = 0.1;
    private static final int MIN_LEAF_ROWS = 20;
    private static final double MIN_LEAF_SHARE = 0.015;

    /** A split must reduce the squared error by this many variances. Labels are mostly noise, and the best of many splits always fits some. */
    private static final double MIN_GAIN = 12;

    private final int[] allowed;
    private final float[][] bounds = new float[FACTORS][BINS - 1];
    private final byte[][] bins;
    private final double[] residuals;
    private final int[] nodes;
    private final int[] scratch;
    private final int[] factors = new int[TREES * SPLITS];
    private final float[] thresholds = new float[TREES * SPLITS];
    private final float[] leaves = new float[TREES * LEAVES];

    private TreeBoosting(List<Example> examples, Set<Factor> candidates) {
        allowed = candidates.stream().mapToInt(Factor::ordinal).sorted().toArray();
        residuals = examples.stream().mapToDouble(Example::label).toArray();
        nodes = new int[residuals.length];
        scratch = new int[residuals.length];
        bins = new byte[FACTORS][residuals.length];
        for (int factor : allowed) {
            float[] values = new float[residuals.length];
            for (int row = 0; row < values.length; row++) {
                values[row] = examples.get(row).order().factors[factor];
            }
            float[] sorted = values.clone();
            Arrays.sort(sorted);
            for (int bin = 0; bin < BINS - 1; bin++) {
                bounds[factor][bin] = sorted[(int) ((bin + 1L) * (sorted.length - 1) / BINS)];
                for (int row = 0; row < values.length; row++) {
                    bins[factor][row] += (byte) (values[row] > bounds[factor][bin] ? 1 : 0);
                }
            }
        }
    }

    /** @param examples at least one */
    public static OrderTrees fit(List<Example> examples, Set<Factor> candidates) {
        TreeBoosting boosting = new TreeBoosting(examples, candidates);
        double base = Arrays.stream(boosting.residuals).average().orElseThrow();
        Arrays.setAll(boosting.residuals, row -> boosting.residuals[row] - base);
        for (int tree = 0; tree < TREES; tree++) {
            boosting.grow(tree);
        }
        return new OrderTrees(base, boosting.factors, boosting.thresholds, boosting.leaves);
    }

    private void grow(int tree) {
        Arrays.fill(nodes, 0);
        double variance = Arrays.stream(residuals).map(each -> each * each).sum() / residuals.length;
        for (int node = 0; node < SPLITS; node++) {
            split(tree, node, MIN_GAIN * variance);
        }
        double[] sums = new double[LEAVES];
        int[] counts = new int[LEAVES];
        for (int row = 0; row < nodes.length; row++) {
            sums[nodes[row] - SPLITS] += residuals[row];
            counts[nodes[row] - SPLITS]++;
        }
        for (int leaf = 0; leaf < LEAVES; leaf++) {
            leaves[tree * LEAVES + leaf] = (float) (RATE * sums[leaf] / (counts[leaf] + MIN_LEAF_ROWS));
        }
        Arrays.setAll(residuals, row -> residuals[row] - leaves[tree * LEAVES + nodes[row] - SPLITS]);
    }

    private int[] rowsOf(int node) {
        int count = 0;
        for (int row = 0; row < nodes.length; row++) {
            scratch[count] = row;
            count += nodes[row] == node ? 1 : 0;
        }
        return Arrays.copyOf(scratch, count);
    }

    /** Where no split gains enough, all rows go left. */
    private void split(int tree, int node, double minGain) {
        int[] rows = rowsOf(node);
        double total = 0;
        for (int row : rows) {
            total += residuals[row];
        }
        double minRows = Math.max(MIN_LEAF_ROWS, MIN_LEAF_SHARE * nodes.length);
        double best = total * total / Math.max(1, rows.length) + minGain;
        int bestFactor = 0;
        int bestBin = BINS;
        for (int factor : allowed) {
            double[] sums = new double[BINS];
            int[] counts = new int[BINS];
            for (int row : rows) {
                sums[bins[factor][row]] += residuals[row];
                counts[bins[factor][row]]++;
            }
            double left = 0;
            int leftRows = 0;
            for (int bin = 0; bin < BINS - 1; bin++) {
                left += sums[bin];
                leftRows += counts[bin];
                double gain = left * left / leftRows + (total - left) * (total - left) / (rows.length - leftRows);
                if (leftRows >= minRows && rows.length - leftRows >= minRows && gain > best) {
                    best = gain;
                    bestFactor = factor;
                    bestBin = bin;
                }
            }
        }
        factors[tree * SPLITS + node] = bestFactor;
        thresholds[tree * SPLITS + node] = bestBin == BINS ? Float.MAX_VALUE : bounds[bestFactor][bestBin];
        for (int row : rows) {
            nodes[row] = 2 * node + (bins[bestFactor][row] > bestBin ? 2 : 1);
        }
    }
}
