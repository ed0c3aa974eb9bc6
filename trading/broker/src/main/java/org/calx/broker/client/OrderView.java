package org.calx.broker.client;

import org.calx.model.Side;

/**
 * A client's order at one moment.
 *
 * @param clientOrderId the latest, if the order was replaced
 * @param unknownLots sent to a venue that has not said what became of them
 * @param averagePriceMicros of the fills, markup included; 0 without fills
 * @param reason why it was cancelled, or why an open order is not sent; otherwise empty
 */
public record OrderView(
        long orderId,
        String client,
        String clientOrderId,
        String instrument,
        Side side,
        long lots,
        long limitPriceMicros,
        String strategy,
        Status status,
        long filledLots,
        long workingLots,
        long unknownLots,
        long averagePriceMicros,
        long commissionMicros,
        String reason,
        long createdNs) {
    /** The reason of a day order that was still open at the end of its day. */
    public static final String END_OF_DAY = "end of day";

    /** The reason of an order whose instrument has expired. */
    public static final String EXPIRED = "the instrument has expired";

    /** The same after a correction has changed the commission. */
    public OrderView withCommission(long micros) {
        return new OrderView(
                orderId,
                client,
                clientOrderId,
                instrument,
                side,
                lots,
                limitPriceMicros,
                strategy,
                status,
                filledLots,
                workingLots,
                unknownLots,
                averagePriceMicros,
                micros,
                reason,
                createdNs);
    }

    /** {@code FILLED} and {@code CANCELLED} are final. */
    public enum Status {
        OPEN,
        CANCELLING,
        FILLED,
        CANCELLED
    }
}
