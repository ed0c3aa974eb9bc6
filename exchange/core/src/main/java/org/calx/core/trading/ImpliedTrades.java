package org.calx.core.trading;

import org.calx.core.book.BookListener;
import org.calx.core.book.BookSide;
import org.calx.core.book.Orders;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Spreads;
import org.calx.model.Side;

/**
 * An order in a spread trades with one in each of its legs: all three or none. Those that rested trade at their own prices, and the one that came in at
 * what these leave, which is its limit or better. {@link SpreadTrades} tells and clears what they make of it.
 */
final class ImpliedTrades {
    private static final int SPREAD = 0;
    private static final int FIRST = 1;
    private static final int SECOND = 2;
    private static final int ORDERS = 3;
    private static final int NOBODY = -1;

    /** The one order that is filled is known before. */
    private static final BookListener SILENT = (slot, orderId, accountId, priceTicks, lots, leftLots) -> true;

    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;
    private final Spreads spreads;
    private final ExchangeEvents events;
    private final SpreadTrades trades;
    private final SelfMatches selfMatches;
    private final TouchedOrders touched;
    private final OrderQualifiers qualifiers;
    private final VolatilityCalls calls;
    private final PostFill postFill;

    /** Of the spread, its first and its second leg. */
    private final int[] instrumentIds = new int[ORDERS];

    private final int[] slots = new int[ORDERS];

    private final long[] leftLots = new long[ORDERS];

    private int incoming;

    ImpliedTrades(
            TradingTables tables,
            SpreadTrades trades,
            SelfMatches selfMatches,
            TouchedOrders touched,
            OrderQualifiers qualifiers,
            PostFill postFill,
            VolatilityCalls calls) {
        this.tables = tables;
        this.postFill = postFill;
        this.calls = calls;
        this.trades = trades;
        this.selfMatches = selfMatches;
        this.touched = touched;
        this.qualifiers = qualifiers;
        table = tables.orders();
        orders = table.orders();
        spreads = tables.instruments().spreads();
        events = tables.events();
    }

    /**
     * Trades an incoming order with the first of those that imply the best price through a spread, or keeps it from its own account's.
     *
     * @param priceTicks the price that they imply
     * @return lots that it has left, {@link OrderRemoval#ENDED} if it was cancelled
     */
    long trade(int spreadId, int slot, long lots, long priceTicks) {
        int instrumentId = orders.instrumentId(slot);
        boolean isSpreadBought = table.sideOf(slot) == Side.BUY == (instrumentId != spreads.firstLeg(spreadId));
        gather(spreadId, isSpreadBought ? Side.BUY : Side.SELL, instrumentId);
        slots[incoming] = slot;
        if (selfMatches.areAvoidedBy(slot)) {
            for (int i = SPREAD; i < ORDERS; i++) {
                if (i != incoming && selfMatches.areOfOneAccount(slot, slots[i])) {
                    return selfMatches.prevent(slot, lots, slots[i], restingLots());
                }
            }
        }
        fill(Math.min(lots, restingLots()), lots, priceTicks);
        return postFill.protect(slot, leftLots[incoming]);
    }

    /** Trades the first orders of a spread and its legs, which all rest and have met since a call. */
    void uncross(int spreadId, Side side) {
        gather(spreadId, side, NOBODY);
        if (!selfMatches.preventInAuction(slots[SPREAD], slots[FIRST], restingLots())
                && !selfMatches.preventInAuction(slots[SPREAD], slots[SECOND], restingLots())) {
            fill(restingLots(), 0, 0);
            postFill.protect();
        }
    }

    /** Finds the three orders; the incoming one's place is left. */
    private void gather(int spreadId, Side side, int incomingId) {
        instrumentIds[SPREAD] = spreadId;
        instrumentIds[FIRST] = spreads.firstLeg(spreadId);
        instrumentIds[SECOND] = spreads.secondLeg(spreadId);
        incoming = NOBODY;
        for (int i = SPREAD; i < ORDERS; i++) {
            int bookSide = OrderTable.bookSide(i == FIRST ? side.opposite() : side);
            if (instrumentIds[i] == incomingId) {
                incoming = i;
            } else {
                slots[i] = table.book(instrumentIds[i])
                        .firstAt(bookSide, table.book(instrumentIds[i]).bestTicks(bookSide));
            }
        }
    }

    private long restingLots() {
        long lots = Long.MAX_VALUE;
        for (int i = SPREAD; i < ORDERS; i++) {
            lots = i == incoming ? lots : Math.min(lots, orders.remainingLots(slots[i]));
        }
        return lots;
    }

    private void fill(long lots, long incomingLots, long impliedTicks) {
        for (int i = SPREAD; i < ORDERS; i++) {
            touched.add(orders.accountId(slots[i]), instrumentIds[i]);
            leftLots[i] = (i == incoming ? incomingLots : table.remainingLots(slots[i])) - lots;
            if (i != incoming) {
                int side = orders.side(slots[i]);
                table.book(instrumentIds[i])
                        .match(BookSide.opposite(side), orders.priceTicks(slots[i]), lots, 1, SILENT);
            }
        }
        long firstTicks = incoming == FIRST ? impliedTicks : orders.priceTicks(slots[FIRST]);
        long secondTicks = incoming == SECOND ? impliedTicks : orders.priceTicks(slots[SECOND]);
        boolean hasEffects = postFill.begin(incoming == NOBODY ? PostFill.Path.SPREAD_UNCROSS : PostFill.Path.IMPLIED);
        if (hasEffects) {
            noteFill(lots, firstTicks, secondTicks);
        }
        tellSpread(firstTicks - secondTicks, lots);
        trades.part(instrumentIds[SPREAD], table.sideOf(slots[SPREAD]), slots[SPREAD], lots);
        leg(FIRST, firstTicks, lots);
        leg(SECOND, secondTicks, lots);
        leaveQueues();
        if (hasEffects) {
            postFill.endOrders(instrumentIds[SPREAD]);
        }
    }

    private void tellSpread(long priceTicks, long lots) {
        events.spreadOrderFilled(
                orders.accountId(slots[SPREAD]),
                orders.orderId(slots[SPREAD]),
                instrumentIds[SPREAD],
                priceTicks,
                lots,
                leftLots[SPREAD],
                incoming == SPREAD);
    }

    private void leg(int place, long priceTicks, long lots) {
        calls.noteLegTrade(instrumentIds[place], priceTicks);
        int aggressor = place == incoming ? place : SPREAD;
        int resting = place == incoming ? SPREAD : place;
        trades.impliedLeg(
                instrumentIds[SPREAD],
                instrumentIds[place],
                priceTicks,
                lots,
                place == incoming
                        ? table.sideOf(slots[place])
                        : table.sideOf(slots[place]).opposite(),
                slots[aggressor],
                leftLots[aggressor],
                slots[resting],
                leftLots[resting],
                aggressor == incoming);
    }

    private void noteFill(long lots, long firstTicks, long secondTicks) {
        for (int i = SPREAD; i < ORDERS; i++) {
            postFill.noteOrder(slots[i], leftLots[i] + lots, lots);
        }
        postFill.notePrice(instrumentIds[FIRST], firstTicks);
        postFill.notePrice(instrumentIds[SECOND], secondTicks);
        if (tables.isOpenVenue()) {
            postFill.notePrice(instrumentIds[SPREAD], firstTicks - secondTicks);
        }
    }

    private void leaveQueues() {
        for (int i = SPREAD; i < ORDERS; i++) {
            if (i == incoming) {
                continue;
            }
            if (leftLots[i] == 0) {
                table.removeFilled(slots[i]);
            } else if (!orders.isResting(slots[i])) {
                table.restNextPortion(slots[i], leftLots[i]);
                qualifiers.tellShown(slots[i]);
            }
        }
    }
}
