package org.calx.core.trading;

import org.calx.core.book.BookListener;
import org.calx.core.book.Orders;
import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Markets;
import org.calx.core.reference.Spreads;
import org.calx.model.MarketPhase;

/**
 * The order at hand, which stands in its slot outside the book, and what each of its fills does: it is told and cleared, the resting order
 * leaves its queue or shows its next lots, and what the fill ends is cancelled, all before the next one.
 */
final class Fills implements BookListener {
    private static final long NO_PRICE = Long.MIN_VALUE;

    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;

    private final TouchedOrders touched;

    private final OrderQualifiers qualifiers;
    private final PostFill postFill;
    private final Clearing clearing;
    private final ExchangeEvents events;
    private final Markets markets;
    private final Spreads spreads;
    private final SpreadTrades spreadTrades;
    private final TradeNumbers numbers;
    private final VolatilityCalls calls;

    private int instrumentId;
    private int bookSide;
    private boolean isClosing;
    private long auctionTicks = NO_PRICE;

    /** The order at hand. */
    int slot;

    /** What it has left, {@link OrderRemoval#ENDED} once it was cancelled. */
    long remainingLots;

    /** Whether its lots are reserved; where they are not its fills become positions alone. */
    boolean isReserved;

    /** Fills that it has made, and own orders that it has met. */
    int count;

    Fills(
            TradingTables tables,
            TouchedOrders touched,
            OrderQualifiers qualifiers,
            PostFill postFill,
            SpreadTrades spreadTrades,
            TradeNumbers numbers,
            VolatilityCalls calls) {
        this.calls = calls;
        this.tables = tables;

        this.touched = touched;

        this.qualifiers = qualifiers;
        this.postFill = postFill;
        this.spreadTrades = spreadTrades;
        this.numbers = numbers;
        table = tables.orders();
        orders = table.orders();
        clearing = tables.clearing();
        events = tables.events();
        markets = tables.markets();
        spreads = tables.instruments().spreads();
    }

    /** Turns to the order in a slot. @return the phase that its market is in */
    MarketPhase begin(int aggressorSlot) {
        slot = aggressorSlot;
        instrumentId = orders.instrumentId(slot);
        bookSide = orders.side(slot);
        remainingLots = orders.remainingLots(slot);
        isReserved = true;
        count = 0;
        touched.add(orders.accountId(slot), instrumentId);
        MarketPhase phase = markets.phase(tables.marketOf(instrumentId));
        isClosing = phase == MarketPhase.CLOSING;
        return phase;
    }

    /** Reserves what it has left, if it is not. */
    void reserveRest() {
        if (!isReserved && remainingLots > 0) {
            clearing.reserve(
                    orders.accountId(slot),
                    instrumentId,
                    OrderTable.side(bookSide),
                    orders.priceTicks(slot),
                    remainingLots);
        }
        isReserved = true;
    }

    /** Trades lots of it with those that rest, the best price first; {@link #endLinked} follows. */
    void make(long limitTicks, long lots, int most) {
        table.book(instrumentId).match(bookSide, limitTicks, lots, most, this);
    }

    /** Trades lots of it with the first that rests, at an auction's price. */
    void makeInAuction(long priceTicks, long lots) {
        auctionTicks = priceTicks;
        make(priceTicks, lots, 1);
        auctionTicks = NO_PRICE;
        endLinked();
    }

    /** Both orders of {@link #makeInAuction} rest again or are done. */
    void endInAuction() {
        postFill.protect();
    }

    /** It has made its last fill in its book. */
    void endLinked() {
        postFill.endDeferred();
    }

    @Override
    public boolean onFill(
            int restingSlot,
            long restingOrderId,
            int restingAccountId,
            long restingTicks,
            long quantityLots,
            long shownRemainingLots) {
        boolean isAuction = auctionTicks != NO_PRICE;
        long priceTicks = isAuction ? auctionTicks : restingTicks;
        long restingRemainingLots = shownRemainingLots;
        boolean hasEffects = postFill.begin(isAuction ? PostFill.Path.AUCTION : PostFill.Path.DIRECT);
        if (hasEffects) {
            restingRemainingLots += table.hiddenLots(restingSlot);
            postFill.noteOrder(slot, remainingLots, quantityLots);
            postFill.noteOrder(restingSlot, restingRemainingLots + quantityLots, quantityLots);
            postFill.notePrice(instrumentId, priceTicks);
        }
        remainingLots -= quantityLots;
        count++;
        if (spreads.isSpread(instrumentId)) {
            spreadTrades.trade(
                    instrumentId,
                    priceTicks,
                    quantityLots,
                    OrderTable.side(bookSide),
                    slot,
                    remainingLots,
                    restingSlot,
                    restingRemainingLots);
        } else {
            trade(priceTicks, quantityLots, restingOrderId, restingAccountId, restingTicks, restingRemainingLots);
        }
        touched.add(restingAccountId, instrumentId);
        leaveQueue(restingSlot, shownRemainingLots, restingRemainingLots);
        if (hasEffects) {
            postFill.endOrders(instrumentId);
            // An auction's aggressor rests again first: see endInAuction.
            remainingLots = isAuction ? remainingLots : postFill.protect(slot, remainingLots);
        }
        return remainingLots != OrderRemoval.ENDED;
    }

    private void trade(
            long priceTicks,
            long lots,
            long restingOrderId,
            int restingAccountId,
            long restingTicks,
            long restingRemainingLots) {
        long fee = clearing.fees().takerMicros(orders.accountId(slot), instrumentId, lots);
        long restingFee = clearing.fees().makerMicros(restingAccountId, instrumentId, lots);
        events.trade(
                numbers.next(),
                instrumentId,
                priceTicks,
                lots,
                OrderTable.side(bookSide),
                orders.orderId(slot),
                orders.accountId(slot),
                remainingLots,
                fee,
                restingOrderId,
                restingAccountId,
                restingRemainingLots,
                restingFee);
        clearing.fill(
                instrumentId,
                priceTicks,
                lots,
                OrderTable.side(bookSide),
                orders.accountId(slot),
                isReserved ? orders.priceTicks(slot) : Clearing.NOT_RESERVED,
                fee,
                restingAccountId,
                restingTicks,
                restingFee);
        calls.noteTrade(instrumentId, priceTicks, auctionTicks != NO_PRICE);
        if (isClosing) {
            clearing.corrections().countInWindow(instrumentId, priceTicks, lots);
        }
    }

    /** A resting order is done when it has no lots left, and goes to the back when it shows none. */
    private void leaveQueue(int restingSlot, long shownLots, long leftLots) {
        if (leftLots == 0) {
            table.removeFilled(restingSlot);
        } else if (shownLots == 0) {
            table.restNextPortion(restingSlot, leftLots);
            qualifiers.tellShown(restingSlot);
        }
    }
}
