package org.calx.maker;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.calx.api.client.QuoteBatch;
import org.calx.model.MassQuote;
import org.calx.model.Quote;

/** The quotes that are to change, in memory that is used again. What is furthest off goes first, as far as one decision may go. */
public final class QuoteChanges {
    /** Rows that are fewer ticks off are put in order by counting. */
    private static final int FAR = 255;

    /** The place of rows that stay, behind all others. */
    private static final int STAYING = FAR - (int) QuotedSide.NOTHING;

    private static final int ROW_BITS = 20;
    private static final long MOST_DISTANCE = (1L << 62 - ROW_BITS) - 1;

    private final int[] starts = new int[STAYING + 2];
    private QuoteRows rows = new QuoteRows(0);
    private int[] order = {};
    private long[] keys = {};
    private int size;
    private int sides;
    private int cancels;

    /** The quotes of one option, for who tries a venue out; lots as {@link Quote} has them. */
    public static QuoteChanges of(int instrumentId, long bidTicks, long bidLots, long askTicks, long askLots) {
        QuoteChanges changes = new QuoteChanges();
        changes.reserve(1);
        changes.rows.instrumentIds[0] = instrumentId;
        changes.rows.bidTicks[0] = bidTicks;
        changes.rows.bidLots[0] = bidLots;
        changes.rows.askTicks[0] = askTicks;
        changes.rows.askLots[0] = askLots;
        changes.size = 1;
        return changes;
    }

    private void reserve(int most) {
        if (most > order.length) {
            rows = new QuoteRows(most);
            order = new int[most];
            keys = new long[most];
        }
    }

    /** Gives each option of a picture its row. @return how many there are */
    int layOut(QuotedMonth... months) {
        reserve(Arrays.stream(months).mapToInt(month -> month.values.size()).sum());
        int row = 0;
        for (QuotedMonth month : months) {
            month.firstRow = row;
            for (int i = 0; i < month.values.size(); i++) {
                rows.months[row] = month;
                rows.instrumentIds[row++] = month.instrumentId(i);
            }
        }
        return row;
    }

    QuoteRows rows() {
        return rows;
    }

    /**
     * Chooses what goes of the rows of whole months, the furthest off first, and takes it for sent.
     *
     * @param to behind the last row
     * @param mostSides bids and offers at most
     */
    void choose(int from, int to, int mostSides) {
        size = sort(from, to);
        count(from, to);
        if (sides > mostSides) {
            chooseFirst(mostSides);
            return;
        }
        for (int row = from; row < to; row += rows.months[row].values.size()) {
            rows.months[row].bids.setAll(row, rows.bidTicks, rows.bidLots);
            rows.months[row].asks.setAll(row, rows.askTicks, rows.askLots);
        }
    }

    private void count(int from, int to) {
        int allSides = 0;
        int allCancels = 0;
        for (int row = from; row < to; row++) {
            allSides += rows.sides(row);
            allCancels += rows.cancels(row);
        }
        sides = allSides;
        cancels = allCancels;
    }

    private void chooseFirst(int mostSides) {
        int wanted = size;
        size = 0;
        sides = 0;
        cancels = 0;
        for (int i = 0; i < wanted && sides < mostSides; i++) {
            int row = order[i];
            if (sides + rows.sides(row) <= mostSides) {
                sides += rows.sides(row);
                cancels += rows.cancels(row);
                order[size++] = row;
                QuotedMonth month = rows.months[row];
                month.bids.set(row - month.firstRow, rows.bidTicks[row], rows.bidLots[row]);
                month.asks.set(row - month.firstRow, rows.askTicks[row], rows.askLots[row]);
            }
        }
    }

    /** Rows of the same distance keep their order. @return how many change */
    private int sort(int from, int to) {
        long[] distances = rows.distances;
        Arrays.fill(starts, 0);
        for (int row = from; row < to; row++) {
            starts[place(distances[row]) + 1]++;
        }
        int sum = 0;
        for (int place = 0; place < starts.length; place++) {
            sum += starts[place];
            starts[place] = sum;
        }
        int far = starts[1];
        int changing = starts[STAYING];
        for (int row = from; row < to; row++) {
            order[starts[place(distances[row])]++] = row;
        }
        sortFar(far);
        return changing;
    }

    /** The first ones are as far off as the places count, or more. */
    private void sortFar(int count) {
        for (int i = 0; i < count; i++) {
            keys[i] = MOST_DISTANCE - Math.min(rows.distances[order[i]], MOST_DISTANCE) << ROW_BITS | order[i];
        }
        Arrays.sort(keys, 0, count);
        for (int i = 0; i < count; i++) {
            order[i] = (int) keys[i] & (1 << ROW_BITS) - 1;
        }
    }

    private static int place(long distance) {
        return FAR - (int) Math.min(distance, FAR);
    }

    /** Bids and offers that are entered or changed. */
    int orders() {
        return sides - cancels;
    }

    /** Bids and offers that are taken away. */
    int cancels() {
        return cancels;
    }

    /** Options whose quotes change. */
    public int size() {
        return size;
    }

    /** Adds changes to a command until it is full. @param from the first one, from 0 @return the next one after those that were added */
    public int fill(int from, QuoteBatch batch) {
        int to = Math.min(size, from + MassQuote.MAX_QUOTES - batch.size());
        QuoteRows all = rows;
        for (int next = from; next < to; next++) {
            int row = order[next];
            batch.add(all.instrumentIds[row], all.bidTicks[row], all.bidLots[row], all.askTicks[row], all.askLots[row]);
        }
        return to;
    }

    /** The changes in words, for people and recordings. */
    public List<Decision> decisions() {
        List<Decision> decisions = new ArrayList<>(2 * size);
        for (int i = 0; i < size; i++) {
            int row = order[i];
            QuotedMonth month = rows.months[row];
            Picture.Option option = month.values.option(row - month.firstRow);
            boolean hasAsk = rows.askLots[row] != Quote.UNCHANGED;
            if (hasAsk && rows.askFirst[row]) {
                decisions.add(month.asks.decision(option, rows.askTicks[row], rows.askLots[row]));
            }
            if (rows.bidLots[row] != Quote.UNCHANGED) {
                decisions.add(month.bids.decision(option, rows.bidTicks[row], rows.bidLots[row]));
            }
            if (hasAsk && !rows.askFirst[row]) {
                decisions.add(month.asks.decision(option, rows.askTicks[row], rows.askLots[row]));
            }
        }
        return decisions;
    }
}
