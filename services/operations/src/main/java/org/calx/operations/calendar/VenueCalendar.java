package org.calx.operations.calendar;

import java.time.LocalTime;
import java.util.List;
import java.util.Map;

/**
 * What a venue's days go by.
 *
 * @param markets by code; a market that is not in here is left alone
 * @param products months by product code; of others nothing is listed
 * @param marginCalls by market code, the times on its clock at which accounts are called while it trades
 */
public record VenueCalendar(
        Map<String, MarketCalendar> markets,
        Map<String, ProductMonths> products,
        Map<String, List<LocalTime>> marginCalls) {

    /** Without calls during the day. */
    public VenueCalendar(Map<String, MarketCalendar> markets, Map<String, ProductMonths> products) {
        this(markets, products, Map.of());
    }

    public VenueCalendar {
        markets = Map.copyOf(markets);
        products = Map.copyOf(products);
        marginCalls = Map.copyOf(marginCalls);
    }
}
