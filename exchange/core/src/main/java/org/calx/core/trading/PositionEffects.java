package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.clearing.TodayLots;
import org.calx.core.event.ExchangeEvents;
import org.calx.model.PositionEffect;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.TimeInForce;

/**
 * Orders that state whether they open or close. One that closes is reduce-only, so {@link PositionCuts} keeps it from opening.
 *
 * <p>An account's close-today orders together never exceed today's lots when they are entered or amended. They need no cuts of their own:
 * every other reduction takes the older lots first, and once those are gone the whole position is of today.
 */
final class PositionEffects extends RareAttribute {
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final TodayLots todayLots;
    private final ExchangeEvents events;

    PositionEffects(TradingTables tables) {
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        todayLots = tables.clearing().transfers().todayLots();
        events = tables.events();
    }

    /** Whether the effect agrees with the other terms. A close-today order must not outlive its business date. */
    static boolean fits(OrderEntry order) {
        PositionEffect effect = order.positionEffect;
        return effect == PositionEffect.NONE
                || effect.closes() == order.reduceOnly
                        && (effect != PositionEffect.CLOSE_TODAY
                                || order.timeInForce != TimeInForce.GOOD_TIL_CANCELLED);
    }

    @Override
    RejectReason check(OrderEntry order, long nowNs) {
        return order.positionEffect == PositionEffect.CLOSE_TODAY
                ? checkMore(order.accountId, order.instrumentId, order.side, order.quantityLots)
                : RejectReason.NONE;
    }

    @Override
    RejectReason checkReplacement(int slot, long newRemainingLots) {
        long moreLots = closesToday(slot) ? newRemainingLots - table.remainingLots(slot) : 0;
        return moreLots > 0
                ? checkMore(orders.accountId(slot), orders.instrumentId(slot), table.sideOf(slot), moreLots)
                : RejectReason.NONE;
    }

    private RejectReason checkMore(int accountId, int instrumentId, Side side, long lots) {
        long freeLots = todayLots.of(accountId, instrumentId);
        ReducingOrders reducing = table.reducing();
        for (int i = 0; i < reducing.count(accountId); i++) {
            int slot = orders.slotOf(reducing.orderId(accountId, i));
            if (closesToday(slot) && orders.instrumentId(slot) == instrumentId && table.sideOf(slot) == side) {
                freeLots -= table.remainingLots(slot);
            }
        }
        return lots > freeLots ? RejectReason.TODAY_LOTS_EXCEEDED : RejectReason.NONE;
    }

    private boolean closesToday(int slot) {
        return terms.get(slot, RareTerms.POSITION_EFFECT) == PositionEffect.CLOSE_TODAY.ordinal();
    }

    @Override
    void accept(int slot, OrderEntry order) {
        if (order.positionEffect != PositionEffect.NONE) {
            terms.set(slot, RareTerms.POSITION_EFFECT, order.positionEffect.ordinal());
            tell(slot);
        }
    }

    @Override
    void noteFill(int slot, long lots) {
        if (closesToday(slot)) {
            todayLots.close(orders.accountId(slot), orders.instrumentId(slot), lots);
        }
    }

    @Override
    void tell(int slot) {
        PositionEffect effect = PositionEffect.of((int) terms.get(slot, RareTerms.POSITION_EFFECT));
        if (effect != PositionEffect.NONE) {
            events.positionEffectSet(orders.accountId(slot), orders.orderId(slot), effect);
        }
    }
}
