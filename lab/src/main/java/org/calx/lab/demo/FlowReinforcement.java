package org.calx.lab.demo;

import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.maker.DecisionLog;
import org.calx.maker.flow.FlowModel;
import org.calx.maker.flow.FlowTraining;
import org.calx.maker.flow.PolicySearch;
import org.calx.maker.flow.Sample;

/**
 * Reinforcement learning of a trained model on P&L after fees and hedges, in {@link FlowTrial}s. The training's horizon counts as one
 * business date there, since both are the time in which the marks catch up.
 *
 * @param model the reinforced model if it won, and otherwise the trained one
 * @param reinforced the result either way; validated only if it still passes on the recording
 */
public record FlowReinforcement(FlowModel model, FlowModel reinforced, Report report) {
    private static final int FIRST_EPISODE_SEED = 2_000;
    private static final int FIRST_CONTEST_SEED = 100_000;
    private static final int CONTEST_SEEDS = 10;
    private static final int DAYS = 2;

    /**
     * @param seeds markets that no episode used, on which both models traded
     * @param gainUsd the reinforced model's mean daily P&L there, less the trained model's
     * @param t the statistic of that gain, paired by seed
     * @param validated whether the reinforced model beats the marks on the recording
     * @param chosen whether it is validated and its gain significant
     * @param sha256 of the reinforced model
     */
    public record Report(
            int steps, int seeds, double gainUsd, double t, boolean validated, boolean chosen, String sha256) {}

    /** Runs {@code 2 * steps + 20} markets, of about a second each. @param progress takes a line for each */
    public static FlowReinforcement of(FlowTraining training, int steps, Consumer<String> progress) {
        int[] done = {0};
        double scale = (double) FlowTrial.DAY_NS / training.horizonNs();
        return of(training, steps, (model, seed) -> {
            progress.accept("simulated market " + ++done[0] + " of " + 2 * (steps + CONTEST_SEEDS));
            return FlowTrial.run(
                            seed,
                            DAYS,
                            FlowTrial.armed(FlowTrial.plain(), model.slowed(scale)),
                            DecisionLog.NONE,
                            Spoofing.ABSENT)
                    .mean();
        });
    }

    static FlowReinforcement of(FlowTraining training, int steps, PolicySearch.Market market) {
        FlowModel start = training.model();
        FlowModel reinforced = training.validate(PolicySearch.improve(
                start, (model, episode) -> market.reward(model, FIRST_EPISODE_SEED + episode), steps, 1));
        Sample gains = Sample.of(IntStream.range(FIRST_CONTEST_SEED, FIRST_CONTEST_SEED + CONTEST_SEEDS)
                .mapToDouble(seed -> market.reward(reinforced, seed) - market.reward(start, seed))
                .toArray());
        boolean isChosen = reinforced.validated() && gains.t() > FlowTraining.MIN_T;
        return new FlowReinforcement(
                isChosen ? reinforced : start,
                reinforced,
                new Report(
                        steps,
                        CONTEST_SEEDS,
                        gains.mean(),
                        gains.t(),
                        reinforced.validated(),
                        isChosen,
                        reinforced.sha256()));
    }
}
