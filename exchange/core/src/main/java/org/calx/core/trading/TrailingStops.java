package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.Orders;

/**
 * Stops whose trigger price follows the market: of each key and side in the order of the best price that they have followed, the
 * furthest behind first, then the oldest. Not part of a snapshot: the orders say it.
 */
final class TrailingStops {
    private final Orders orders;
    private final RareTerms terms;

    /** By key and side. The distance is the best price that an order has followed, of a buy with its sign turned. */
    private final OrderQueues queues = new OrderQueues();

    TrailingStops(Orders orders, RareTerms terms) {
        this.orders = orders;
        this.terms = terms;
    }

    void add(int key, int slot, long triggerTicks) {
        if (terms.get(slot, RareTerms.TRAIL_TICKS) != 0) {
            queues.add(2 * key + orders.side(slot), followedTicks(slot, triggerTicks), orders.orderId(slot));
        }
    }

    void remove(int key, int slot, long triggerTicks) {
        if (terms.get(slot, RareTerms.TRAIL_TICKS) != 0) {
            queues.remove(2 * key + orders.side(slot), followedTicks(slot, triggerTicks), orders.orderId(slot));
        }
    }

    private long followedTicks(int slot, long triggerTicks) {
        long trailTicks = terms.get(slot, RareTerms.TRAIL_TICKS);
        return orders.side(slot) == BookSide.ASK ? triggerTicks + trailTicks : trailTicks - triggerTicks;
    }

    /** Whether any order of the key follows the market. */
    boolean areAny(int key) {
        return queues.areAny(2 * key + BookSide.BID) || queues.areAny(2 * key + BookSide.ASK);
    }

    /**
     * The next order of the key that the price has left behind, sells first.
     *
     * @param lowTicks the price, rounded up to ticks
     * @param highTicks the price, rounded down
     * @return its slot, or {@link Orders#NONE}
     */
    int behind(int key, long lowTicks, long highTicks) {
        long sell = queues.firstWithin(2 * key + BookSide.ASK, highTicks - 1);
        long next = sell != 0 ? sell : queues.firstWithin(2 * key + BookSide.BID, -lowTicks - 1);
        return next == 0 ? Orders.NONE : orders.slotOf(next);
    }
}
