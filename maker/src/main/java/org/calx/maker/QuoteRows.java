package org.calx.maker;

import org.calx.model.Quote;

/** The quotes that are wanted, in columns with a row for each option of a picture, month after month; the memory is used again. */
final class QuoteRows {
    final QuotedMonth[] months;
    final int[] instrumentIds;

    /** How many ticks the quotes of a row are off, {@link QuotedSide#NOTHING} if both may stay. */
    final long[] distances;

    /** Whether the offer has to move first, so that the two never meet on the way. */
    final boolean[] askFirst;

    final long[] bidTicks;
    final long[] askTicks;

    /** As {@link Quote} has them. */
    final long[] bidLots;

    final long[] askLots;

    QuoteRows(int size) {
        months = new QuotedMonth[size];
        instrumentIds = new int[size];
        distances = new long[size];
        askFirst = new boolean[size];
        bidTicks = new long[size];
        askTicks = new long[size];
        bidLots = new long[size];
        askLots = new long[size];
    }

    /** Bids and offers of a row that change, 0 to 2. */
    int sides(int row) {
        return (bidLots[row] == Quote.UNCHANGED ? 0 : 1) + (askLots[row] == Quote.UNCHANGED ? 0 : 1);
    }

    /** Of them those that are taken away. */
    int cancels(int row) {
        return (bidLots[row] == 0 ? 1 : 0) + (askLots[row] == 0 ? 1 : 0);
    }
}
