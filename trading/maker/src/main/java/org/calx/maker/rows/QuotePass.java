package org.calx.maker.rows;

import org.calx.api.client.QuoteColumns;
import org.calx.pricing.tick.TickColumns;
import org.calx.pricing.vanilla.Kernels;

/**
 * Goes over the rows of a month, which begin a block and are followed by held ones up to a multiple of {@value #LANES}. This one does so row by row; the
 * one in vectors comes to the same.
 */
public class QuotePass {
    /** Of the widest vector. */
    public static final int LANES = 64;

    /** In vectors where the JVM has their module. */
    public static QuotePass fastest() {
        try {
            return Kernels.hasVectors()
                    ? Class.forName("org.calx.maker.simd.VectorQuotePass")
                            .asSubclass(QuotePass.class)
                            .getConstructor()
                            .newInstance()
                    : new QuotePass();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the pass in vectors cannot run", e);
        }
    }

    /** Takes what was last to be sent for standing, and sets what is to be sent at new values. @param values in ticks */
    public void quote(SideRows side, TickColumns values, Width width, int from, int to) {
        for (int row = from; row < to; row++) {
            side.settle(row);
            side.quote(row, side.price(row, values, width, 1), width.slackTicks);
        }
    }

    /** Notes by row the greater {@link SideRows#distance} of the two sides. */
    public void measure(SideRows bids, SideRows asks, int from, int to, int[] distances) {
        for (int row = from; row < to; row++) {
            distances[row] = Math.max(bids.distance(row), asks.distance(row));
        }
    }

    /** Adds what is to be sent. */
    public void count(QuoteColumns sent, int from, int to, Tally tally) {
        for (int row = from; row < to; row++) {
            tally.add(sent, row);
        }
    }
}
