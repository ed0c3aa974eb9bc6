package org.calx.maker.flow;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Reinforcement learning of a {@link FlowModel} by an evolution strategy (Salimans and others, 2017). The trees stay as they are. The policy
 * is where the weights start, how fast they rise, and the filter's deviation and half-life. Each step tries a random change and its
 * opposite in the same market, so that the market's luck cancels, and moves towards the one with the higher reward.
 */
public final class PolicySearch {
    private static final int DIMENSIONS = 4;
    private static final double EXPLORATION = 0.5;
    private static final double STEP = 0.5;

    /** A long search in a noisy market drifts, and must stay a valid model. */
    private static final double MAX_LOG_FACTOR = 4;

    /** Runs one episode. */
    @FunctionalInterface
    public interface Market {
        /** @param episode the same number must give the same market */
        double reward(FlowModel model, int episode);
    }

    private PolicySearch() {}

    /** Runs two episodes for each step. The result is not validated. */
    public static FlowModel improve(FlowModel start, Market market, int steps, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        double[] policy = new double[DIMENSIONS];
        double squares = 0;
        for (int step = 0; step < steps; step++) {
            double[] change = new double[DIMENSIONS];
            Arrays.setAll(change, _ -> random.nextBoolean() ? EXPLORATION : -EXPLORATION);
            double gain = market.reward(model(start, policy, change, 1), step)
                    - market.reward(model(start, policy, change, -1), step);
            squares += gain * gain;
            double share = gain == 0 ? 0 : STEP * gain / Math.sqrt(squares / (step + 1));
            Arrays.setAll(policy, at -> policy[at] + share * change[at]);
        }
        return model(start, policy, policy, 0);
    }

    private static FlowModel model(FlowModel start, double[] policy, double[] change, int sign) {
        double[] at = new double[DIMENSIONS];
        Arrays.setAll(at, each -> policy[each] + sign * change[each]);
        FlowModel weights = new FlowModel(
                start.zeroPoints() + at[0] * start.rangePoints() / 4,
                start.rangePoints() * factor(at[1]),
                1,
                1,
                1,
                false,
                start.trees());
        return weights.withFilter(
                start.deviationPoints() * factor(at[2]), start.halfLifeSeconds() * factor(at[3]), start.noisePoints());
    }

    private static double factor(double log) {
        return StrictMath.exp(Math.clamp(log, -MAX_LOG_FACTOR, MAX_LOG_FACTOR));
    }
}
