package org.calx.core.engine;

import org.calx.core.event.ExchangeEventsAdapter;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** Counts what a test asks for and keeps nothing else. */
final class CountingEvents extends ExchangeEventsAdapter {
    long trades;
    long images;
    long reference;
    RejectReason reason;

    @Override
    public void commandResult(
            int senderId, int epoch, long sequence, RejectReason reason, long reference, boolean duplicate) {
        this.reference = reference;
        this.reason = reason;
    }

    @Override
    public void trade(
            long tradeId,
            int instrumentId,
            long priceTicks,
            long quantityLots,
            Side aggressorSide,
            long aggressorOrderId,
            int aggressorAccountId,
            long aggressorRemainingLots,
            long aggressorFeeMicros,
            long restingOrderId,
            int restingAccountId,
            long restingRemainingLots,
            long restingFeeMicros) {
        trades++;
    }

    @Override
    public void imageEnd(long imageId) {
        images++;
    }
}
