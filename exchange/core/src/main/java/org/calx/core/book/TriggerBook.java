package org.calx.core.book;

/**
 * Orders of one instrument that wait for a price: buys for one at or above their trigger price, sells for one at or below; or all the
 * other way round. The nearest trigger comes first, then the oldest order.
 *
 * <p>What waits for a fall is queued on the side {@link BookSide#BID}, where the highest price is the best, and what waits for a rise on
 * {@link BookSide#ASK}.
 */
public final class TriggerBook implements PriceQueues {
    private final Orders orders;
    private final Queues queues;
    private final LadderSide falls;
    private final LadderSide rises;
    private final int buysWait;

    /**
     * One without orders, whose orders will live in the pool given.
     *
     * @param buysFall whether buys wait for a fall and sells for a rise
     */
    public TriggerBook(Orders orders, boolean buysFall) {
        this.orders = orders;
        queues = orders.queues();
        buysWait = buysFall ? BookSide.BID : BookSide.ASK;
        falls = new LadderSide(orders);
        rises = new LadderSide(orders);
    }

    /** Lets an order wait that stands in no queue. */
    public void add(int slot, long triggerTicks) {
        int side = sideOf(slot);
        int level = side(side).enter(triggerTicks ^ flip(side));
        orders.setLevel(slot, level);
        queues.append(level, slot, orders.remainingLots(slot));
    }

    /** Takes an order out; its slot stays allocated. */
    public void remove(int slot, long triggerTicks) {
        int side = sideOf(slot);
        int level = orders.level(slot);
        long bitmap = queues.remove(level, slot, orders.remainingLots(slot));
        orders.setLevel(slot, Orders.NONE);
        if (side(side).leave(level, bitmap)) {
            side(side).close(level, bitmap, triggerTicks ^ flip(side));
        }
    }

    private int sideOf(int slot) {
        return orders.side(slot) == BookSide.BID ? buysWait : BookSide.opposite(buysWait);
    }

    /** The next order that such prices trigger, or {@link Orders#NONE}. */
    public int reached(long lowestTicks, long highestTicks) {
        if (bestTicks(BookSide.ASK) <= highestTicks) {
            return firstAt(BookSide.ASK, bestTicks(BookSide.ASK));
        }
        return bestTicks(BookSide.BID) >= lowestTicks ? firstAt(BookSide.BID, bestTicks(BookSide.BID)) : Orders.NONE;
    }

    @Override
    public int orderCount(int side) {
        return side(side).orderCount();
    }

    @Override
    public long bestTicks(int side) {
        return side(side).bestKey() ^ flip(side);
    }

    @Override
    public long nextTicks(int side, long priceTicks) {
        return side(side).keyAfter(priceTicks ^ flip(side)) ^ flip(side);
    }

    @Override
    public int firstAt(int side, long priceTicks) {
        int level = side(side).levelOf(priceTicks ^ flip(side));
        return level == Orders.NONE ? Orders.NONE : queues.first(level);
    }

    @Override
    public int nextInQueue(int slot) {
        return queues.next(slot);
    }

    private LadderSide side(int side) {
        return side == BookSide.BID ? falls : rises;
    }

    /** What turns a price of this side into its key, and back, by exclusive or: all ones for {@link BookSide#BID}, else 0. */
    private static long flip(int side) {
        return side - 1;
    }
}
