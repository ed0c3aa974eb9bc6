package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.model.OrderType;
import org.calx.model.Pricing;
import org.calx.model.Side;
import org.calx.model.TimeInForce;

/**
 * Orders that end a position one way or the other: at their limit in the book, or at the market once a trade has reached their stop price.
 * One order stands for both, so that never both fill and only one is reserved. It may only reduce the position: so it is not refused
 * when its stop needs more margin than its limit did.
 */
final class Exits extends RareAttribute {
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final ExitStops stops;
    private final StopPrices stopPrices;
    private final TouchedOrders touched;
    private final Clearing clearing;
    private final ExchangeEvents events;

    Exits(TradingTables tables, StopPrices stopPrices, TouchedOrders touched) {
        this.stopPrices = stopPrices;
        this.touched = touched;
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        stops = table.exitStops();
        clearing = tables.clearing();
        events = tables.events();
    }

    /** Whether the order may have its stop: a limit that rests and reduces, with the stop on the worse side. */
    static boolean fits(OrderEntry order) {
        return order.stopTicks == OrderEntry.NO_TRIGGER
                || order.reduceOnly
                        && order.type == OrderType.LIMIT
                        && order.timeInForce.mayRest()
                        && order.pricing == Pricing.AS_GIVEN
                        && order.triggerTicks == OrderEntry.NO_TRIGGER
                        && (order.linkedOrderId | order.displayLots | order.quoteGroup) == 0
                        && OrderChecks.isPrice(order.stopTicks)
                        && order.side.sign() * Long.compare(order.stopTicks, order.priceTicks) > 0;
    }

    @Override
    void accept(int slot, OrderEntry order) {
        if (order.stopTicks != OrderEntry.NO_TRIGGER) {
            terms.set(slot, RareTerms.STOP, order.stopTicks ^ OrderEntry.NO_TRIGGER);
            stops.add(slot);
            tell(slot);
        }
    }

    @Override
    void tell(int slot) {
        if (terms.get(slot, RareTerms.STOP) != 0) {
            events.stopAttached(
                    orders.accountId(slot), orders.orderId(slot), orders.instrumentId(slot), stops.ticks(slot));
        }
    }

    /** The next order of an instrument that trades at such prices stop, or {@link Orders#NONE}. */
    int reached(int instrumentId, long lowestTicks, long highestTicks) {
        return stops.reached(instrumentId, lowestTicks, highestTicks);
    }

    /** Takes an order from its book to the market. */
    void stop(int slot, OrderRemoval removal, Matching matching) {
        int accountId = orders.accountId(slot);
        int instrumentId = orders.instrumentId(slot);
        Side side = table.sideOf(slot);
        long lots = orders.remainingLots(slot);
        long limitTicks = stopPrices.protectedTicks(instrumentId, side, stops.ticks(slot));
        touched.add(accountId, instrumentId);
        clearing.release(accountId, instrumentId, side, orders.priceTicks(slot), lots);
        clearing.reserve(accountId, instrumentId, side, limitTicks, lots);
        table.takeOut(slot);
        stops.remove(slot);
        terms.set(slot, RareTerms.STOP, 0);
        orders.amend(slot, limitTicks, lots);
        events.orderTriggered(accountId, orders.orderId(slot));
        removal.tell(slot, lots, false);
        matching.match(slot, OrderType.MARKET, TimeInForce.IMMEDIATE_OR_CANCEL);
    }
}
