package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.List;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;
import org.calx.model.MarketPhase;
import org.calx.model.SelfMatch;
import org.calx.model.Side;

/** What trades of spreads do in their legs, where alone anybody holds something, as {@code docs/rulebook/spreads.md} has it. */
final class ModelSpreadTrades {
    private final ModelState state;
    private final ModelStops stops;
    private final ModelVolatility volatility;
    private final ModelMatching matching;

    /** One side of a leg's trade. */
    private record Party(ModelOrder order, long feeMicros) {}

    ModelSpreadTrades(ModelState state, ModelStops stops, ModelVolatility volatility, ModelMatching matching) {
        this.volatility = volatility;
        this.state = state;
        this.stops = stops;
        this.matching = matching;
    }

    /** Two orders of a spread have traded: the second leg at what it is valued at, unless one of them cannot have such a price. */
    void divide(ModelOrder aggressor, ModelOrder resting, long lots, long priceTicks) {
        ModelInstrument first = aggressor.instrument.first;
        ModelInstrument second = aggressor.instrument.second;
        ModelInstrument spread = aggressor.instrument;
        long tick = second.product.spec.tickMicros();
        long lowest = -spread.countedTicks(-second.lowestTicks() * tick);
        long valued = spread.countedTicks(second.valuationMicros);
        long highest = second.limits == null ? Long.MAX_VALUE : spread.countedTicks(second.limits.highestTicks * tick);
        long firstTicks = first.clamp(priceTicks + Math.max(lowest, Math.min(valued, highest)));
        long counted = Math.max(lowest, firstTicks - priceTicks);
        for (ModelInstrument leg : List.of(first, second)) {
            long legLots = lots * spread.legLots(leg);
            trade(
                    leg,
                    leg == first ? counted + priceTicks : spread.secondTicks(counted),
                    legLots,
                    leg == first ? aggressor.side : aggressor.side.opposite(),
                    new Party(aggressor, ModelFees.takerMicros(state, aggressor, leg, legLots)),
                    new Party(resting, ModelFees.makerMicros(state, resting, leg, legLots)));
        }
    }

    /** An order that has come in meets what others imply. */
    void meet(ModelOrder incoming, ModelOffer offer) {
        List<ModelOrder> three = three(offer.spread(), offer.spreadSide(), incoming);
        for (ModelOrder other : three) {
            boolean isOwn = other != incoming && other.accountId == incoming.accountId;
            if (isOwn && incoming.selfMatch != SelfMatch.TRADE) {
                matching.selfTrades().prevent(incoming, other, commonLots(three, incoming));
                return;
            }
        }
        long lots = trade(offer.spread(), three, incoming, offer.ticks());
        matching.protection().protect(incoming, three, lots, true);
    }

    /** The best orders of a spread and its legs, which all rest, trade after a call. */
    void uncross(ModelInstrument spread, Side spreadSide) {
        List<ModelOrder> three = three(spread, spreadSide, null);
        for (ModelOrder leg : three.subList(1, 3)) {
            if (ModelSelfTrades.isPrevented(three.getFirst(), leg)
                    || ModelSelfTrades.isPrevented(leg, three.getFirst())) {
                matching.selfTrades().giveUpBoth(three.getFirst(), leg, commonLots(three, null));
                return;
            }
        }
        long lots = trade(spread, three, null, 0);
        matching.protection().protect(null, three, lots, state.isOpenVenue);
    }

    /** The order in the spread, in its first and in its second leg. */
    private static List<ModelOrder> three(ModelInstrument spread, Side spreadSide, ModelOrder incoming) {
        List<ModelOrder> three = new ArrayList<>();
        for (ModelInstrument instrument : List.of(spread, spread.first, spread.second)) {
            Side side = instrument == spread.first ? spreadSide.opposite() : spreadSide;
            boolean isIncoming = incoming != null && incoming.instrument == instrument;
            three.add(isIncoming ? incoming : instrument.side(side).getFirst());
        }
        return three;
    }

    /** As many lots as all have, those that rested at their own prices. @return how many */
    private long trade(ModelInstrument spread, List<ModelOrder> three, ModelOrder incoming, long incomingTicks) {
        long lots = commonLots(three, incoming);
        ModelOrder ofSpread = three.get(0);
        ModelOrder ofFirst = three.get(1);
        ModelOrder ofSecond = three.get(2);
        long firstTicks = ofFirst == incoming ? incomingTicks : ofFirst.priceTicks;
        long secondTicks = ofSecond == incoming ? incomingTicks : ofSecond.priceTicks;
        List<ModelOrder> linked = new ArrayList<>();
        for (ModelOrder order : three) {
            order.remainingLots -= lots;
            matching.noteFill(order, lots);
            ModelOrder other = order.unlink();
            if (other != null) {
                linked.add(other);
            }
        }
        note(spread.first, firstTicks);
        note(spread.second, secondTicks);
        if (state.isOpenVenue) {
            stops.noteTrade(spread, firstTicks - secondTicks);
        }
        state.say(new ExchangeEvent.SpreadOrderFilled(
                ofSpread.accountId,
                ofSpread.orderId,
                spread.spec.instrumentId(),
                firstTicks - secondTicks,
                lots,
                ofSpread.remainingLots,
                ofSpread == incoming));
        leg(ofSpread, ofFirst, incoming, firstTicks, lots);
        leg(ofSpread, ofSecond, incoming, secondTicks, lots);
        three.stream().filter(order -> order != incoming).forEach(order -> matching.takeFilled(order, lots));
        linked.forEach(other -> matching.end(other, CancelReason.LINKED_ORDER_FILLED));
        for (ModelOrder order : three) {
            matching.cutAll(order.accountId, spread);
        }
        return lots;
    }

    private static long commonLots(List<ModelOrder> three, ModelOrder incoming) {
        return three.stream()
                .mapToLong(order -> order == incoming ? order.remainingLots : order.shownLots)
                .min()
                .orElseThrow();
    }

    private void note(ModelInstrument leg, long priceTicks) {
        leg.lastTicks = priceTicks;
        stops.noteTrade(leg, priceTicks);
        volatility.noteLegTrade(leg, priceTicks);
    }

    /** The order in the spread and one in a leg trade there; who has come in takes, and two that rested pay no less than nothing. */
    private void leg(ModelOrder ofSpread, ModelOrder ofLeg, ModelOrder incoming, long priceTicks, long lots) {
        ModelInstrument leg = ofLeg.instrument;
        if (ofLeg == incoming) {
            Party aggressor = new Party(ofLeg, ModelFees.takerMicros(state, ofLeg, leg, lots));
            Party resting = new Party(ofSpread, ModelFees.makerMicros(state, ofSpread, leg, lots));
            trade(leg, priceTicks, lots, ofLeg.side, aggressor, resting);
        } else {
            boolean hasTaker = ofSpread == incoming;
            long ofMaker = ModelFees.makerMicros(state, ofLeg, leg, lots);
            long fee = hasTaker
                    ? ModelFees.takerMicros(state, ofSpread, leg, lots)
                    : Math.max(0, ModelFees.makerMicros(state, ofSpread, leg, lots));
            Party resting = new Party(ofLeg, hasTaker ? ofMaker : Math.max(0, ofMaker));
            trade(leg, priceTicks, lots, ofLeg.side.opposite(), new Party(ofSpread, fee), resting);
        }
        if (leg.product.market.phase == MarketPhase.CLOSING) {
            leg.countInWindow(priceTicks, lots);
        }
    }

    private void trade(ModelInstrument leg, long priceTicks, long lots, Side side, Party aggressor, Party resting) {
        state.say(new ExchangeEvent.Trade(
                ++state.lastTradeId,
                leg.spec.instrumentId(),
                priceTicks,
                lots,
                side,
                aggressor.order.orderId,
                aggressor.order.accountId,
                aggressor.order.remainingLots,
                aggressor.feeMicros,
                resting.order.orderId,
                resting.order.accountId,
                resting.order.remainingLots,
                resting.feeMicros));
        matching.clear(aggressor.order.accountId, leg, side, priceTicks, lots, aggressor.feeMicros);
        matching.clear(resting.order.accountId, leg, side.opposite(), priceTicks, lots, resting.feeMicros);
    }
}
