package org.calx.broker.routing;

import java.util.List;

/**
 * How many lots to rest at each venue, and so how many to take at once (Cont and Kukanov, arXiv 1210.1625). Outflows
 * are exponential, and the parts never exceed the order. That makes the venues independent but for their sum, so one
 * multiplier solves the problem exactly. Costs are per lot.
 */
public final class ContKukanov {
    private static final int BISECTIONS = 60;

    /** A venue's queue at the best price, and the mean of what will leave it before the deadline. */
    public record Queue(double lots, double meanOutflowLots, double rebate) {}

    private ContKukanov() {}

    /** @param penalty the cost of a lot that is still unfilled at the deadline */
    public static long[] restingLots(long lots, List<Queue> queues, double halfSpread, double fee, double penalty) {
        double takingGain = penalty - halfSpread - fee;
        double low = Math.max(takingGain, Double.MIN_NORMAL);
        double high = low
                + penalty
                + halfSpread
                + queues.stream().mapToDouble(Queue::rebate).max().orElse(0);
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            if (queues.stream()
                            .mapToDouble(queue -> depth(queue, halfSpread + penalty, middle))
                            .sum()
                    > lots) {
                low = middle;
            } else {
                high = middle;
            }
        }
        long[] resting = new long[queues.size()];
        double total = 0;
        long placed = 0;
        for (int i = 0; i < resting.length; i++) {
            total += depth(queues.get(i), halfSpread + penalty, high);
            resting[i] = Math.min(lots, Math.round(total)) - placed;
            placed += resting[i];
        }
        return resting;
    }

    /** The size at which one more resting lot is expected to gain only {@code threshold}. */
    private static double depth(Queue queue, double fillGain, double threshold) {
        double ratio = (fillGain + queue.rebate()) / threshold;
        return ratio <= 1 ? 0 : Math.max(0, queue.meanOutflowLots() * StrictMath.log(ratio) - queue.lots());
    }
}
