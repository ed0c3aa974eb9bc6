package org.calx.core.book;

/**
 * The order book in production: a ladder of pages of neighbouring prices on each side.
 *
 * <p>Best prices are fields. Cancelling, reducing and filling look nothing up; resting finds its level by the page of its
 * price. No operation allocates memory but the growth of page arrays by doubling. The pages of all books over one pool
 * are shared, 1 kB each, and given back to the others when their last order leaves. The structures it was chosen over
 * are in {@code docs/design/core.md}.
 */
public final class LadderOrderBook implements OrderBook {

    private final Orders orders;
    private final int instrumentId;
    private final Queues queues;
    private final LadderSide bids;
    private final LadderSide asks;
    private final LadderSide[] sides;

    /** An empty book of this instrument whose orders live in the pool given. */
    public LadderOrderBook(Orders orders, int instrumentId) {
        this.orders = orders;
        this.instrumentId = instrumentId;
        queues = orders.queues();
        bids = new LadderSide(orders);
        asks = new LadderSide(orders);
        sides = new LadderSide[] {bids, asks};
    }

    @Override
    public int instrumentId() {
        return instrumentId;
    }

    @Override
    public long match(int side, long limitPriceTicks, long quantityLots, int maxFills, BookListener listener) {
        int other = BookSide.opposite(side);
        long limitKey = limitPriceTicks ^ flip(other);
        // Most orders meet nobody, and the loop of fills is too large to be compiled into its callers.
        return side(other).bestKey() > limitKey
                ? quantityLots
                : fill(other, limitKey, quantityLots, maxFills, listener);
    }

    /** Fills the orders of a side from the best on, down to a key. @return lots left */
    private long fill(int side, long limitKey, long quantityLots, int maxFills, BookListener listener) {
        LadderSide ladder = side(side);
        long left = quantityLots;
        for (int fills = 0; left > 0 && fills < maxFills && ladder.reaches(limitKey); fills++) {
            long priceTicks = ladder.bestKey() ^ flip(side);
            int slot = queues.first(ladder.bestLevel());
            long remaining = orders.remainingLots(slot);
            long filled = Math.min(left, remaining);
            if (filled == remaining) {
                remove(slot);
            } else {
                queues.reduce(ladder.bestLevel(), filled);
            }
            orders.setRemainingLots(slot, remaining - filled);
            left -= filled;
            if (!listener.onFill(
                    slot, orders.orderId(slot), orders.accountId(slot), priceTicks, filled, remaining - filled)) {
                break;
            }
        }
        return left;
    }

    @Override
    public long matchableLots(int side, long limitPriceTicks, long quantityLots, int maxFills) {
        int other = BookSide.opposite(side);
        return side(other).matchable(limitPriceTicks ^ flip(other), quantityLots, maxFills);
    }

    @Override
    public void rest(int slot) {
        rest(slot, orders.priceTicks(slot), orders.remainingLots(slot));
    }

    /** {@link #rest(int)} of an order that gets this price and these remaining lots first, as by {@link Orders#amend}. */
    public void rest(int slot, long priceTicks, long remainingLots) {
        if (orders.isResting(slot) || remainingLots <= 0) {
            throw new IllegalStateException("order in slot " + slot + " already rests or has no lots remaining");
        }
        int side = orders.side(slot);
        orders.setPriceTicks(slot, priceTicks);
        orders.setRemainingLots(slot, remainingLots);
        int level = side(side).enter(priceTicks ^ flip(side));
        orders.setLevel(slot, level);
        queues.append(level, slot, remainingLots);
    }

    @Override
    public void cancel(int slot) {
        checkResting(slot);
        remove(slot);
    }

    /** The queue needs nothing of the side, so the processor unlinks the order while it still fetches that. */
    private void remove(int slot) {
        int side = orders.side(slot);
        int level = orders.level(slot);
        orders.setLevel(slot, Orders.NONE);
        long bitmap = queues.remove(level, slot, orders.remainingLots(slot));
        if (side(side).leave(level, bitmap)) {
            side(side).close(level, bitmap, orders.priceTicks(slot) ^ flip(side));
        }
    }

    @Override
    public void reduce(int slot, long newRemainingLots) {
        checkResting(slot);
        if (newRemainingLots < 1 || newRemainingLots > orders.remainingLots(slot)) {
            throw new IllegalArgumentException("new quantity " + newRemainingLots + " is not in 1.."
                    + orders.remainingLots(slot) + " of slot " + slot);
        }
        queues.reduce(orders.level(slot), orders.remainingLots(slot) - newRemainingLots);
        orders.setRemainingLots(slot, newRemainingLots);
    }

    private void checkResting(int slot) {
        if (!orders.isResting(slot)) {
            throw new IllegalStateException("order in slot " + slot + " does not rest");
        }
    }

    @Override
    public boolean isEmpty() {
        return orderCount(BookSide.BID) == 0 && orderCount(BookSide.ASK) == 0;
    }

    @Override
    public int orderCount(int side) {
        return side(side).orderCount();
    }

    @Override
    public int levelCount(int side) {
        return side(side).levelCount();
    }

    @Override
    public long bestTicks(int side) {
        return side(side).bestKey() ^ flip(side);
    }

    @Override
    public long bestBidTicks() {
        return bids.bestKey() ^ flip(BookSide.BID);
    }

    @Override
    public long bestAskTicks() {
        return asks.bestKey();
    }

    @Override
    public long nextTicks(int side, long priceTicks) {
        return side(side).keyAfter(priceTicks ^ flip(side)) ^ flip(side);
    }

    @Override
    public long lotsAt(int side, long priceTicks) {
        int level = side(side).levelOf(priceTicks ^ flip(side));
        return level == Orders.NONE ? 0 : queues.lots(level);
    }

    @Override
    public int ordersAt(int side, long priceTicks) {
        int count = 0;
        for (int slot = firstAt(side, priceTicks); slot != Orders.NONE; slot = queues.next(slot)) {
            count++;
        }
        return count;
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
        return sides[side];
    }

    /** What turns a price of this side into its key, and back, by exclusive or: all ones for bids, 0 for asks. */
    private static long flip(int side) {
        return side - 1;
    }
}
