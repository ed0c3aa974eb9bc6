package org.calx.maker.rows;

import static org.calx.api.client.QuoteColumns.UNCHANGED;

import org.calx.api.client.QuoteColumns;

/** How much is to be sent; the memory is used again. */
public final class Tally {
    /** Options in which a side changes. */
    public int rows;

    /** Bids and offers that change. */
    public int sides;

    /** Of them those that are taken away. */
    public int cancels;

    /** Bids and offers of a row that change, 0 to 2. */
    public static int sides(QuoteColumns sent, int row) {
        return (sent.get(row, QuoteColumns.BID_LOTS) == UNCHANGED ? 0 : 1)
                + (sent.get(row, QuoteColumns.ASK_LOTS) == UNCHANGED ? 0 : 1);
    }

    /** Begins again. */
    public void clear() {
        rows = 0;
        sides = 0;
        cancels = 0;
    }

    /** Counts a row. */
    public void add(QuoteColumns sent, int row) {
        int changing = sides(sent, row);
        rows += Math.min(1, changing);
        sides += changing;
        cancels += (sent.get(row, QuoteColumns.BID_LOTS) == 0 ? 1 : 0)
                + (sent.get(row, QuoteColumns.ASK_LOTS) == 0 ? 1 : 0);
    }
}
