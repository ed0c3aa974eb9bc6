package org.calx.broker.core;

import java.util.Comparator;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.internal.Conditions;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Strategy;
import org.calx.broker.venue.VenuePort;
import org.calx.model.PositionEffect;
import org.calx.model.TimeInForce;
import org.calx.model.internal.OrderRules;

/** Gives a new order's {@link Conditions} and its type the meaning that they have at a venue. */
final class OrderConditions {
    private OrderConditions() {}

    /**
     * Sets the terms that depend on the market or the position.
     *
     * @throws BrokerException if they do not fit the order
     */
    static void resolve(State state, Parent parent) {
        Conditions conditions = parent.conditions;
        if (conditions.trailMicros() > 0) {
            startTrail(parent);
        }
        if ("market_limit".equals(parent.request.parameters().get("type")) && parent.limitMicros == 0) {
            parent.limitMicros = bestOppositeMicros(state, parent);
        }
        if (conditions.expireMs() > 0) {
            State.require(TimeUnit.MILLISECONDS.toNanos(conditions.expireMs()) > state.nowNs, "expire_time has passed");
            boolean isMarket = parent.limitMicros == 0
                    && parent.strategy.when() == Strategy.When.NOW
                    && parent.how().takes();
            State.require(
                    parent.awaitsTrigger || !isMarket && !parent.isImmediate(),
                    "expire_time needs an order that can rest or wait");
        }
        if (conditions.minLots() > 0) {
            State.require(conditions.minLots() <= parent.lots, "min_quantity cannot exceed the lots");
            State.require(
                    parent.market.listings.stream()
                            .anyMatch(listing -> listing.route.offers(VenuePort.Feature.MIN_QUANTITY)),
                    "no venue offers min_quantity for " + parent.market.name());
        }
        long freeLots = -Credit.worstLots(parent.client, parent.market, parent.side);
        if (conditions.isReduceOnly() && freeLots > 0) {
            parent.lots = Math.min(parent.lots, freeLots);
        }
    }

    /** The effect of a request whose parameters are valid. */
    static PositionEffect effect(OrderRequest request, Conditions conditions) {
        String word = request.parameters().getOrDefault("position_effect", "any");
        PositionEffect stated =
                "any".equals(word) ? PositionEffect.NONE : PositionEffect.valueOf(word.toUpperCase(Locale.ROOT));
        return OrderRules.effect(stated, conditions.isReduceOnly());
    }

    /** Rejects an effect that does not fit the order's time in force. */
    static void checkEffect(State state, Parent parent) {
        boolean isCurrent = state.exitRules != null;
        State.require(isCurrent || parent.effect != PositionEffect.CLOSE_YESTERDAY, "the parameter is unknown");
        TimeInForce stated =
                switch (parent.request.parameters().getOrDefault("time_in_force", "")) {
                    case "gtc" -> TimeInForce.GOOD_TIL_CANCELLED;
                    case "day" -> TimeInForce.DAY;
                    case "ioc" -> TimeInForce.IMMEDIATE_OR_CANCEL;
                    default -> null;
                };
        TimeInForce resolved = parent.limitMicros == 0 || parent.isImmediate()
                ? OrderRules.marketTimeInForce(
                        stated, parent.effect, parent.awaitsTrigger, isCurrent && parent.conditions.expireMs() > 0)
                : OrderRules.restingTimeInForce(stated, parent.effect);
        State.require(!OrderRules.outlivesItsLots(parent.effect, resolved), "a close_today order cannot be gtc");
    }

    /** Without a trigger of its own it starts from the last trade, or before the first one from the mark. */
    private static void startTrail(Parent parent) {
        Market market = parent.market;
        long tick = market.instrument().tickMicros();
        State.require(
                parent.conditions.trailMicros() % tick == 0, "trail must be a multiple of " + Credit.amount(tick));
        State.require(parent.limitMicros == 0, "a trailing stop cannot have a limit price");
        if (parent.triggerMicros == 0) {
            parent.triggerMicros = parent.trailing(market.lastMicros > 0 ? market.lastMicros : market.markMicros);
            State.require(parent.triggerMicros > 0, "trail must be less than the price");
        }
        parent.awaitsTrigger = true;
    }

    /** With the markup, and within the client's price band. */
    private static long bestOppositeMicros(State state, Parent parent) {
        boolean isExit = Exits.wouldClose(state, parent, parent.lots);
        int sign = parent.side.sign();
        long best = parent.market.listings.stream()
                .filter(listing -> listing.isTrusted() || isExit && listing.takesOnlyExits())
                .map(listing -> listing.depth(parent.side.opposite()).bestMicros())
                .filter(price -> price > 0)
                .min(Comparator.comparingLong(price -> sign * price))
                .orElseThrow(() -> new BrokerException(
                        BrokerException.Reason.NO_PRICE, "no venue shows the other side of " + parent.market.name()));
        long tick = parent.market.instrument().tickMicros();
        long markedUp = Amounts.ceil(sign * best, Amounts.MILLION + sign * parent.charges.markupPpm(), Amounts.MILLION);
        long edge = sign * Intake.worstMicros(parent, 0);
        return Math.max(tick, sign * Math.min(Math.ceilDiv(markedUp, tick), Math.floorDiv(edge, tick)) * tick);
    }
}
