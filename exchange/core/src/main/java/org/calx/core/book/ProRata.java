package org.calx.core.book;

import java.util.function.IntConsumer;

/**
 * Matches where the orders at a price share what comes in: first the top order, then all in proportion to the lots that they show, then by
 * time what fractions and small shares have left. Each gets its lots in one fill, the oldest first.
 *
 * <p>Who comes in for all that is there trades as by price and time, and so with the same number of fills.
 */
public final class ProRata {
    /** Orders that share at a time, the oldest ones at the price; those behind them come after. */
    public static final int MOST = 256;

    /** No account's orders are avoided. */
    public static final int NOBODY = -1;

    /** Says how many lots of each order at a price take part in the sharing. */
    public interface Weights {
        /** The orders of a price follow, the oldest first. */
        default void restart() {}

        /** Lots of the next one: at most those that it shows, and more than 0 for the first. */
        long next(int slot);
    }

    private final Orders orders;
    private final Weights weights;
    private final IntConsumer leaving;
    private final long minimumLots;
    private final long topLots;
    private final int[] slots = new int[MOST];
    private final long[] shares = new long[MOST];
    private final long[] weightLots = new long[MOST];
    private int count;
    private long offeredLots;

    /**
     * Shares of orders in this pool.
     *
     * @param minimumLots smallest share by proportion, at least 1
     * @param topLots most lots that the top order gets before the others, 0 for none
     * @param leaving is told the slot of an order that is about to leave its queue from behind others
     */
    public ProRata(Orders orders, long minimumLots, long topLots, IntConsumer leaving) {
        this(orders, minimumLots, topLots, leaving, orders::remainingLots);
    }

    /** The same where orders take part with fewer lots than they show. */
    public ProRata(Orders orders, long minimumLots, long topLots, IntConsumer leaving, Weights weights) {
        this.weights = weights;
        this.orders = orders;
        this.minimumLots = minimumLots;
        this.topLots = topLots;
        this.leaving = leaving;
    }

    /**
     * Matches like {@link OrderBook#match}. The listener may take out resting orders: what was to be theirs is shared again.
     *
     * @param topOrderId the top order, if it is the first at the best price
     * @param avoidedAccountId the match ends before the first order of this account, or {@link #NOBODY}
     */
    public void match(
            OrderBook book,
            int side,
            long limitTicks,
            long quantityLots,
            int maxFills,
            long topOrderId,
            int avoidedAccountId,
            BookListener listener) {
        int opposite = BookSide.opposite(side);
        long left = quantityLots;
        int fillsLeft = maxFills;
        while (left > 0 && fillsLeft > 0) {
            long priceTicks = book.bestTicks(opposite);
            boolean isWithin = side == BookSide.BID ? priceTicks <= limitTicks : priceTicks >= limitTicks;
            if (!isWithin || priceTicks == OrderBook.noPrice(opposite)) {
                return;
            }
            gather(book, book.firstAt(opposite, priceTicks), Math.min(MOST, fillsLeft), avoidedAccountId);
            if (count == 0) {
                return;
            }
            share(left, orders.orderId(slots[0]) == topOrderId);
            for (int i = 0; i < count; i++) {
                // A fill before may have ended it, or cut it.
                long lots = orders.isResting(slots[i]) ? Math.min(shares[i], orders.remainingLots(slots[i])) : 0;
                if (lots != 0) {
                    left -= lots;
                    fillsLeft--;
                    if (!fill(book, slots[i], lots, listener)) {
                        return;
                    }
                }
            }
        }
    }

    private void gather(OrderBook book, int first, int most, int avoidedAccountId) {
        count = 0;
        offeredLots = 0;
        weights.restart();
        for (int slot = first;
                slot != Orders.NONE && count < most && orders.accountId(slot) != avoidedAccountId;
                slot = book.nextInQueue(slot)) {
            slots[count] = slot;
            weightLots[count] = weights.next(slot);
            offeredLots += weightLots[count];
            shares[count++] = 0;
        }
    }

    private void share(long lots, boolean isTopFirst) {
        long left = lots;
        if (lots < offeredLots) {
            left -= isTopFirst ? take(0, Math.min(lots, topLots)) : 0;
            left -= shareByProportion(left, offeredLots - shares[0]);
        }
        for (int i = 0; i < count && left > 0; i++) {
            left -= take(i, left);
        }
    }

    /** @return lots that were given */
    private long shareByProportion(long lots, long openLots) {
        long given = 0;
        for (int i = 0; i < count && lots >= minimumLots; i++) {
            long share = lots * (weightLots[i] - shares[i]) / openLots;
            given += share >= minimumLots ? take(i, share) : 0;
        }
        return given;
    }

    /** Gives an order so many lots more, or all that it has. @return how many */
    private long take(int i, long most) {
        long lots = Math.min(most, weightLots[i] - shares[i]);
        shares[i] += lots;
        return lots;
    }

    /** Fills lots of an order wherever it stands. @return whether to go on */
    private boolean fill(OrderBook book, int slot, long lots, BookListener listener) {
        long priceTicks = orders.priceTicks(slot);
        long remainingLots = orders.remainingLots(slot) - lots;
        if (remainingLots != 0) {
            book.reduce(slot, remainingLots);
        } else {
            if (book.firstAt(orders.side(slot), priceTicks) != slot) {
                leaving.accept(slot);
            }
            book.cancel(slot);
            orders.amend(slot, priceTicks, 0);
        }
        return listener.onFill(slot, orders.orderId(slot), orders.accountId(slot), priceTicks, lots, remainingLots);
    }
}
