package org.calx.broker.client;

/**
 * A change of a client's order.
 *
 * @param sequence increases over all clients, and is the same after a restart
 * @param order after the change
 * @param venue where it filled; empty, like the lots and the price, unless this is a fill
 */
public record Execution(
        long sequence, long timestampNs, Type type, OrderView order, String venue, long lots, long priceMicros) {
    /** What changed. */
    public enum Type {
        NEW,
        FILL,
        REPLACED,
        CANCELLED
    }
}
