package org.calx.maker;

import java.util.Arrays;
import org.calx.maker.rows.QuotePass;
import org.calx.maker.rows.SideRows;

/** Puts rows in the order of how far their quotes are off, the furthest first; those of the same distance are in the order of the picture. Allocates only to grow. */
final class FurthestFirst {
    /** Rows that are fewer ticks off are put in order by counting. */
    private static final int FAR = 255;

    /** How far off a quote counts that fails its duty: only one that is taken away goes before it. */
    private static final int OWED = SideRows.MOST - 1;

    private final QuotePass pass = QuotePass.fastest();

    /** Where the next row of each {@link #rank} goes. */
    private final int[] starts = new int[FAR + 3];

    private int[] distances = {};

    /** A distance in the upper half, negated, and a place in the picture in the lower. */
    private long[] keys = {};

    /** Lists the first rows that change of some months. @return how many, at most {@code most} */
    int list(QuoteRows rows, QuotedMonth[] months, int most, int[] order) {
        if (keys.length < rows.listedRows.length) {
            keys = new long[rows.listedRows.length];
            distances = new int[keys.length];
        }
        Arrays.fill(starts, 0);
        for (QuotedMonth month : months) {
            pass.measure(rows.bids, rows.asks, month.firstRow, month.endRow(), distances);
            for (int row : month.owedRows) {
                if (distances[row] >= 0 && rows.failsDuty(row)) {
                    distances[row] = Math.max(distances[row], OWED);
                }
            }
            count(month.firstRow, month.endRow());
        }
        int lastRank = 0;
        while (lastRank < FAR && starts[lastRank + 1] < most) {
            lastRank++;
            starts[lastRank + 1] += starts[lastRank];
        }
        int far = starts[1];
        int count = Math.min(most, starts[lastRank + 1]);
        for (QuotedMonth month : months) {
            place(rows.listedRows, month.firstRow, month.endRow(), FAR - lastRank);
        }
        Arrays.sort(keys, 0, far);
        for (int i = 0; i < count; i++) {
            order[i] = rows.listedRows[(int) keys[i]];
        }
        return count;
    }

    private void count(int from, int to) {
        for (int row = from; row < to; row++) {
            starts[rank(distances[row]) + 1]++;
        }
    }

    private void place(int[] listedRows, int from, int to, int leastDistance) {
        for (int listed = from; listed < to; listed++) {
            int distance = distances[listedRows[listed]];
            if (distance >= leastDistance) {
                keys[starts[rank(distance)]++] = (long) -distance << Integer.SIZE | listed;
            }
        }
    }

    /** 0 for all that are far off, {@value #FAR} for the nearest, and one more for a row that stays. */
    private static int rank(int distance) {
        return Math.max(0, FAR - distance);
    }
}
