package org.calx.maker.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Volatility walks by 0.05 points an order. Informed orders take the side of the truth against the maker's belief, and their log size is
 * one higher; the others toss a coin. An independent simulation gives errors of 0.355 for equal weights, 0.283 for the true probability
 * of being informed, and 0.147 for knowing who is. The model learns from a past whose truth became known 20 orders later.
 */
class KnownTruthTest {
    private static final int ORDERS = 40_000;
    private static final long ORDER_NS = 1_000_000_000;
    private static final double INFORMED_SHARE = 0.2;

    private static final int HORIZON_ORDERS = 20;

    /** Its shift hardly fades, as a random walk needs. */
    private static final FlowModel EQUAL = FlowModel.UNTRAINED.withFilter(80, 1.4e6, 1);

    private record Run(double errorPoints, List<Example> examples) {}

    private static Run run(FlowModel model, double informedShare, long seed, int count) {
        SplittableRandom random = new SplittableRandom(seed);
        SurfaceFilter filter = new SurfaceFilter(model);
        List<FlowOrder> orders = new ArrayList<>();
        double[] truths = new double[count];
        ProductFlow flow = new ProductFlow();
        double truth = 0;
        double squares = 0;
        for (int number = 0; number < count; number++) {
            truth += 0.05 * random.nextGaussian();
            double gap = truth - filter.points(0, 0);
            boolean isInformed = random.nextDouble() < informedShare;
            boolean coin = random.nextBoolean();
            FlowOrder order = new FlowOrder();
            order.timeNs = number * ORDER_NS;
            order.sign = (isInformed ? gap > 0 : coin) ? 1 : -1;
            describe(order, random.nextGaussian() + (isInformed ? 1 : 0), flow, random);
            order.observedPoints = filter.points(0, 0) + order.sign;
            truths[number] = truth;
            orders.add(order);
            filter.add(order);
            squares += Math.pow(truth - filter.points(0, 0), 2);
        }
        List<Example> examples = IntStream.range(0, count - HORIZON_ORDERS)
                .mapToObj(at -> new Example(orders.get(at), truths[at + HORIZON_ORDERS]))
                .toList();
        return new Run(Math.sqrt(squares / count), examples);
    }

    /** Sets all 13 factors. Only the size tells who is informed; the rest follow from it, from the flow, or from chance. */
    private static void describe(FlowOrder order, double logLots, ProductFlow flow, SplittableRandom random) {
        double lots = Math.exp(logLots);
        double delta = random.nextDouble(0.1, 0.9);
        order.set(Factor.SIZE, logLots);
        order.set(Factor.VEGA, logLots + random.nextDouble(-1, 1));
        order.set(Factor.EDGE, 1);
        order.set(Factor.DEPTH, lots / random.nextDouble(1, 20));
        order.set(Factor.LEVELS, 1 + (int) (lots / 10));
        order.set(Factor.DELTA, delta);
        order.set(Factor.YEARS, random.nextDouble());
        order.set(Factor.FUTURE_MOVE, random.nextInt(-1, 2));
        flow.addFutureQuotes(random.nextDouble(-1, 1));
        flow.addFutureTrade(random.nextInt(-5, 6));
        flow.addOptionOrder(order, 1, lots, random.nextBoolean() ? delta : -delta);
    }

    private static double error(FlowModel model) {
        return LongStream.rangeClosed(11, 30)
                .mapToDouble(seed -> run(model, INFORMED_SHARE, seed, ORDERS).errorPoints())
                .average()
                .orElseThrow();
    }

    /** The call is that of {@code calx maker train}, on the recording of a maker that was armed with equal weights. */
    @Test
    void trainingSelectsTheSizeAndComesNearTheBestThatSizesAllow() {
        FlowTraining training = FlowTraining.of(
                run(EQUAL, INFORMED_SHARE, 101, 3 * ORDERS).examples(), HORIZON_ORDERS * ORDER_NS, Factor.executed());
        double equalPoints = error(training.equal());
        double treePoints = error(training.model());
        System.out.printf("equal weights %.3f, trees %.3f points%n", equalPoints, treePoints);
        assertThat(training.report().factors()).contains(Factor.SIZE).doesNotContain(Factor.VOLATILITY_DEMAND);
        assertThat(training.model().validated()).isTrue();
        assertThat(equalPoints).isCloseTo(0.355, within(0.025));
        assertThat(treePoints).isBetween(0.24, 0.29);
    }

    @Test
    void withoutInformedOrdersNoModelPassesValidation() {
        SplittableRandom random = new SplittableRandom(7);
        double[] truth = new double[8_100];
        Arrays.setAll(truth, at -> at == 0 ? 0 : truth[at - 1] + 0.05 * random.nextGaussian());
        List<Example> noise = run(FlowModel.UNTRAINED, 0, 8, 8_100).examples();
        List<Example> examples = new ArrayList<>();
        for (int at = 0; at < 8_000; at++) {
            noise.get(at).order().observedPoints = noise.get(at).order().sign;
            examples.add(new Example(noise.get(at).order(), truth[at + 100] - truth[at]));
        }
        FlowTraining.Report report =
                FlowTraining.of(examples, 100 * ORDER_NS, Factor.executed()).report();
        assertThat(report.validated()).isFalse();
        assertThat(report.chosen()).isEqualTo("equal");
        assertThat(report.trees().testPoints())
                .isGreaterThan(0.99 * report.marks().testPoints());
    }
}
