package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.clearing.Clearing;
import org.calx.core.clearing.TodayLots;
import org.calx.core.clearing.internal.SideLots;
import org.calx.model.CancelReason;
import org.calx.model.PositionEffect;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** The lots that working closing orders have claimed, stops included. They are counted from the orders, and kept nowhere else. */
final class FrozenLots implements SideLots.FrozenLots {
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final Clearing clearing;
    private final TodayLots todayLots;
    private final SideLots sides;

    FrozenLots(TradingTables tables) {
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        clearing = tables.clearing();
        todayLots = clearing.transfers().todayLots();
        sides = clearing.transfers().sides();
    }

    @Override
    public long of(int accountId, int instrumentId, Side orderSide, PositionEffect effect) {
        long lots = 0;
        ReducingOrders reducing = table.reducing();
        for (int i = 0; i < reducing.count(accountId); i++) {
            int slot = orders.slotOf(reducing.orderId(accountId, i));
            if ((effect == PositionEffect.NONE ? terms.effect(slot).closes() : terms.effect(slot) == effect)
                    && orders.instrumentId(slot) == instrumentId
                    && table.sideOf(slot) == orderSide) {
                lots += table.remainingLots(slot);
            }
        }
        return lots;
    }

    /** Why closing orders may not claim so many more lots, or {@link RejectReason#NONE}. */
    RejectReason check(int accountId, int instrumentId, Side side, PositionEffect effect, long lots) {
        if (effect != PositionEffect.CLOSE && lots > freeLotsOfAge(accountId, instrumentId, side, effect)) {
            return effect == PositionEffect.CLOSE_TODAY
                    ? RejectReason.TODAY_LOTS_EXCEEDED
                    : RejectReason.OLDER_LOTS_EXCEEDED;
        }
        return sides.areApart(accountId)
                        && (lots > freeLots(accountId, instrumentId, side)
                                || isNetReduced(accountId, instrumentId, side))
                ? RejectReason.CLOSABLE_LOTS_EXCEEDED
                : RejectReason.NONE;
    }

    /**
     * Why an order without an effect may not reduce the net position, or {@link RejectReason#NONE}. It cannot take frozen lots and
     * would open the other side instead, after which the closes would reverse the position. So it and closes exclude each other.
     */
    RejectReason checkNetReduction(int accountId, int instrumentId, Side side) {
        return sides.areApart(accountId) && of(accountId, instrumentId, side, PositionEffect.NONE) != 0
                ? RejectReason.CLOSABLE_LOTS_EXCEEDED
                : RejectReason.NONE;
    }

    private boolean isNetReduced(int accountId, int instrumentId, Side orderSide) {
        ReducingOrders reducing = table.reducing();
        for (int i = 0; i < reducing.count(accountId); i++) {
            int slot = orders.slotOf(reducing.orderId(accountId, i));
            if (terms.reducesNet(slot)
                    && orders.instrumentId(slot) == instrumentId
                    && table.sideOf(slot) == orderSide) {
                return true;
            }
        }
        return false;
    }

    private long freeLots(int accountId, int instrumentId, Side side) {
        return sides.closableLots(accountId, instrumentId, side, PositionEffect.CLOSE)
                - of(accountId, instrumentId, side, PositionEffect.NONE);
    }

    private long freeLotsOfAge(int accountId, int instrumentId, Side side, PositionEffect effect) {
        long lots;
        if (sides.areApart(accountId)) {
            lots = sides.closableLots(accountId, instrumentId, side, effect);
        } else if (effect == PositionEffect.CLOSE_TODAY) {
            lots = todayLots.of(accountId, instrumentId);
        } else {
            lots = Math.abs(clearing.positionLots(accountId, instrumentId)) - todayLots.of(accountId, instrumentId);
        }
        return lots - of(accountId, instrumentId, side, effect);
    }

    /** After long or short lots were taken away without a trade: cuts the orders that would close them, the newest first. */
    void cut(int accountId, int instrumentId, OrderRemoval removal) {
        if (sides.areApart(accountId)) {
            // Orders for one age go first, since that may leave enough for the others.
            cut(accountId, instrumentId, removal, true);
            cut(accountId, instrumentId, removal, false);
        }
    }

    private void cut(int accountId, int instrumentId, OrderRemoval removal, boolean isByAge) {
        ReducingOrders reducing = table.reducing();
        for (int i = reducing.count(accountId) - 1; i >= 0; i--) {
            int slot = orders.slotOf(reducing.orderId(accountId, i));
            PositionEffect effect = terms.effect(slot);
            if (effect.closes()
                    && !(isByAge && effect == PositionEffect.CLOSE)
                    && orders.instrumentId(slot) == instrumentId) {
                Side side = table.sideOf(slot);
                long excessLots = isByAge
                        ? -freeLotsOfAge(accountId, instrumentId, side, effect)
                        : -freeLots(accountId, instrumentId, side);
                if (excessLots > 0) {
                    removal.cut(slot, Math.min(excessLots, table.remainingLots(slot)), CancelReason.REDUCE_ONLY);
                }
            }
        }
    }
}
