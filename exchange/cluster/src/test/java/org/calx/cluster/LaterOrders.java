package org.calx.cluster;

import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.OrderTerms;
import org.calx.model.AuctionOnly;
import org.calx.model.OrderType;
import org.calx.model.Pricing;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.TriggerPrice;

/** Orders with terms of protocol version 9, for the day that is recorded. */
final class LaterOrders {
    private static final OrderRequest SELL =
            new OrderRequest(2, 1, Side.SELL, OrderType.MARKET, TimeInForce.IMMEDIATE_OR_CANCEL, false, 0, 1, "", "");
    private static final OrderRequest POST_ONLY =
            new OrderRequest(1, 1, Side.BUY, OrderType.LIMIT, TimeInForce.GOOD_TIL_CANCELLED, true, 260, 1, "", "");

    private LaterOrders() {}

    /**
     * One that takes its limit from the book and rests, one that slides, one that a mark of 2.52 triggers, one that
     * trails, one with a stop beside its limit, one that waits for the opening, one that is filled and brings an exit with both,
     * one with a stop alone.
     */
    static List<OrderRequest> all() {
        return List.of(
                OrderRequest.limit(2, 1, Side.SELL, 0, 3).with(OrderTerms.NONE.withPricing(Pricing.MARKET_TO_LIMIT)),
                POST_ONLY.with(OrderTerms.NONE.withPricing(Pricing.SLIDING)),
                OrderRequest.limit(1, 1, Side.BUY, 243, 1)
                        .with(OrderTerms.NONE.withTriggerTicks(252).withTriggerPrice(TriggerPrice.MARK)),
                OrderRequest.limit(1, 1, Side.SELL, 265, 1)
                        .with(OrderTerms.NONE.withReduceOnly(true).withStopTicks(230)),
                OrderRequest.limit(2, 1, Side.SELL, 262, 1).with(OrderTerms.NONE.withAuctionOnly(AuctionOnly.OPENING)),
                SELL.with(OrderTerms.NONE.withTriggerTicks(240).withTrailTicks(2)),
                OrderRequest.limit(1, 1, Side.BUY, 244, 2)
                        .with(OrderTerms.NONE.withProfitTicks(262).withLossTicks(232)),
                OrderRequest.limit(1, 1, Side.BUY, 243, 1).with(OrderTerms.NONE.withLossTicks(231)));
    }
}
