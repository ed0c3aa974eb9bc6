package org.calx.maker.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Volatility walks by 0.05 points an order. Informed orders take the side of the truth against the maker's belief, and their log size is
 * one higher; the others toss a coin. An independent simulation gives errors of 0.355 for equal weights, 0.283 for the true probability
 * of being informed, and 0.147 for knowing who is. The model learns from a past whose truth has since become known.
 */
class KnownTruthTest {
    private static final int ORDERS = 40_000;
    private static final long ORDER_NS = 1_000_000_000;
    private static final double INFORMED_SHARE = 0.2;

    /** The shift hardly fades, as a random walk needs. */
    private static final double HALF_LIFE_SECONDS = 1.4e6;

    private record Run(double errorPoints, List<Example> examples) {}

    private static Run run(FlowModel model, double informedShare, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SurfaceFilter filter = new SurfaceFilter(model);
        List<Example> examples = new ArrayList<>();
        double truth = 0;
        double squares = 0;
        for (int number = 0; number < ORDERS; number++) {
            truth += 0.05 * random.nextGaussian();
            double gap = truth - filter.points(0, 0);
            boolean isInformed = random.nextDouble() < informedShare;
            boolean coin = random.nextBoolean();
            FlowOrder order = new FlowOrder();
            order.timeNs = number * ORDER_NS;
            order.sign = (isInformed ? gap > 0 : coin) ? 1 : -1;
            order.set(Factor.SIZE, random.nextGaussian() + (isInformed ? 1 : 0));
            order.observedPoints = filter.points(0, 0) + order.sign;
            examples.add(new Example(order, gap));
            filter.add(order);
            squares += Math.pow(truth - filter.points(0, 0), 2);
        }
        return new Run(Math.sqrt(squares / ORDERS), examples);
    }

    private static FlowModel tuned(FlowModel weights) {
        return DoubleStream.of(65, 80, 100, 125)
                .mapToObj(deviation -> weights.withFilter(deviation, HALF_LIFE_SECONDS, 1))
                .map(model -> Map.entry(model, error(model, 105, 109)))
                .min(Comparator.comparing(Map.Entry::getValue))
                .orElseThrow()
                .getKey();
    }

    private static double error(FlowModel model, long firstSeed, long lastSeed) {
        return LongStream.rangeClosed(firstSeed, lastSeed)
                .mapToDouble(seed -> run(model, INFORMED_SHARE, seed).errorPoints())
                .average()
                .orElseThrow();
    }

    @Test
    void learntWeightsComeNearTheBestThatSizesAllow() {
        FlowModel equal = tuned(FlowModel.UNTRAINED);
        List<Example> past = LongStream.of(102, 103, 104)
                .mapToObj(seed -> run(equal, INFORMED_SHARE, seed).examples())
                .flatMap(List::stream)
                .toList();
        FlowModel trees = tuned(FlowTraining.weighted(past));
        double equalPoints = error(equal, 11, 30);
        double treePoints = error(trees, 11, 30);
        System.out.printf("equal weights %.3f, trees %.3f points%n", equalPoints, treePoints);
        assertThat(equalPoints).isCloseTo(0.355, within(0.025));
        assertThat(treePoints).isBetween(0.24, 0.29);
    }

    @Test
    void withoutInformedOrdersNoModelPassesValidation() {
        SplittableRandom random = new SplittableRandom(7);
        double[] truth = new double[8_100];
        Arrays.setAll(truth, at -> at == 0 ? 0 : truth[at - 1] + 0.05 * random.nextGaussian());
        List<Example> noise = run(FlowModel.UNTRAINED, 0, 8).examples();
        List<Example> examples = new ArrayList<>();
        for (int at = 0; at < 8_000; at++) {
            noise.get(at).order().observedPoints = noise.get(at).order().sign;
            examples.add(new Example(noise.get(at).order(), truth[at + 100] - truth[at]));
        }
        FlowTraining.Report report = FlowTraining.of(examples, 100 * ORDER_NS).report();
        assertThat(report.validated()).isFalse();
        assertThat(report.trees().testPoints())
                .isGreaterThan(0.99 * report.marks().testPoints());
    }
}
