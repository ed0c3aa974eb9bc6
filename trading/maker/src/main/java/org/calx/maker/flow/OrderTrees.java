package org.calx.maker.flow;

import java.util.EnumSet;
import java.util.Set;

/**
 * Boosted trees of depth 3 in flat arrays. They estimate how far volatility will move an order's way, in points.
 *
 * @param factors for each tree its seven splits in breadth-first order, as ordinals of {@link Factor}
 * @param thresholds of the same splits; a factor above it goes right
 * @param leaves eight for each tree
 */
public record OrderTrees(double base, int[] factors, float[] thresholds, float[] leaves) {
    /** Estimates 1 for every order. */
    public static final OrderTrees EQUAL = new OrderTrees(1, new int[0], new float[0], new float[0]);

    static final int DEPTH = 3;
    static final int LEAVES = 1 << DEPTH;
    static final int SPLITS = LEAVES - 1;

    private static final int MAX_TREES = 100;

    /** @throws IllegalArgumentException if the arrays do not fit together */
    public OrderTrees {
        int trees = leaves.length / LEAVES;
        boolean isValid = trees <= MAX_TREES
                && leaves.length == trees * LEAVES
                && factors.length == trees * SPLITS
                && thresholds.length == factors.length
                && Double.isFinite(base);
        for (int factor : factors) {
            isValid &= factor >= 0 && factor < FlowOrder.FACTORS;
        }
        for (float leaf : leaves) {
            isValid &= Float.isFinite(leaf);
        }
        if (!isValid) {
            throw new IllegalArgumentException("the trees are malformed, or more than " + MAX_TREES);
        }
    }

    /** The factors that some tree splits on. */
    public Set<Factor> used() {
        Set<Factor> used = EnumSet.noneOf(Factor.class);
        for (int split = 0; split < factors.length; split++) {
            if (thresholds[split] != Float.MAX_VALUE) {
                used.add(Factor.values()[factors[split]]);
            }
        }
        return used;
    }

    public double estimate(FlowOrder order) {
        double sum = base;
        for (int tree = 0; tree < leaves.length / LEAVES; tree++) {
            int node = 0;
            for (int depth = 0; depth < DEPTH; depth++) {
                int split = tree * SPLITS + node;
                node = 2 * node + (order.factors[factors[split]] > thresholds[split] ? 2 : 1);
            }
            sum += leaves[tree * LEAVES + node - SPLITS];
        }
        return sum;
    }
}
