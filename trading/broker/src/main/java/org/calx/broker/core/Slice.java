package org.calx.broker.core;

/** Lots for one venue, at its own price, before they become a child order. */
record Slice(Survey.Offer offer, long lots, long venueMicros, boolean rests, String quoteId) {
    static Slice take(Survey.Offer offer, long lots, long venueMicros) {
        return new Slice(offer, lots, venueMicros, false, "");
    }

    static Slice rest(Survey.Offer offer, long lots, long venueMicros) {
        return new Slice(offer, offer.fit(lots), venueMicros, true, "");
    }

    Listing listing() {
        return offer.listing();
    }
}
