package org.calx.lab.fills;

import org.calx.core.book.BookSide;
import org.calx.core.book.LadderOrderBook;
import org.calx.core.book.OrderBook;
import org.calx.core.book.Orders;
import org.calx.maker.Flow;
import org.calx.maker.Picture.Quote;
import org.calx.model.Side;

/** One instrument's book in a replay: the recorded orders of others and the maker's new ones, matched by price and time as the exchange does. */
final class ReplayBook {
    /** Accounts of the pool of orders. */
    static final int ACCOUNTS = 2;

    private static final int OTHERS = 0;
    private static final int MAKER = 1;

    final FillTally live = new FillTally();
    final FillTally replayed = new FillTally();

    /** Orders of the maker that are under way to it. */
    int coming;

    private final Orders orders;
    private final OrderBook book;
    private final ReplayProtection protection;
    private final RecordedOrders others;
    private final int[] ownSlots = {Orders.NONE, Orders.NONE};
    private long sequence;

    ReplayBook(Orders orders, RecordedOrders others, int instrumentId, ReplayProtection protection) {
        this.orders = orders;
        this.others = others;
        this.protection = protection;
        book = new LadderOrderBook(orders, instrumentId);
    }

    /** Does what others, or the venue, have done. */
    void apply(Flow flow) {
        switch (flow.kind()) {
            case REST -> queue(flow, match(flow.timeNs(), flow.side(), flow.priceTicks(), flow.lots(), false));
            case QUEUE -> queue(flow, flow.lots());
            case HIT -> match(flow.timeNs(), flow.side(), flow.priceTicks(), flow.lots(), false);
            case LEFT, TAKEN -> trim(others.slotOf(flow.instrumentId(), flow.id()), flow.lots());
            case PULLED -> trim(ownSlots[index(flow.side())], 0);
            case FILL -> live.add(flow.timeNs(), flow.side(), flow.priceTicks(), flow.lots());
            case SENT, REFUSED, ARRIVED, TRADED -> throw new IllegalStateException("not of a book: " + flow);
        }
    }

    /** Replaces a quote. With the same price and no more lots it keeps its place; one that would take, or comes in a freeze, is left out. */
    void quote(long timeNs, Side side, long priceTicks, long lots) {
        int slot = ownSlots[index(side)];
        if (slot != Orders.NONE && orders.priceTicks(slot) == priceTicks && lots <= orders.remainingLots(slot)) {
            trim(slot, lots);
            return;
        }
        trim(slot, 0);
        if (lots > 0 && !protection.isFrozen(timeNs) && book.matchableLots(index(side), priceTicks, lots, 1) == 0) {
            ownSlots[index(side)] = rest(MAKER, side, priceTicks, lots);
        }
    }

    /** Takes both quotes of the maker away. */
    void pullQuotes() {
        trim(ownSlots[BookSide.BID], 0);
        trim(ownSlots[BookSide.ASK], 0);
    }

    /** The maker takes what there is up to a limit. */
    void take(long timeNs, Side side, long limitTicks, long lots) {
        match(timeNs, side, limitTicks, lots, true);
    }

    /** The maker's quote as a picture has it. */
    Quote quoted(Side side, boolean isBusy) {
        int slot = ownSlots[index(side)];
        return slot == Orders.NONE
                ? new Quote(0, 0, 0, isBusy)
                : new Quote(orders.orderId(slot), orders.priceTicks(slot), orders.remainingLots(slot), isBusy);
    }

    private long match(long timeNs, Side side, long limitTicks, long lots, boolean isMakers) {
        long bestTicks = side == Side.BUY ? book.bestAskTicks() : book.bestBidTicks();
        if (side == Side.BUY ? limitTicks < bestTicks : limitTicks > bestTicks) {
            return lots;
        }
        return book.match(
                index(side),
                limitTicks,
                lots,
                Integer.MAX_VALUE,
                (slot, _, accountId, priceTicks, filledLots, leftLots) -> {
                    if (isMakers) {
                        replayed.add(timeNs, side, priceTicks, filledLots);
                    }
                    if (leftLots == 0) {
                        release(slot);
                    }
                    if (accountId == MAKER) {
                        replayed.add(timeNs, side.opposite(), priceTicks, filledLots);
                        protection.fill(timeNs, book.instrumentId(), side.opposite(), filledLots);
                    }
                    return true;
                });
    }

    private void queue(Flow flow, long lots) {
        trim(others.slotOf(flow.instrumentId(), flow.id()), 0);
        if (lots > 0) {
            others.add(rest(OTHERS, flow.side(), flow.priceTicks(), lots), flow.id());
        }
    }

    private int rest(int accountId, Side side, long priceTicks, long lots) {
        int slot = orders.allocate(++sequence, accountId, book.instrumentId(), index(side), priceTicks, lots);
        if (slot == Orders.NONE) {
            throw new IllegalArgumentException("more than " + orders.capacity() + " orders rest at once");
        }
        book.rest(slot);
        return slot;
    }

    private void trim(int slot, long mostLots) {
        if (slot == Orders.NONE) {
            return;
        }
        if (mostLots == 0) {
            book.cancel(slot);
            release(slot);
        } else if (mostLots < orders.remainingLots(slot)) {
            book.reduce(slot, mostLots);
        }
    }

    private void release(int slot) {
        if (orders.accountId(slot) == MAKER) {
            ownSlots[orders.side(slot)] = Orders.NONE;
        } else {
            others.remove(slot);
        }
        orders.release(slot);
    }

    private static int index(Side side) {
        return side == Side.BUY ? BookSide.BID : BookSide.ASK;
    }
}
