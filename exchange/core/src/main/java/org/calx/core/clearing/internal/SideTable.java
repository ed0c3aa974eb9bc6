package org.calx.core.clearing.internal;

import java.util.Arrays;
import org.calx.model.Side;

/** The long and the short lots of positions, by row of the positions. The buy side is the long one. Allocates only to grow. */
final class SideTable {
    private static final int OLDER = 0;
    private static final int TODAY = 1;
    private static final int PRICE = 2;
    private static final int COLUMNS = 3;
    private static final int ROW_CELLS = 2 * COLUMNS;

    private long[] cells = {};

    long lots(int row, Side side) {
        return olderLots(row, side) + todayLots(row, side);
    }

    long olderLots(int row, Side side) {
        return get(row, side, OLDER);
    }

    long todayLots(int row, Side side) {
        return get(row, side, TODAY);
    }

    /** The average price per unit at which the lots were opened; 0 without lots. */
    long priceMicros(int row, Side side) {
        return get(row, side, PRICE);
    }

    boolean isHeld(int row) {
        return (lots(row, Side.BUY) | lots(row, Side.SELL)) != 0;
    }

    private long get(int row, Side side, int column) {
        int at = row * ROW_CELLS + side.ordinal() * COLUMNS + column;
        return at < cells.length ? cells[at] : 0;
    }

    void set(int row, Side side, long olderLots, long todayLots, long priceMicros) {
        int at = row * ROW_CELLS + side.ordinal() * COLUMNS;
        if (at >= cells.length) {
            cells = Arrays.copyOf(cells, 2 * (row + 1) * ROW_CELLS);
        }
        cells[at + OLDER] = olderLots;
        cells[at + TODAY] = todayLots;
        cells[at + PRICE] = olderLots + todayLots == 0 ? 0 : priceMicros;
    }

    /** Adds lots that were opened at a price. */
    void add(int row, Side side, long olderLots, long todayLots, long priceMicros) {
        set(row, side, olderLots(row, side) + olderLots, todayLots(row, side) + todayLots, priceMicros(row, side));
        shiftPrice(row, side, olderLots + todayLots, priceMicros - priceMicros(row, side));
    }

    /** Takes lots away at the average price. @param olderLots how many of them should be older ones, as far as the side allows */
    void take(int row, Side side, long lots, long olderLots) {
        long older = olderLots(row, side);
        long today = todayLots(row, side);
        long takenOlder = Math.clamp(olderLots, Math.max(0, lots - today), Math.min(lots, older));
        set(row, side, older - takenOlder, today - (lots - takenOlder), priceMicros(row, side));
    }

    /** Moves the average price as if so many lots had cost so much more a unit. */
    void shiftPrice(int row, Side side, long lots, long moreMicros) {
        long heldLots = lots(row, side);
        if (heldLots != 0) {
            // In two parts, because no limit bounds the lots that offset each other.
            long shiftMicros = moreMicros / heldLots * lots + moreMicros % heldLots * lots / heldLots;
            set(row, side, olderLots(row, side), todayLots(row, side), priceMicros(row, side) + shiftMicros);
        }
    }
}
