package org.calx.maker.rows;

import static org.calx.api.client.QuoteColumns.BLOCK;
import static org.calx.api.client.QuoteColumns.UNCHANGED;

import java.util.Arrays;
import org.calx.api.client.QuoteColumns;
import org.calx.model.Side;
import org.calx.pricing.tick.TickColumns;

/** One side of a chain's quotes, in the blocks of {@link QuoteColumns}: what stands, what may stand, and the rules by which a row follows its value. */
public final class SideRows {
    /** Of lots and ticks. */
    public static final int MOST = 1 << 30;

    /** Where the columns of a row are in {@link #cells}, after its {@link #place}. The first two are as the last picture had them, or as was sent since. */
    public static final int TICKS = 0;

    public static final int LOTS = BLOCK;

    /** Of a new quote; {@link QuoteColumns#UNCHANGED} where nothing may be sent. */
    public static final int MOST_LOTS = 2 * BLOCK;

    /** Of a quote that may stay. */
    public static final int LEAST_LOTS = 3 * BLOCK;

    /** Distance from the value for a vega of 1, in the bits of a float. */
    public static final int PER_VEGA = 4 * BLOCK;

    private static final int COLUMNS = 5;

    public final Side side;
    public final int[] cells;

    /** Has what is to be sent: the price that is wanted, below 1 for no quote, and the lots. */
    public final QuoteColumns sent;

    public final int sentTicks;
    public final int sentLots;

    /** With room for so many rows. */
    public SideRows(Side side, QuoteColumns sent, int rows) {
        this.side = side;
        this.sent = sent;
        sentTicks = side == Side.BUY ? QuoteColumns.BID_TICKS : QuoteColumns.ASK_TICKS;
        sentLots = side == Side.BUY ? QuoteColumns.BID_LOTS : QuoteColumns.ASK_LOTS;
        cells = new int[COLUMNS * BLOCK * Math.ceilDiv(rows, BLOCK)];
    }

    /** Where a row stands in its block's first column. */
    public static int place(int row) {
        return COLUMNS * (row & -BLOCK) + (row & BLOCK - 1);
    }

    /** Sets what stands in a row, of which nothing is to be sent. @param lots 0 for no quote */
    public void stand(int row, long ticks, long lots) {
        cells[place(row) + TICKS] = Math.clamp(ticks, 0, MOST);
        cells[place(row) + LOTS] = Math.clamp(lots, 0, MOST);
        sent.set(row, sentLots, UNCHANGED);
    }

    /** Sets what is wanted in it. A quote may stay with half of its lots, and no fewer than are owed. @param perVega 0.01 for a point of volatility */
    public void want(int row, long lots, long owedLots, double perVega) {
        int most = Math.clamp(lots, 0, MOST);
        cells[place(row) + MOST_LOTS] = most;
        cells[place(row) + LEAST_LOTS] = Math.clamp(owedLots, (most + 1) / 2, most);
        cells[place(row) + PER_VEGA] = Float.floatToRawIntBits((float) perVega);
    }

    /** Lets nothing be sent in it, in place of {@link #want}. */
    public void hold(int row) {
        cells[place(row) + MOST_LOTS] = UNCHANGED;
    }

    /** Takes what was last to be sent of a row for standing. */
    void settle(int row) {
        if (newLots(row) != UNCHANGED) {
            cells[place(row) + TICKS] = newTicks(row);
            cells[place(row) + LOTS] = newLots(row);
        }
    }

    /** The price that is wanted, rounded away from the value. @param widening factor of the distance but for its constant */
    public int price(int row, TickColumns values, Width width, float widening) {
        float forVega = Float.intBitsToFloat(cells[place(row) + PER_VEGA]) * values.get(row, TickColumns.VEGA);
        float delta = Math.abs(values.get(row, TickColumns.DELTA));
        float forDelta = Math.fma(delta, widening * width.perDelta, width.constant);
        float distance = widening * (forVega > width.least ? forVega : width.least) + forDelta;
        float value = values.get(row, TickColumns.PRICE);
        return side == Side.BUY ? (int) (value - distance) : (int) Math.nextDown(value + distance) + 1;
    }

    /** Has a price sent, unless what stands is good enough: up to the slack further from the value than it should be, but never nearer. */
    public void quote(int row, int priceTicks, int slackTicks) {
        int at = place(row);
        int lots = cells[at + LOTS];
        int wanted = priceTicks < 1 ? 0 : cells[at + MOST_LOTS];
        int tooFar = (priceTicks - cells[at + TICKS]) * side.sign();
        boolean isGood = wanted == 0
                ? lots == 0
                : tooFar >= 0 && tooFar <= slackTicks && lots >= cells[at + LEAST_LOTS] && lots <= wanted;
        sent.set(row, sentTicks, priceTicks);
        sent.set(row, sentLots, isGood || cells[at + MOST_LOTS] == UNCHANGED ? UNCHANGED : wanted);
    }

    /** Sends nothing of some rows. @param from the first of a block */
    public void leave(int from, int to) {
        for (int row = from; row < to; row += BLOCK) {
            int at = QuoteColumns.place(row) + sentLots;
            Arrays.fill(sent.cells(), at, at + Math.min(BLOCK, to - row), UNCHANGED);
        }
    }

    /** Of the quote that stands. */
    public int ticks(int row) {
        return cells[place(row) + TICKS];
    }

    /** Of the quote that stands, 0 for none. */
    public int lots(int row) {
        return cells[place(row) + LOTS];
    }

    /** The price that is wanted; below 1 for no quote. */
    public int newTicks(int row) {
        return sent.get(row, sentTicks);
    }

    /** What is to be sent, as {@link QuoteColumns} has it. */
    public int newLots(int row) {
        return sent.get(row, sentLots);
    }

    /** How many ticks a quote is off: -1 if it stays, 1 for a new one, {@link #MOST} for one that is taken away. */
    public int distance(int row) {
        if (newLots(row) <= 0) {
            return newLots(row) == UNCHANGED ? -1 : MOST;
        }
        return lots(row) == 0 ? 1 : Math.min(MOST, Math.abs(newTicks(row) - ticks(row)));
    }

    /** Whether a quote stands whose price is to rise. */
    public boolean rises(int row) {
        return lots(row) != 0 && newTicks(row) > ticks(row);
    }
}
