package org.calx.broker.client;

/**
 * A change of a client's order.
 *
 * @param sequence increases over all clients, and is the same after a restart
 * @param order after the change
 * @param venue where it filled; empty, like the lots and the price, unless this is a fill or the correction of one
 * @param fillSequence the fill that a bust or an adjustment corrects; otherwise 0
 */
public record Execution(
        long sequence,
        long timestampNs,
        Type type,
        OrderView order,
        String venue,
        long lots,
        long priceMicros,
        long fillSequence) {
    /** What changed. */
    public enum Type {
        NEW,
        FILL,
        REPLACED,
        CANCELLED,
        /** The venue has cancelled a fill. The order's filled lots and average price stay, and the lots are not routed again. */
        BUSTED,
        /** The venue has changed a fill's price to this one. */
        ADJUSTED
    }
}
