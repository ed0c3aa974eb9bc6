package org.calx.core.book;

/**
 * Orders of one instrument in queues at prices, on two sides of which each has a best price. Walking a side:
 *
 * <pre>{@code
 * for (long price = queues.bestTicks(side); price != OrderBook.noPrice(side); price = queues.nextTicks(side, price)) {
 *     for (int slot = queues.firstAt(side, price); slot != Orders.NONE; slot = queues.nextInQueue(slot)) { ... }
 * }
 * }</pre>
 */
public interface PriceQueues {

    /** Orders on both sides of these, of null none. */
    static int count(PriceQueues queues) {
        return queues == null ? 0 : queues.orderCount(BookSide.BID) + queues.orderCount(BookSide.ASK);
    }

    /** Orders on a side. */
    int orderCount(int side);

    /** Best price of a side, or {@link OrderBook#noPrice} of it. */
    long bestTicks(int side);

    /**
     * The next price with orders that is worse than the given one, which need not be a level itself; {@link OrderBook#noPrice}
     * of the side when there is none.
     */
    long nextTicks(int side, long priceTicks);

    /** Slot of the oldest order at a price, or {@link Orders#NONE}. */
    int firstAt(int side, long priceTicks);

    /** Slot of the order behind this one in the same queue, or {@link Orders#NONE}. */
    int nextInQueue(int slot);
}
