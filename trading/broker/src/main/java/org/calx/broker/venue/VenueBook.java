package org.calx.broker.venue;

import java.util.List;

/** The top of a book, best level first. Ten levels a side are enough. */
public record VenueBook(String symbol, List<Level> bids, List<Level> asks) {
    /** The quantity shown at one price. */
    public record Level(long priceMicros, long lots) {}
}
