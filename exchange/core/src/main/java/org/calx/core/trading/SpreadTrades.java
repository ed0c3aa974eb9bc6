package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Markets;
import org.calx.core.reference.Spreads;
import org.calx.model.LegPrices;
import org.calx.model.MarketPhase;
import org.calx.model.Side;

/**
 * A trade between two orders of a spread: told without fees, then made as one trade in each leg, which change positions and pay fees. The second
 * leg trades at what it is valued at, rounded down to a tick, and the first at the spread's price above what is counted of it: so their difference is
 * the price that was agreed, and neither is far from its market.
 */
final class SpreadTrades {
    private final Instruments instruments;
    private final Spreads spreads;
    private final Orders orders;
    private final Clearing clearing;
    private final ExchangeEvents events;
    private final TradeNumbers numbers;
    private final TradingTables tables;
    private final Markets markets;

    SpreadTrades(TradingTables tables, TradeNumbers numbers) {
        this.numbers = numbers;
        this.tables = tables;
        markets = tables.markets();
        instruments = tables.instruments();
        spreads = instruments.spreads();
        orders = tables.orders().orders();
        clearing = tables.clearing();
        events = tables.events();
    }

    /**
     * Tells and clears a trade of two orders in a spread.
     *
     * @param side of the aggressor
     * @param remainingLots what is left of it afterwards
     */
    void trade(
            int spreadId,
            long priceTicks,
            long lots,
            Side side,
            int slot,
            long remainingLots,
            int restingSlot,
            long restingRemainingLots) {
        tell(spreadId, priceTicks, lots, side, slot, remainingLots, 0, restingSlot, restingRemainingLots, 0);
        part(spreadId, side, slot, lots);
        part(spreadId, side.opposite(), restingSlot, lots);
        long countedTicks = countedTicks(spreadId, priceTicks);
        int first = spreads.firstLeg(spreadId);
        int second = spreads.secondLeg(spreadId);
        leg(
                spreadId,
                first,
                priceTicks + countedTicks,
                spreads.legLots(spreadId, first, lots),
                side,
                slot,
                remainingLots,
                restingSlot,
                restingRemainingLots);
        leg(
                spreadId,
                second,
                spreads.prices(spreadId).secondTicks(countedTicks),
                spreads.legLots(spreadId, second, lots),
                side.opposite(),
                slot,
                remainingLots,
                restingSlot,
                restingRemainingLots);
    }

    /** Lets the legs of lots that an order is about to trade count apart. */
    void part(int spreadId, Side side, int slot, long lots) {
        clearing.spreads().part(orders.accountId(slot), spreadId, side, orders.priceTicks(slot), lots);
    }

    /** What is counted of the second leg's valuation price, moved as far as the legs need to have prices that they can have. */
    private long countedTicks(int spreadId, long priceTicks) {
        int first = spreads.firstLeg(spreadId);
        int second = spreads.secondLeg(spreadId);
        LegPrices prices = spreads.prices(spreadId);
        long valued = prices.countedTicks(instruments.prices().valuationMicros(second));
        long tick = instruments.tickMicros(second);
        long lowest = -prices.countedTicks(-instruments.lowestTicks(second) * tick);
        long least = Math.max(lowest, instruments.lowestTicks(first) - priceTicks);
        long highest = prices.countedTicks(instruments.highestTicks(second) * tick);
        long most = Math.min(highest, instruments.highestTicks(first) - priceTicks);
        return Math.max(least, Math.min(valued, most));
    }

    private void leg(
            int spreadId,
            int legId,
            long priceTicks,
            long lots,
            Side side,
            int slot,
            long remainingLots,
            int restingSlot,
            long restingRemainingLots) {
        long fee = clearing.fees().takerMicros(orders.accountId(slot), legId, lots);
        long restingFee = clearing.fees().makerMicros(orders.accountId(restingSlot), legId, lots);
        tell(legId, priceTicks, lots, side, slot, remainingLots, fee, restingSlot, restingRemainingLots, restingFee);
        clearing.fill(
                legId,
                priceTicks,
                lots,
                side,
                orders.accountId(slot),
                reservedTicks(spreadId, legId, slot),
                fee,
                orders.accountId(restingSlot),
                reservedTicks(spreadId, legId, restingSlot),
                restingFee);
    }

    /**
     * A trade in a leg between an order in the spread and one in the leg. The maker's fee is no rebate where both of them rested: no round of
     * trades is paid for.
     *
     * @param slot of the aggressor, which is the order in the spread if both rested
     * @param cameIn whether it has just come in
     */
    void impliedLeg(
            int spreadId,
            int legId,
            long priceTicks,
            long lots,
            Side side,
            int slot,
            long remainingLots,
            int restingSlot,
            long restingRemainingLots,
            boolean cameIn) {
        int accountId = orders.accountId(slot);
        long makerFee = clearing.fees().makerMicros(orders.accountId(restingSlot), legId, lots);
        long fee = cameIn
                ? clearing.fees().takerMicros(accountId, legId, lots)
                : Math.max(0, clearing.fees().makerMicros(accountId, legId, lots));
        long restingFee = cameIn ? makerFee : Math.max(0, makerFee);
        tell(legId, priceTicks, lots, side, slot, remainingLots, fee, restingSlot, restingRemainingLots, restingFee);
        clearing.fill(
                legId,
                priceTicks,
                lots,
                side,
                orders.accountId(slot),
                reservedTicks(spreadId, legId, slot),
                fee,
                orders.accountId(restingSlot),
                reservedTicks(spreadId, legId, restingSlot),
                restingFee);
        if (markets.phase(tables.marketOf(legId)) == MarketPhase.CLOSING) {
            clearing.corrections().countInWindow(legId, priceTicks, lots);
        }
    }

    /** The price at which an order is reserved in a leg. */
    private long reservedTicks(int spreadId, int legId, int slot) {
        if (orders.instrumentId(slot) == legId) {
            return orders.priceTicks(slot);
        }
        return spreads.reservedTicks(spreadId, legId, orders.priceTicks(slot));
    }

    private void tell(
            int instrumentId,
            long priceTicks,
            long lots,
            Side side,
            int slot,
            long remainingLots,
            long feeMicros,
            int restingSlot,
            long restingRemainingLots,
            long restingFeeMicros) {
        events.trade(
                numbers.next(),
                instrumentId,
                priceTicks,
                lots,
                side,
                orders.orderId(slot),
                orders.accountId(slot),
                remainingLots,
                feeMicros,
                orders.orderId(restingSlot),
                orders.accountId(restingSlot),
                restingRemainingLots,
                restingFeeMicros);
    }
}
