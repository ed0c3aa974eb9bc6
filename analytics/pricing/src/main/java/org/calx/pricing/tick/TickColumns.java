package org.calx.pricing.tick;

import org.calx.pricing.OptionType;
import org.calx.pricing.numeric.Elementary;

/**
 * European options on futures without interest: what does not change from tick to tick, and what a {@link TickKernel} makes of it. A row for each, in
 * blocks of {@value #BLOCK}; of a block first all signs, then all strikes, and so on. Prices are in any one unit.
 */
public final class TickColumns {
    /** Rows of a block; a multiple of every vector's length. */
    public static final int BLOCK = 128;

    /** Where the columns of a row are in {@link #cells}, after its {@link #place}. This one has +1 for a call, -1 for a put. */
    public static final int SIGN = 0;

    public static final int STRIKE = BLOCK;

    /** {@code ln(forward / strike)} before the move. */
    public static final int MONEYNESS = 2 * BLOCK;

    public static final int ROOT_EXPIRY = 3 * BLOCK;

    /** Before the move. */
    public static final int VOLATILITY = 4 * BLOCK;

    /** Of the smile, by the logarithm of the strike. */
    public static final int SLOPE = 5 * BLOCK;

    public static final int PRICE = 6 * BLOCK;
    public static final int DELTA = 7 * BLOCK;
    public static final int GAMMA = 8 * BLOCK;

    /** For 1.00 of volatility. */
    public static final int VEGA = 9 * BLOCK;

    /** For a year. */
    public static final int THETA = 10 * BLOCK;

    private static final int COLUMNS = 11;

    /** The root of some 30 microseconds in years: an option with less is valued as if it had so much. */
    private static final double LEAST_ROOT_EXPIRY = 1e-6;

    private final float[] cells;

    /** With room for so many rows, and the rest of their last block. */
    public TickColumns(int rows) {
        cells = new float[COLUMNS * BLOCK * Math.ceilDiv(rows, BLOCK)];
    }

    /** Where a row stands in its block's first column. */
    public static int place(int row) {
        return COLUMNS * (row & -BLOCK) + (row & BLOCK - 1);
    }

    /** Sets an option. @param forward at which its smile was seen; positive, as is the strike */
    public void set(int row, OptionType type, double forward, double strike, double expiryYears) {
        int at = place(row);
        cells[at + SIGN] = (float) type.sign();
        cells[at + STRIKE] = (float) strike;
        cells[at + MONEYNESS] = (float) Elementary.logRatio(forward, strike);
        cells[at + ROOT_EXPIRY] = (float) Math.max(LEAST_ROOT_EXPIRY, Math.sqrt(expiryYears));
    }

    /** Sets its volatility, which falls by the slope times the forward's relative move: the smile goes with the forward. Both are finite. */
    public void setSmile(int row, double volatility, double slope) {
        cells[place(row) + VOLATILITY] = (float) volatility;
        cells[place(row) + SLOPE] = (float) slope;
    }

    /** All of them, live, for kernels. */
    public float[] cells() {
        return cells;
    }

    /** One of them. */
    public float get(int row, int column) {
        return cells[place(row) + column];
    }
}
