package org.calx.core.clearing.internal;

import org.calx.core.position.Positions;
import org.calx.core.snapshot.RowRing;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.ErrorTrade;
import org.calx.model.Side;

/** What the latest changes of long and short lots have closed, so that a corrected trade is undone on the side that it changed. */
final class SideHistory {
    static final int NONE = -1;

    private static final int TRADE_ID = 0;
    private static final int POSITION = 1;
    private static final int LOTS = 2;
    private static final int CLOSED_OLDER = 3;
    private static final int CLOSED_TODAY = 4;
    private static final int CLOSED_PRICE = 5;
    private static final int COLUMNS = 6;

    private final Positions positions;
    private final SideTable table;
    private final RowRing changes = new RowRing(COLUMNS, 2 * ErrorTrade.REMEMBERED_TRADES);

    SideHistory(Positions positions, SideTable table) {
        this.positions = positions;
        this.table = table;
    }

    /** @param lots signed */
    void record(long tradeId, int row, long lots, long closedOlderLots, long closedTodayLots, long closedMicros) {
        int change = changes.add();
        changes.set(change, TRADE_ID, tradeId);
        changes.set(change, POSITION, key(row));
        changes.set(change, LOTS, lots);
        changes.set(change, CLOSED_OLDER, closedOlderLots);
        changes.set(change, CLOSED_TODAY, closedTodayLots);
        changes.set(change, CLOSED_PRICE, closedMicros);
    }

    private long key(int row) {
        return (long) positions.accountId(row) << Integer.SIZE | positions.instrumentId(row);
    }

    /** The change by which a trade gave the row these signed lots, or {@link #NONE}. */
    int find(long tradeId, int row, long lots) {
        int change = changes.size() - 1;
        while (change != NONE
                && !(changes.get(change, TRADE_ID) == tradeId
                        && changes.get(change, POSITION) == key(row)
                        && changes.get(change, LOTS) == lots)) {
            change--;
        }
        return change;
    }

    /**
     * Restores what a change has closed and removes what it has opened. Opened lots that were closed since end up on the other side.
     *
     * @param isOfToday whether the change was made on the present business date
     */
    void undo(int change, int row, long priceMicros, boolean isOfToday) {
        Side side = side(change);
        long openedLots = openedLots(change);
        long heldLots = Math.min(openedLots, table.lots(row, side));
        table.take(row, side, heldLots, isOfToday ? 0 : heldLots);
        if (!isClosedSince(change)) {
            table.shiftPrice(row, side, heldLots, table.priceMicros(row, side) - priceMicros);
        }
        long todayLots = isOfToday ? changes.get(change, CLOSED_TODAY) : 0;
        table.add(row, side.opposite(), closedLots(change) - todayLots, todayLots, changes.get(change, CLOSED_PRICE));
        table.add(row, side.opposite(), 0, openedLots - heldLots, priceMicros);
    }

    /** Gives the lots that a change has opened another price. */
    void reprice(int change, int row, long moreMicros) {
        if (!isClosedSince(change)) {
            table.shiftPrice(row, side(change), openedLots(change), moreMicros);
        }
    }

    /** Once a side was reduced, its average price no longer tells what one trade added to it, and is left as it is. */
    private boolean isClosedSince(int change) {
        for (int later = change + 1; later < changes.size(); later++) {
            if (changes.get(later, POSITION) == changes.get(change, POSITION)
                    && side(later) != side(change)
                    && closedLots(later) != 0) {
                return true;
            }
        }
        return false;
    }

    private Side side(int change) {
        return changes.get(change, LOTS) > 0 ? Side.BUY : Side.SELL;
    }

    private long closedLots(int change) {
        return changes.get(change, CLOSED_OLDER) + changes.get(change, CLOSED_TODAY);
    }

    private long openedLots(int change) {
        return Math.abs(changes.get(change, LOTS)) - closedLots(change);
    }

    void writeTo(SnapshotWriter writer) {
        changes.writeTo(writer);
    }

    void readFrom(SnapshotReader reader) {
        changes.readFrom(reader);
    }
}
