package org.calx.core.trading;

import org.calx.core.book.BookSide;
import org.calx.core.book.Orders;
import org.calx.core.book.TriggerBook;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.AuctionOnly;
import org.calx.model.CancelReason;
import org.calx.model.MarketPhase;
import org.calx.model.OrderType;
import org.calx.model.Pricing;

/**
 * Orders that trade in one auction alone. They wait outside the book, reserved, until its call begins; then they come into the book in the
 * order of their entry, and what the auction has left of them is cancelled before anybody else trades.
 *
 * <p>A call that begins while its market is closed is the opening one, a call that interrupts trading the closing one. Where orders still
 * have to come or go is not kept: phases and books say it.
 */
public final class AuctionOrders extends RareAttribute {
    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final CallOrders inBooks;
    private final Instruments instruments;
    private final Markets markets;
    private final OrderTriggers waiting;
    private final VolatilityCalls calls;
    private final DailyLimits limits;
    private final ExchangeEvents events;
    private final boolean[] isClosing = new boolean[Markets.CAPACITY + 1];

    /** False if a look has found nothing to do since phases have last changed, or calls of single instruments. */
    private boolean mayBeDue = true;

    AuctionOrders(TradingTables tables, OrderTriggers waiting, VolatilityCalls calls, DailyLimits limits) {
        this.limits = limits;
        this.calls = calls;
        calls.whenChanged(() -> mayBeDue = true);
        this.tables = tables;
        this.waiting = waiting;
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        inBooks = table.callOrders();
        instruments = tables.instruments();
        markets = tables.markets();
        events = tables.events();
    }

    /** Whether the order's other terms allow it to take part in an auction alone. */
    static boolean fits(OrderEntry order) {
        boolean isPlain = order.pricing == Pricing.AS_GIVEN
                && order.triggerTicks == OrderEntry.NO_TRIGGER
                && order.stopTicks == OrderEntry.NO_TRIGGER
                && (order.linkedOrderId | order.minimumLots | order.displayLots | order.quoteGroup) == 0;
        return order.auctionOnly == AuctionOnly.NONE || isPlain && order.timeInForce.mayRest() && !order.postOnly;
    }

    @Override
    void accept(int slot, OrderEntry order) {
        if (order.auctionOnly == AuctionOnly.NONE) {
            return;
        }
        terms.set(slot, RareTerms.AUCTION_ONLY, order.auctionOnly.ordinal());
        if (isCalled(order.instrumentId, order.auctionOnly)) {
            inBooks.add(order.instrumentId, orders.orderId(slot));
        } else {
            terms.set(slot, RareTerms.TRIGGER, queueOf(order.auctionOnly) ^ OrderEntry.NO_TRIGGER);
            terms.set(slot, RareTerms.TRIGGER_KIND, TriggerBooks.AUCTION);
            table.await(slot);
            waiting.tell(slot);
        }
        tell(slot);
    }

    @Override
    void tell(int slot) {
        AuctionOnly auction = auctionOf(slot);
        if (auction != AuctionOnly.NONE) {
            events.auctionChosen(
                    orders.accountId(slot),
                    orders.orderId(slot),
                    auction,
                    table.details().type(slot));
        }
    }

    /** Those of one auction stand in one queue for each side: what a price is to the others that wait. */
    private static long queueOf(AuctionOnly auction) {
        return auction.ordinal();
    }

    private AuctionOnly auctionOf(int slot) {
        return AuctionOnly.of((int) terms.get(slot, RareTerms.AUCTION_ONLY));
    }

    /** Whether an instrument collects orders for this auction. */
    private boolean isCalled(int instrumentId, AuctionOnly auction) {
        int marketId = tables.marketOf(instrumentId);
        return auction == AuctionOnly.NEXT && calls.isCalled(instrumentId)
                || markets.phase(marketId) == MarketPhase.AUCTION
                        && (auction == AuctionOnly.NEXT || auction == called(marketId));
    }

    private AuctionOnly called(int marketId) {
        return isClosing[marketId] ? AuctionOnly.CLOSING : AuctionOnly.OPENING;
    }

    /** A market goes from one phase to another. */
    public void changePhase(int marketId, MarketPhase from, MarketPhase to) {
        mayBeDue = true;
        if (to == MarketPhase.AUCTION && from != MarketPhase.HALTED) {
            isClosing[marketId] = from == MarketPhase.OPEN;
        }
    }

    /** A halt has ended: the auction that it had put off is held now. */
    void lookAnew() {
        mayBeDue = true;
    }

    /** Whether orders are to come into books, or to leave those that have traded. */
    boolean isDue() {
        if (mayBeDue) {
            mayBeDue = terms.areAny() && next() != Orders.NONE;
        }
        return mayBeDue;
    }

    private int next() {
        for (int id = 1; id <= instruments.highestId(); id++) {
            int slot = instruments.exists(id) ? next(id) : Orders.NONE;
            if (slot != Orders.NONE) {
                return slot;
            }
        }
        return Orders.NONE;
    }

    private int next(int instrumentId) {
        if (calls.isCalled(instrumentId)) {
            return nextWaiting(instrumentId);
        }
        return switch (markets.phase(tables.marketOf(instrumentId))) {
            case AUCTION -> nextWaiting(instrumentId);
            case OPEN, CLOSING -> nextLeft(instrumentId);
            case CLOSED, HALTED -> Orders.NONE;
        };
    }

    /** Of the orders for this auction and those for the next one, whichever it is, the older one. */
    private int nextWaiting(int instrumentId) {
        TriggerBook queues = table.waiting().of(TriggerBooks.AUCTION, instrumentId);
        int next = Orders.NONE;
        for (int side = BookSide.BID; queues != null && next == Orders.NONE && side <= BookSide.ASK; side++) {
            next = queues.firstAt(side, queueOf(AuctionOnly.NEXT));
            if (!calls.isCalled(instrumentId)) {
                next = older(next, queues.firstAt(side, queueOf(called(tables.marketOf(instrumentId)))));
            }
        }
        return next;
    }

    private int older(int slot, int other) {
        if (slot == Orders.NONE || other == Orders.NONE) {
            return Math.max(slot, other);
        }
        return orders.orderId(slot) < orders.orderId(other) ? slot : other;
    }

    private int nextLeft(int instrumentId) {
        return inBooks.areIn(instrumentId)
                        && !table.book(instrumentId).isCrossed()
                        && !(tables.isOpenVenue() && limits.isHalted(instrumentId))
                ? orders.slotOf(inBooks.first(instrumentId))
                : Orders.NONE;
    }

    /** Lets the next orders come and go. @return how many */
    int step(int most, Matching matching, OrderRemoval removal, OrderImage image) {
        int done = 0;
        for (int id = 1; id <= instruments.highestId() && done < most; id++) {
            int slot = instruments.exists(id) ? next(id) : Orders.NONE;
            while (slot != Orders.NONE && done < most) {
                if (table.isWaiting(slot)) {
                    join(slot, matching, image);
                } else {
                    removal.cancel(slot, CancelReason.UNFILLED_IN_AUCTION);
                }
                done++;
                slot = next(id);
            }
        }
        return done;
    }

    private void join(int slot, Matching matching, OrderImage image) {
        long orderId = orders.orderId(slot);
        table.takeOut(slot);
        terms.set(slot, RareTerms.TRIGGER, 0);
        terms.set(slot, RareTerms.TRIGGER_KIND, 0);
        inBooks.add(orders.instrumentId(slot), orderId);
        events.orderTriggered(orders.accountId(slot), orderId);
        matching.match(slot, OrderType.LIMIT, table.details().timeInForce(slot));
        if (orders.slotOf(orderId) == slot) {
            image.moved(slot);
        }
    }

    /** Writes which calls are closing ones. */
    public void writeTo(SnapshotWriter writer) {
        writer.section("auctionOrders");
        for (int id = 1; id <= Markets.CAPACITY; id++) {
            if (markets.exists(id)) {
                writer.writeInt(isClosing[id] ? 1 : 0);
            }
        }
    }

    /** Reads it. */
    public void readFrom(SnapshotReader reader) {
        reader.section("auctionOrders");
        for (int id = 1; id <= Markets.CAPACITY; id++) {
            isClosing[id] = markets.exists(id) && reader.readInt() != 0;
        }
    }
}
