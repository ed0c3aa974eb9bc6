package org.calx.acceptance.simulator.book;

import java.util.Locale;

/** What a run must have reached to be worth anything. */
enum Reach {
    FILLS,
    FILL_LIMITS,
    STOPPED_MATCHES,
    SHARED,
    REDUCED,
    MOVED,
    CANCELLED,
    PORTIONS_SHOWN,
    FILLED_WHOLE,
    NOT_FILLABLE,
    AUCTIONS,
    AUCTION_TRADES,
    STOPS_TRIGGERED,
    PROFITS_TRIGGERED;

    /** Its name in the report. */
    String label() {
        String[] words = name().toLowerCase(Locale.ROOT).split("_");
        return words.length == 1
                ? words[0]
                : words[0] + Character.toUpperCase(words[1].charAt(0)) + words[1].substring(1);
    }
}
