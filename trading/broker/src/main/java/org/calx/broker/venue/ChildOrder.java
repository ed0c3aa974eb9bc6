package org.calx.broker.venue;

import org.calx.model.Side;

/**
 * An order that the broker sends to a venue.
 *
 * @param id positive, increasing and never reused, also across restarts; the venue's client order id
 * @param displayLots the visible part of an iceberg, or 0
 * @param minLots the smallest acceptable fill, or 0
 * @param quoteId the quote that the order accepts, or empty
 * @param sentNs when it was sent, since the epoch
 */
public record ChildOrder(
        long id,
        String symbol,
        Side side,
        long lots,
        long priceMicros,
        Type type,
        long displayLots,
        long minLots,
        String quoteId,
        long sentNs) {
    /** How long an order lives. All have a limit price. */
    public enum Type {
        /** Rests until it is cancelled. */
        LIMIT,
        IMMEDIATE_OR_CANCEL,
        FILL_OR_KILL,
        /** Trades only in the closing auction. */
        AT_CLOSE
    }
}
