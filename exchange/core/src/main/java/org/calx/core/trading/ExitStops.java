package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.Orders;

/**
 * The stop prices of orders that rest in books: of each instrument and side the nearest first, then the oldest. Not part of a snapshot:
 * the orders say it.
 */
final class ExitStops {
    private final Orders orders;
    private final RareTerms terms;

    /** By instrument and side. The distance of a buy is its stop price, and of a sell that with its sign turned. */
    private final OrderQueues queues = new OrderQueues();

    ExitStops(Orders orders, RareTerms terms) {
        this.orders = orders;
        this.terms = terms;
    }

    /** The order's stop price, {@link OrderEntry#NO_TRIGGER} for none. */
    long ticks(int slot) {
        return terms.get(slot, RareTerms.STOP) ^ OrderEntry.NO_TRIGGER;
    }

    void add(int slot) {
        queues.add(key(orders.instrumentId(slot), orders.side(slot)), distance(slot), orders.orderId(slot));
    }

    void remove(int slot) {
        queues.remove(key(orders.instrumentId(slot), orders.side(slot)), distance(slot), orders.orderId(slot));
    }

    private long distance(int slot) {
        return orders.side(slot) == BookSide.BID ? ticks(slot) : -ticks(slot);
    }

    private static int key(int instrumentId, int side) {
        return 2 * instrumentId + side;
    }

    /** The next order of an instrument that trades at such prices stop, or {@link Orders#NONE}. */
    int reached(int instrumentId, long lowestTicks, long highestTicks) {
        long buy = queues.firstWithin(key(instrumentId, BookSide.BID), highestTicks);
        long next = buy != 0 ? buy : queues.firstWithin(key(instrumentId, BookSide.ASK), -lowestTicks);
        return next == 0 ? Orders.NONE : orders.slotOf(next);
    }
}
