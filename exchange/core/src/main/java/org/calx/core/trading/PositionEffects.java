package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.clearing.TodayLots;
import org.calx.core.clearing.internal.SideLots;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Spreads;
import org.calx.model.AccountStatus;
import org.calx.model.PositionEffect;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.TimeInForce;

/**
 * Orders that state whether they open or close. One that closes is reduce-only, so {@link PositionCuts} keeps it from opening.
 *
 * <p>An account's close-today orders together never exceed today's lots when they are entered or amended. They need no cuts of their own:
 * every other reduction takes the older lots first, and once those are gone the whole position is of today.
 *
 * <p>Where an account keeps {@link SideLots long and short lots} apart, a close may enlarge the net position. There {@link FrozenLots}
 * alone keep it from opening.
 */
final class PositionEffects extends RareAttribute {
    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;
    private final RareTerms terms;
    private final TodayLots todayLots;
    private final SideLots sides;
    private final FrozenLots frozen;
    private final KillSwitches killSwitches;
    private final ExchangeEvents events;

    PositionEffects(TradingTables tables, FrozenLots frozen, KillSwitches killSwitches) {
        this.tables = tables;
        this.frozen = frozen;
        this.killSwitches = killSwitches;
        table = tables.orders();
        orders = table.orders();
        terms = table.rareTerms();
        todayLots = tables.clearing().transfers().todayLots();
        sides = tables.clearing().transfers().sides();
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
        PositionEffect effect = order.positionEffect;
        boolean isApart = sides.areApart(order.accountId);
        if (!effect.closes() && order.reduceOnly) {
            return frozen.checkNetReduction(order.accountId, order.instrumentId, order.side);
        }
        if (!effect.closes()) {
            // An entry's exit reduces the net position, so it would be missing where the other side offsets the entry.
            return isApart && effect == PositionEffect.OPEN && Brackets.isEntry(order)
                    ? RejectReason.INVALID_PARAMETER
                    : RejectReason.NONE;
        }
        if (effect == PositionEffect.CLOSE_YESTERDAY
                && tables.version().get().compareTo(ProtocolVersion.THIN_VENUE) < 0) {
            return RejectReason.LATER_PROTOCOL_VERSION;
        }
        if (isApart && killSwitches.status(order.accountId) == AccountStatus.RESTRICTED && !reducesNet(order)) {
            return RejectReason.ACCOUNT_FROZEN;
        }
        return frozen.check(order.accountId, order.instrumentId, order.side, effect, order.quantityLots);
    }

    private boolean reducesNet(OrderEntry order) {
        long netLots = -order.side.sign() * tables.clearing().positionLots(order.accountId, order.instrumentId);
        long frozenLots = frozen.of(order.accountId, order.instrumentId, order.side, PositionEffect.NONE);
        return order.quantityLots <= netLots - frozenLots;
    }

    @Override
    RejectReason checkReplacement(int slot, long newRemainingLots) {
        PositionEffect effect = terms.effect(slot);
        long moreLots = effect.closes() ? newRemainingLots - table.remainingLots(slot) : 0;
        return moreLots > 0
                ? frozen.check(orders.accountId(slot), orders.instrumentId(slot), table.sideOf(slot), effect, moreLots)
                : RejectReason.NONE;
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
        PositionEffect effect = terms.effect(slot);
        int accountId = orders.accountId(slot);
        if (sides.areApart(accountId)) {
            expect(accountId, orders.instrumentId(slot), table.sideOf(slot).sign() * lots, effect);
        } else if (effect == PositionEffect.CLOSE_TODAY) {
            todayLots.close(accountId, orders.instrumentId(slot), lots);
        }
    }

    private void expect(int accountId, int instrumentId, long signedLots, PositionEffect effect) {
        Spreads spreads = tables.instruments().spreads();
        if (spreads.isSpread(instrumentId)) {
            int firstId = spreads.firstLeg(instrumentId);
            int secondId = spreads.secondLeg(instrumentId);
            sides.expect(accountId, firstId, spreads.legLots(instrumentId, firstId, signedLots), effect);
            sides.expect(accountId, secondId, -spreads.legLots(instrumentId, secondId, signedLots), effect);
        } else {
            sides.expect(accountId, instrumentId, signedLots, effect);
        }
    }

    @Override
    void tell(int slot) {
        PositionEffect effect = terms.effect(slot);
        if (effect != PositionEffect.NONE) {
            events.positionEffectSet(orders.accountId(slot), orders.orderId(slot), effect);
        }
    }
}
