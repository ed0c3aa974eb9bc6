package org.calx.acceptance.simulator.model;

import org.calx.api.client.OrderRequest;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.OrderType;
import org.calx.model.Pricing;
import org.calx.model.Side;
import org.calx.model.TimeInForce;

/** Limits that orders take from the book when they come in, as {@code docs/rulebook/orders.md} has them. */
final class ModelPrices {
    private ModelPrices() {}

    static boolean fits(OrderRequest order) {
        boolean isPlain = order.type() == OrderType.LIMIT && order.linkedOrderId() == 0;
        return switch (order.terms().pricing()) {
            case AS_GIVEN -> true;
            case SLIDING -> isPlain && order.postOnly();
            case MARKET_TO_LIMIT ->
                isPlain
                        && !order.postOnly()
                        && !ModelStops.isStop(order)
                        && order.terms().quoteGroup() == 0;
        };
    }

    static boolean hasStop(OrderRequest order) {
        return order.terms().stopTicks() != OrderRequest.NO_TRIGGER;
    }

    /** Whether the order may have a stop beside its limit. */
    static boolean fitsStop(OrderRequest order) {
        boolean mayRest =
                order.timeInForce() == TimeInForce.GOOD_TIL_CANCELLED || order.timeInForce() == TimeInForce.DAY;
        boolean isWorse = order.side() == Side.BUY
                ? order.terms().stopTicks() > order.priceTicks()
                : order.terms().stopTicks() < order.priceTicks();
        boolean isPlain = order.terms().pricing() == Pricing.AS_GIVEN
                && order.linkedOrderId() == 0
                && order.terms().displayLots() == 0
                && order.terms().quoteGroup() == 0
                && !ModelStops.isStop(order);
        return !hasStop(order)
                || order.terms().reduceOnly() && order.type() == OrderType.LIMIT && mayRest && isWorse && isPlain;
    }

    /** The limit of an order whose price is not a market order's. */
    static long limitTicks(ModelInstrument instrument, OrderRequest order, long nowNs) {
        return switch (order.terms().pricing()) {
            case AS_GIVEN -> order.priceTicks();
            case SLIDING -> slid(instrument, order.side(), order.priceTicks());
            case MARKET_TO_LIMIT -> {
                long band = instrument.marketBandTicks(order.side(), nowNs);
                Long opposite = instrument.bestTicks(order.side().opposite());
                long best = opposite == null ? band : opposite;
                yield ModelInstrument.reaches(order.side(), band, best) ? best : band;
            }
        };
    }

    /** One tick before the best opposite price, unless the limit does not reach that anyway. */
    static long slid(ModelInstrument instrument, Side side, long priceTicks) {
        return instrument.crosses(side, priceTicks) ? instrument.bestTicks(side.opposite()) - side.sign() : priceTicks;
    }

    /** Says what few orders have, and lets the order have its stop. */
    static void say(ModelState state, ModelOrder order, OrderRequest request) {
        if (order.pricing != Pricing.AS_GIVEN) {
            state.say(new ExchangeEvent.OrderInstructed(order.accountId, order.orderId, order.pricing));
        }
        if (hasStop(request)) {
            order.stopTicks = request.terms().stopTicks();
            state.say(new ExchangeEvent.StopAttached(
                    order.accountId, order.orderId, request.instrumentId(), order.stopTicks));
        }
    }
}
