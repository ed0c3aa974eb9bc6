package org.calx.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.calx.maker.flow.Example;
import org.calx.maker.flow.Factor;
import org.calx.maker.flow.FlowModel;
import org.calx.maker.flow.FlowOrder;
import org.calx.maker.flow.FlowTraining;
import org.junit.jupiter.api.Test;

/** The rewards here have a known best policy. */
class FlowReinforcementTest {
    private static final long SECOND_NS = 1_000_000_000;
    private static final int STEPS = 30;

    /** Orders trade at a noisy view of the marks' next move, times this share. */
    private static FlowTraining training(double informedShare) {
        SplittableRandom random = new SplittableRandom(1);
        List<Example> examples = new ArrayList<>();
        double move = 0;
        for (int at = 0; at < 2_000; at++) {
            move = 0.95 * move + random.nextGaussian();
            FlowOrder order = new FlowOrder();
            order.timeNs = at * SECOND_NS;
            order.observedPoints = informedShare * move + random.nextGaussian();
            order.sign = order.observedPoints > 0 ? 1 : -1;
            examples.add(new Example(order, move));
        }
        return FlowTraining.of(examples, 20 * SECOND_NS, Factor.executed());
    }

    /** Highest at three times the trained deviation. The market's luck is far larger, but the same for every model. */
    private static double reward(FlowModel trained, FlowModel model, int seed) {
        double miss = Math.log(model.deviationPoints() / trained.deviationPoints() / 3);
        SplittableRandom luck = new SplittableRandom(seed);
        return 100 * luck.nextGaussian() - miss * miss * luck.nextDouble(0.5, 1.5);
    }

    @Test
    void aBetterPolicyIsFoundAndChosen() {
        FlowTraining training = training(1);
        FlowModel trained = training.model();
        FlowReinforcement result = FlowReinforcement.of(training, STEPS, (model, seed) -> reward(trained, model, seed));
        assertThat(result.reinforced().deviationPoints() / trained.deviationPoints())
                .isBetween(2.0, 4.5);
        assertThat(result.model()).isEqualTo(result.reinforced());
        assertThat(result.model().validated()).isTrue();
    }

    @Test
    void theTrainedModelStaysIfTheGainDoesNotHoldOnOtherSeeds() {
        FlowTraining training = training(1);
        FlowModel trained = training.model();
        int[] calls = {0};
        FlowReinforcement result = FlowReinforcement.of(
                training, STEPS, (model, seed) -> (++calls[0] <= 2 * STEPS ? 1 : -1) * reward(trained, model, seed));
        assertThat(result.reinforced()).isNotEqualTo(trained);
        assertThat(result.model()).isEqualTo(trained);
    }

    @Test
    void aGainInTheSimulationDoesNotValidateAModelThatFailsOnTheRecording() {
        FlowTraining training = training(0);
        FlowModel trained = training.model();
        FlowReinforcement result = FlowReinforcement.of(training, STEPS, (model, seed) -> reward(trained, model, seed));
        assertThat(result.report().t()).isGreaterThan(FlowTraining.MIN_T);
        assertThat(result.reinforced().validated()).isFalse();
        assertThat(result.model()).isEqualTo(trained);
    }
}
