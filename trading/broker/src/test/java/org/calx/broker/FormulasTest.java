package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.broker.Desk.DOLLAR;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.broker.evidence.Decision;
import org.calx.broker.evidence.Shortfall;
import org.calx.broker.money.Amounts;
import org.calx.broker.money.Segregation;
import org.calx.broker.money.Statement;
import org.calx.broker.routing.AlmgrenChriss;
import org.calx.broker.routing.ContKukanov;
import org.calx.broker.sim.Samples;
import org.calx.model.Side;
import org.junit.jupiter.api.Test;

/** Worked examples. The schedule's figures are those of the Python package almgren-chriss 1.1.0. */
class FormulasTest {
    @Test
    void sweepOrdersLevelsByNetCost() {
        for (String strategy : List.of("sweep", "best-net")) {
            Desk desk = new Desk(Samples.venue("a", 1, 1_500_000, 0), Samples.venue("b", 1, 10 * DOLLAR, 0));
            String id = desk.quote("a", 249, 250, 30)
                    .offer("a", 251, 50)
                    .quote("b", 249, 250, 40)
                    .run(10)
                    .buy(strategy, 60, 0);
            assertThat(desk.run(10).costMicros()).isEqualTo(109_809 * DOLLAR);
            assertThat(desk.detail(id).decisions().getFirst().alternatives())
                    .contains(
                            new Decision.Alternative("b", 40, 40 * 1_835 * DOLLAR),
                            new Decision.Alternative("sweep", 60, 109_809 * DOLLAR));
        }
    }

    /** E + λV for the example's model. */
    static double costAndRisk(double[] slices) {
        double left = 1_000;
        double sum = 0.01 * left * left / 2 + 2.5 * left;
        for (double slice : slices) {
            left -= slice;
            sum += 0.045 * slice * slice + 0.0002 * 100 * left * left;
        }
        return sum;
    }

    private static double[] slices(AlmgrenChriss model) {
        return IntStream.range(0, 5)
                .mapToDouble(step -> 1_000 * (model.shareLeft(step, 5) - model.shareLeft(step + 1, 5)))
                .toArray();
    }

    @Test
    void almgrenChriss() {
        AlmgrenChriss model = new AlmgrenChriss(10, 0.05, 0.01, 0.0002);
        assertThat(model.kappa()).isCloseTo(0.654900, within(1e-6));
        assertThat(costAndRisk(slices(model))).isCloseTo(29_213.45, within(0.01));
        assertThat(costAndRisk(slices(new AlmgrenChriss(10, 0.05, 0.01, 0)))).isCloseTo(40_500, within(0.01));
        assertThat(slices(new AlmgrenChriss(1e9, 1e-18, 0, 1e9))[0]).isEqualTo(1_000);
        assertThatThrownBy(() -> new AlmgrenChriss(10, 0.005, 0.01, 0.0002))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static double expectedCost(List<ContKukanov.Queue> queues, long... resting) {
        double cost = 6.5 * (100 - LongStream.of(resting).sum());
        for (int i = 0; i < resting.length; i++) {
            ContKukanov.Queue queue = queues.get(i);
            double mean = queue.meanOutflowLots();
            double filled = mean * (Math.exp(-queue.lots() / mean) - Math.exp(-(queue.lots() + resting[i]) / mean));
            cost += 20 * (resting[i] - filled) - (5 + queue.rebate()) * filled;
        }
        return cost;
    }

    @Test
    void contKukanovAgreesWithTheExampleAndWithBruteForce() {
        List<ContKukanov.Queue> one = List.of(new ContKukanov.Queue(50, 200, 0.2));
        assertThat(ContKukanov.restingLots(100, one, 5, 1.5, 20)).containsExactly(75);
        assertThat(expectedCost(one, 75)).isCloseTo(435.06, within(0.01));
        List<ContKukanov.Queue> two = List.of(one.getFirst(), new ContKukanov.Queue(10, 120, 1));
        double best = Double.MAX_VALUE;
        for (int first = 0; first <= 100; first++) {
            for (int second = 0; first + second <= 100; second++) {
                best = Math.min(best, expectedCost(two, first, second));
            }
        }
        assertThat(expectedCost(two, ContKukanov.restingLots(100, two, 5, 1.5, 20)))
                .isEqualTo(best);
    }

    @Test
    void implementationShortfall() {
        Shortfall shortfall = Shortfall.of(
                Samples.H100,
                Side.BUY,
                1_000,
                new Shortfall.Traded(800, 800 * 730 * 2_530_000L, 1_200 * DOLLAR),
                new Shortfall.Benchmarks(2_500_000, 2_510_000, 2_560_000));
        assertThat(shortfall)
                .isEqualTo(new Shortfall(
                        5_840 * DOLLAR, 11_680 * DOLLAR, 8_760 * DOLLAR, 1_200 * DOLLAR, 1_825_000 * DOLLAR));
        assertThat(shortfall.totalBps().doubleValue()).isCloseTo(150.6, within(0.05));
    }

    @Test
    void aDeficitDoesNotReduceWhatOthersAreOwed() {
        List<Statement.Balance> clients = List.of(
                new Statement.Balance("USD", 0, 0, 10_000, 8_000),
                new Statement.Balance("USD", 0, 0, 4_000, 5_000),
                new Statement.Balance("USD", 0, 0, -1_500, 0));
        assertThat(Segregation.of("day", "USD", 12_500, clients))
                .isEqualTo(new Segregation("day", "USD", 12_500, 14_000, 1_500, 1_000, -2_500));
    }

    @Test
    void splitsByLargestRemainder() {
        assertThat(Amounts.split(10, new long[] {1, 1, 1})).containsExactly(4, 3, 3);
        assertThat(Amounts.split(7, new long[] {10, 0, 55, 35})).containsExactly(1, 0, 4, 2);
        assertThat(Amounts.split(Long.MAX_VALUE, new long[] {999_999_999, 999_999_999}))
                .containsExactly(1L << 62, (1L << 62) - 1);
    }
}
