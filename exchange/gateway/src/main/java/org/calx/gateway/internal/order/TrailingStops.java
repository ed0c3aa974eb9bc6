package org.calx.gateway.internal.order;

import org.calx.api.client.OrderRequest;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.PublishedFixing;

/** Where a trailing stop without a trigger price begins. It reads the view, so it runs on the gateway's loop. */
public final class TrailingStops {
    private TrailingStops() {}

    /** Whether the order is to follow the market from where that is now. */
    public static boolean beginsAtMarket(OrderRequest order) {
        return order.terms().trailTicks() != 0 && order.triggerTicks() == OrderRequest.NO_TRIGGER;
    }

    /** The order with a trigger at its distance from the price that it follows, or from the mark where there is none yet. */
    public static OrderRequest fromMarket(OrderRequest order, InstrumentView instrument) {
        long tickMicros = instrument.product.spec.tickMicros();
        long markTicks = Math.floorDiv(instrument.markMicros(), tickMicros);
        long ticks =
                switch (order.terms().triggerPrice()) {
                    case LAST_TRADE ->
                        instrument.tape.last() == null
                                ? markTicks
                                : instrument.tape.last().priceTicks();
                    case MARK -> markTicks;
                    case INDEX ->
                        instrument
                                .product
                                .fixings
                                .last()
                                .map(PublishedFixing::fixing)
                                .map(fixing -> Math.floorDiv(fixing.priceMicros(), tickMicros))
                                .orElse(markTicks);
                };
        long away = order.terms().trailTicks();
        return order.triggeredAt(order.side() == Side.BUY ? ticks + away : ticks - away);
    }
}
