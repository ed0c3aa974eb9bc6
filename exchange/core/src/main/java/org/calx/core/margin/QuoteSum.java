package org.calx.core.margin;

import java.util.Arrays;
import org.calx.margin.QuoteCap;
import org.calx.margin.ScanningRisk;

/** What the working orders of one quote group count for in a row of {@link MarginTable}, and what of it is beyond the group's cap. */
final class QuoteSum {
    /** The row in which no price moves and options count at their value; those of scanning risk come before it. */
    private static final int VALUE = ScanningRisk.ROWS;

    final int group;

    /** The next group's in the same row of margin, or null. */
    final QuoteSum next;

    private final long[] losses = new long[VALUE + 1];
    private final long[] excess = new long[VALUE + 1];
    private final Largest worstLosses = new Largest();
    private final Largest sizes = new Largest();
    private long lots;
    private boolean isCapped;

    QuoteSum(int group, QuoteSum next) {
        this.group = group;
        this.next = next;
    }

    void clear() {
        Arrays.fill(losses, 0);
        Arrays.fill(excess, 0);
        worstLosses.clear();
        sizes.clear();
        lots = 0;
        isCapped = false;
    }

    /**
     * Adds all that is left of an order, or takes it away with negative lots.
     *
     * @param arrays risk arrays; the contract's begins at {@code offset}
     * @param value what a lot is worth if it is an option, else 0
     * @param worst the most that a lot loses in a scenario on the order's side
     */
    void add(long[] arrays, int offset, int sign, long lossAtOnce, long value, long worst, long orderLots) {
        ScanningRisk.addOrder(losses, 0, arrays, offset, sign, lossAtOnce, orderLots);
        losses[VALUE] += orderLots * Math.max(0, lossAtOnce - sign * value);
        lots += orderLots;
        long lotLoss = QuoteCap.lotLossMicros(lossAtOnce, worst, sign, value);
        if (orderLots > 0) {
            worstLosses.add(lotLoss);
            sizes.add(orderLots);
        } else {
            worstLosses.remove(lotLoss);
            sizes.remove(-orderLots);
        }
    }

    /** Finds what is beyond the cap. @param limitLots the group's limit, 0 for none */
    void cap(long limitLots) {
        long most = QuoteCap.micros(limitLots, sizes.get(), lots, worstLosses.get());
        isCapped = most != Long.MAX_VALUE;
        for (int row = 0; isCapped && row <= VALUE; row++) {
            excess[row] = Math.max(0, losses[row] - most);
        }
    }

    /** Whether there can be anything beyond the cap. */
    boolean isCapped() {
        return isCapped;
    }

    /** What is beyond it in a row of scanning risk. */
    long excessMicros(int row) {
        return excess[row];
    }

    /** The same where options count at their value, more than at once. */
    long moreThanAtOnceMicros() {
        return excess[VALUE] - excess[ScanningRisk.AT_ONCE];
    }
}
