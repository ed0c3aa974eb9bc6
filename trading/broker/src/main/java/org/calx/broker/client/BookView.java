package org.calx.broker.client;

import java.util.List;

/**
 * The books of all usable venues as one, best net price first.
 *
 * @param sequence increases with each change, also across restarts
 */
public record BookView(String instrument, long sequence, long timestampNs, List<Level> bids, List<Level> asks) {
    /**
     * One venue's quantity at one price.
     *
     * @param netPriceMicros after the venue's taker fee
     */
    public record Level(String venue, long priceMicros, long netPriceMicros, long lots) {}
}
