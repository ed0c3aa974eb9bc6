package org.calx.maker.internal.hardware;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.concurrent.atomic.AtomicLong;
import org.calx.api.client.QuoteColumns;
import org.calx.api.internal.hash.Hashes;
import org.calx.maker.rows.SideRows;
import org.calx.pricing.tick.TickColumns;
import org.calx.pricing.tick.TickKernel;

/**
 * The host's side of the quote pipeline: it converts a month's rows to fixed point, and the results back. A number that does not fit is
 * never cut off. Its option is left to the caller, who quotes it in floating point.
 */
public final class QuotePipeline {
    /** No price is further from Black-76. */
    public static final double PRICE_ERROR_TICKS = 0.1;

    /** In place of a best bid or offer. */
    public static final long NO_PRICE = Long.MIN_VALUE;

    private static final int PRICE_LIMIT_TICKS = 1 << Chip.PRICE_BITS;
    private static final int DAYS_A_YEAR = 365;
    private static final int LOWER_HALF = 0xFFFF;
    private static final float PRICE_UNIT = 0x1p-8f;
    private static final float DELTA_UNIT = 0x1p-17f;
    private static final float GAMMA_UNIT = 0x1p-15f;
    private static final float THETA_UNIT = 0x1p-13f;

    private final Chip chip;
    private final ByteBuffer pass = Chip.results();
    private final AtomicLong quoted = new AtomicLong();
    private final AtomicLong outOfRange = new AtomicLong();
    private final boolean[] rowFits = new boolean[Chip.ROWS];
    private ByteBuffer results = Chip.results();
    private MessageDigest digest;
    private int tick;

    /** Whether all numbers of the month or row that is being written have fitted. */
    private boolean fits;

    QuotePipeline(Chip chip) {
        this.chip = chip;
    }

    /** One on a twin of its own. */
    public static QuotePipeline twin() {
        return new QuotePipeline(new Twin());
    }

    /** Returns a SHA-256 that takes every byte of the chip's results from now on. */
    public MessageDigest digestResults() {
        digest = Hashes.newSha256();
        return digest;
    }

    /** How often the chip has quoted an option. */
    public long quoted() {
        return quoted.get();
    }

    /** How often an option was left to the caller. */
    public long outOfRange() {
        return outOfRange.get();
    }

    /**
     * Begins a month. {@link #setWidth}, {@link #quote} and {@link #copyResults} follow.
     *
     * @param valueTicks the forward if the book is one-sided, or wider than the maximum
     * @param fittedTicks the forward with which the rows were set
     */
    public void setFuture(long bidTicks, long askTicks, long maxSpreadTicks, double valueTicks, double fittedTicks) {
        fits = true;
        tick = bestPrice(askTicks) << Chip.PRICE_BITS | bestPrice(bidTicks);
        put(Field.MAX_SPREAD, 0, maxSpreadTicks);
        put(Field.VALUE, 0, valueTicks);
        put(Field.FITTED, 0, fittedTicks);
        put(Field.INVERSE_FITTED, 0, 1 / fittedTicks);
    }

    private int bestPrice(long ticks) {
        fits &= ticks == NO_PRICE || ticks >= 1 && ticks < PRICE_LIMIT_TICKS;
        return ticks == NO_PRICE ? 0 : (int) ticks;
    }

    /**
     * Sets the parts of the quotes' distance that the month has in common.
     *
     * @param hedgeCost half spreads of the future for a delta of 1
     */
    public void setWidth(
            double minTicks, double hedgeCost, double bidAdverseTicks, double askAdverseTicks, int slackTicks) {
        put(Field.MIN_DISTANCE, 0, minTicks);
        put(Field.HEDGE_COST, 0, hedgeCost);
        put(Field.BID_ADVERSE, 0, bidAdverseTicks);
        put(Field.ASK_ADVERSE, 0, askAdverseTicks);
        put(Field.SLACK, 0, slackTicks);
    }

    /**
     * Counts what was last sent as resting, and has the chip quote the rows from {@code from} to before {@code to}.
     *
     * @return whether all of them are in range
     */
    public boolean quote(TickColumns values, SideRows bids, SideRows asks, int from, int to) {
        if (results.capacity() < (to - from) * Chip.RESULT_BYTES) {
            results = ByteBuffer.allocate((to - from) * Chip.RESULT_BYTES).order(pass.order());
        }
        results.clear();
        boolean monthFits = fits;
        int inRange = 0;
        for (int first = from; monthFits && first < to; first += Chip.ROWS) {
            int count = Math.min(Chip.ROWS, to - first);
            for (int row = first; row < first + count; row++) {
                fits = true;
                putOption(values, row);
                putSide(bids, row, Field.BID_PER_VEGA, Field.RESTING_BID, Field.BID_SIZE);
                putSide(asks, row, Field.ASK_PER_VEGA, Field.RESTING_ASK, Field.ASK_SIZE);
                rowFits[row - first] = fits;
            }
            inRange += runPass(first, count);
        }
        results.flip();
        quoted.addAndGet(inRange);
        outOfRange.addAndGet(to - from - inRange);
        return inRange == to - from;
    }

    private int runPass(int first, int count) {
        chip.quote(tick, first % Chip.ROWS, count, pass);
        if (digest != null) {
            digest.update(pass.array(), 0, pass.limit());
        }
        int inRange = 0;
        for (int i = 0; i < count; i++) {
            if (!rowFits[i]) {
                pass.putInt(i * Chip.RESULT_BYTES, 0);
            }
            inRange += pass.getInt(i * Chip.RESULT_BYTES);
        }
        results.put(pass);
        return inRange;
    }

    private void putOption(TickColumns values, int row) {
        double root = values.get(row, TickColumns.ROOT_EXPIRY);
        double slope = values.get(row, TickColumns.SLOPE) * root;
        double strikeTicks = values.get(row, TickColumns.STRIKE);
        putFlagged(Field.SLOPE, row, slope < 0, Math.abs(slope));
        put(Field.DEVIATION, row, values.get(row, TickColumns.VOLATILITY) * root);
        put(Field.MIN_DEVIATION, row, TickKernel.LEAST_VOLATILITY * root);
        put(Field.LOG_STRIKE, row, StrictMath.log(PRICE_LIMIT_TICKS / strikeTicks));
        putFlagged(Field.STRIKE, row, values.get(row, TickColumns.SIGN) > 0, strikeTicks);
        put(Field.ROOT_YEARS, row, root);
        put(Field.DECAY, row, 1 / (2 * DAYS_A_YEAR * root * root));
    }

    private void putSide(SideRows side, int row, Field perVega, Field resting, Field size) {
        if (side.newLots(row) != QuoteColumns.UNCHANGED) {
            side.stand(row, side.newTicks(row), side.newLots(row));
        }
        int at = SideRows.place(row);
        // A negative distance, from a heavy inventory, is raised to the minimum just as 0 is.
        put(perVega, row, Math.max(0, Float.intBitsToFloat(side.cells[at + SideRows.PER_VEGA])));
        putHalves(resting, row, side.lots(row), side.lots(row) == 0 ? 0 : side.ticks(row));
        if (side.cells[at + SideRows.MOST_LOTS] == QuoteColumns.UNCHANGED) {
            put(size, row, Chip.UNCHANGED);
        } else {
            putHalves(size, row, side.cells[at + SideRows.LEAST_LOTS], side.cells[at + SideRows.MOST_LOTS]);
        }
    }

    private void put(Field field, int row, double value) {
        long word = field.encode(value);
        fits &= word >= 0 && word <= field.max;
        chip.write(field, row % Chip.ROWS, word);
    }

    private void putFlagged(Field field, int row, boolean flag, double value) {
        long word = field.encode(value);
        fits &= word >= 0 && word < field.topBit();
        chip.write(field, row % Chip.ROWS, flag ? word | field.topBit() : word);
    }

    private void putHalves(Field field, int row, long upper, long lower) {
        fits &= upper < Chip.UNCHANGED && lower < Chip.UNCHANGED;
        chip.write(field, row % Chip.ROWS, upper << Short.SIZE | lower);
    }

    /** Sets the values, Greeks and quotes of the rows that were in range, and leaves the others. */
    public void copyResults(TickColumns values, SideRows bids, SideRows asks, int from, double forwardTicks) {
        float[] cells = values.cells();
        for (int i = 0; i < results.limit() / Chip.RESULT_BYTES; i++) {
            if (results.position(i * Chip.RESULT_BYTES).getInt() != 0) {
                int at = TickColumns.place(from + i);
                cells[at + TickColumns.PRICE] = results.getInt() * PRICE_UNIT;
                cells[at + TickColumns.DELTA] = results.getInt() * DELTA_UNIT * cells[at + TickColumns.SIGN];
                cells[at + TickColumns.GAMMA] = results.getInt() * GAMMA_UNIT / (float) forwardTicks;
                cells[at + TickColumns.VEGA] = results.getInt() * PRICE_UNIT;
                cells[at + TickColumns.THETA] = Integer.toUnsignedLong(results.getInt()) * THETA_UNIT * -DAYS_A_YEAR;
                copyQuote(bids, from + i, results.getInt());
                copyQuote(asks, from + i, results.getInt());
            }
        }
    }

    private static void copyQuote(SideRows side, int row, int word) {
        int lots = word >>> Short.SIZE;
        side.sent.set(row, side.sentTicks, word & LOWER_HALF);
        side.sent.set(row, side.sentLots, lots == Chip.UNCHANGED ? QuoteColumns.UNCHANGED : lots);
    }
}
