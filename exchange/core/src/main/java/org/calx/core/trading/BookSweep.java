package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.core.book.ProRata;

/**
 * The way of the order at hand along the other side of the book, the best price first: past its own account's orders as their owner wants it,
 * with those that share, and with what orders of other books imply.
 */
final class BookSweep {
    private final OrderTable table;
    private final Orders orders;
    private final Fills fills;
    private final SelfMatches selfMatches;
    private final ImpliedPrices implied;
    private final ImpliedTrades impliedTrades;
    private final Allocations allocations;

    BookSweep(
            TradingTables tables,
            Fills fills,
            SelfMatches selfMatches,
            ImpliedPrices implied,
            ImpliedTrades impliedTrades,
            Allocations allocations) {
        this.fills = fills;
        this.selfMatches = selfMatches;
        this.implied = implied;
        this.impliedTrades = impliedTrades;
        this.allocations = allocations;
        table = tables.orders();
        orders = table.orders();
    }

    /**
     * Trades it with the orders of its own book.
     *
     * @param isShared whether those at a price share
     */
    void trade(long limitTicks, int mostFills, boolean isShared) {
        if (isShared) {
            share(limitTicks, mostFills);
        } else if (selfMatches.areAvoidedBy(fills.slot)) {
            tradeWithOthers(limitTicks, mostFills);
        } else {
            fills.make(limitTicks, fills.remainingLots, mostFills);
        }
        fills.endLinked();
    }

    /** Fill by fill, so that each order of the same account is dealt with when it is the next. */
    private void tradeWithOthers(long limitTicks, int mostSteps) {
        int opposite = BookSide.opposite(orders.side(fills.slot));
        OrderBook book = table.book(orders.instrumentId(fills.slot));
        for (int step = 0; step < mostSteps && fills.remainingLots > 0; step++) {
            long bestTicks = book.bestTicks(opposite);
            if (ImpliedPrices.isBetter(opposite, limitTicks, bestTicks)) {
                return;
            }
            int next = book.firstAt(opposite, bestTicks);
            if (selfMatches.areOfOneAccount(fills.slot, next)) {
                fills.remainingLots = selfMatches.prevent(fills.slot, fills.remainingLots, next);
                fills.count++;
            } else {
                fills.make(limitTicks, fills.remainingLots, 1);
            }
        }
    }

    /** Trades it with orders that share. Those behind one of its own account that it avoids have no part until that one is dealt with. */
    private void share(long limitTicks, int mostFills) {
        int slot = fills.slot;
        int opposite = BookSide.opposite(orders.side(slot));
        int avoided = selfMatches.areAvoidedBy(slot) ? orders.accountId(slot) : ProRata.NOBODY;
        OrderBook book = table.book(orders.instrumentId(slot));
        int last = fills.count + mostFills;
        while (fills.remainingLots > 0 && fills.count < last) {
            long bestTicks = book.bestTicks(opposite);
            if (ImpliedPrices.isBetter(opposite, limitTicks, bestTicks)) {
                break;
            }
            int next = book.firstAt(opposite, bestTicks);
            if (orders.accountId(next) == avoided) {
                fills.remainingLots = selfMatches.prevent(slot, fills.remainingLots, next);
                fills.count++;
            } else {
                allocations.trade(fills, limitTicks, last - fills.count, avoided);
            }
        }
    }

    /**
     * Price by price: orders of the own book before those that others imply at the same price.
     *
     * @param isShared whether those of the own book share
     */
    void tradeWithImplied(long limitTicks, int mostFills, boolean isShared) {
        int opposite = BookSide.opposite(orders.side(fills.slot));
        int instrumentId = orders.instrumentId(fills.slot);
        while (fills.remainingLots > 0 && fills.count < mostFills) {
            long impliedTicks = implied.find(instrumentId, opposite);
            long ownTicks = table.book(instrumentId).bestTicks(opposite);
            boolean isImplied = ImpliedPrices.isBetter(opposite, impliedTicks, ownTicks);
            if (ImpliedPrices.isBetter(opposite, limitTicks, isImplied ? impliedTicks : ownTicks)) {
                return;
            }
            if (isImplied) {
                fills.remainingLots =
                        impliedTrades.trade(implied.foundSpread(), fills.slot, fills.remainingLots, impliedTicks);
                fills.count += 2;
            } else {
                boolean isBeyond = ImpliedPrices.isBetter(opposite, impliedTicks, limitTicks);
                trade(isBeyond ? impliedTicks : limitTicks, mostFills - fills.count, isShared);
            }
        }
    }
}
