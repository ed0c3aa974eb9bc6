package org.calx.broker.venue;

import java.util.List;
import java.util.Map;

/**
 * The answer to a reconciliation.
 *
 * @param orders the requested orders that the venue knows, open or closed, and any other open order of the broker.
 *     Omitting an order states that the venue never accepted it.
 * @param fills every fill of those orders
 * @param account null if the venue does not report positions and funds
 */
public record VenueState(List<ChildReport> orders, List<VenueFill> fills, Account account) {
    /**
     * The broker's account at the venue, in the venue's currency.
     *
     * @param positionLots by symbol, negative if short
     * @param availableMicros equity less margin
     */
    public record Account(Map<String, Long> positionLots, long equityMicros, long availableMicros) {}
}
