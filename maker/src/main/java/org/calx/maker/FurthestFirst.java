package org.calx.maker;

import java.util.Arrays;

/** Puts rows in the order of how far their quotes are off, the furthest first; those of the same distance are in the order of the picture. Allocates only to grow. */
final class FurthestFirst {
    /** Rows that are fewer ticks off are put in order by counting. */
    private static final int FAR = 255;

    private final int[] starts = new int[FAR + 2];

    /** A distance in the upper half, negated, and a place in the picture in the lower. */
    private long[] keys = {};

    private long[] sorted = {};
    private int size;

    /** Adds the rows of a month that change. */
    void add(QuoteRows rows, QuotedMonth month) {
        if (keys.length < rows.listedRows.length) {
            keys = new long[rows.listedRows.length];
            sorted = new long[keys.length];
        }
        for (int listed = month.firstRow; listed < month.endRow(); listed++) {
            int row = rows.listedRows[listed];
            int distance = Math.max(rows.bids.distance(row), rows.asks.distance(row));
            if (distance >= 0) {
                keys[size] = (long) -distance << Integer.SIZE | listed;
                starts[place(keys[size++]) + 1]++;
            }
        }
    }

    /** Lists what was added, and begins again. @return how many rows they are */
    int take(QuoteRows rows, int[] order) {
        int count = size;
        for (int place = 0; place <= FAR; place++) {
            starts[place + 1] += starts[place];
        }
        int far = starts[1];
        for (int i = 0; i < count; i++) {
            sorted[starts[place(keys[i])]++] = keys[i];
        }
        Arrays.sort(sorted, 0, far);
        for (int i = 0; i < count; i++) {
            order[i] = rows.listedRows[(int) sorted[i]];
        }
        Arrays.fill(starts, 0);
        size = 0;
        return count;
    }

    private static int place(long key) {
        return Math.max(0, FAR + (int) (key >> Integer.SIZE));
    }
}
