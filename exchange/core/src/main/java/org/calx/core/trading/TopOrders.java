package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;

/**
 * The top order of each side of a book: the last that came to rest at a better price than all others, as long as it has kept its place. One that
 * is cancelled or filled has no successor but the next that betters the market.
 */
final class TopOrders {
    private static final long NONE = 0;
    private static final int END = 0;

    private final OrderTable table;
    private final Orders orders;

    /** Order ids, the bid and the ask of each instrument side by side. */
    private final long[] tops;

    TopOrders(OrderTable table, int maxInstruments) {
        this.table = table;
        orders = table.orders();
        tops = new long[2 * (maxInstruments + 1)];
    }

    /** Its id, or that of one which is gone. */
    long of(int instrumentId, int bookSide) {
        return tops[2 * instrumentId + bookSide];
    }

    /** Notes an order that has just come to rest. */
    void rested(int slot) {
        int side = orders.side(slot);
        int at = 2 * orders.instrumentId(slot) + side;
        OrderBook book = table.book(orders.instrumentId(slot));
        boolean isAlone = book.firstAt(side, orders.priceTicks(slot)) == slot && book.nextInQueue(slot) == Orders.NONE;
        if (isAlone && book.bestTicks(side) == orders.priceTicks(slot)) {
            tops[at] = orders.orderId(slot);
        } else if (tops[at] == orders.orderId(slot)) {
            tops[at] = NONE;
        }
    }

    /** From now on no order of the instrument is one until the next that betters the market. */
    void forget(int instrumentId) {
        tops[2 * instrumentId + BookSide.BID] = NONE;
        tops[2 * instrumentId + BookSide.ASK] = NONE;
    }

    void writeTo(SnapshotWriter writer) {
        for (int at = 1; at < tops.length; at++) {
            if (tops[at] != NONE) {
                writer.writeInt(at);
                writer.writeLong(tops[at]);
            }
        }
        writer.writeInt(END);
    }

    void readFrom(SnapshotReader reader) {
        for (int at = reader.readInt(); at != END; at = reader.readInt()) {
            tops[at] = reader.readLong();
        }
    }
}
