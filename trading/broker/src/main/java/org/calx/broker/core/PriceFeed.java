package org.calx.broker.core;

import java.util.concurrent.TimeUnit;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.VenueBook;

/** One connection's books of one listing. */
final class PriceFeed {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    /** Null before the first and after a gap. */
    VenueBook book;

    long bookNs;
    private long floodedUntilNs;
    private long secondStartNs;
    private long booksThisSecond;

    void take(long nowNs, VenueBook next, Setup.Protection rules) {
        book = next;
        bookNs = nowNs;
        if (nowNs - secondStartNs >= SECOND_NS) {
            secondStartNs = nowNs;
            booksThisSecond = 0;
        }
        if (++booksThisSecond > rules.maxBooksPerSecond() && rules.antiSniping()) {
            floodedUntilNs = nowNs + rules.quietNs();
        }
    }

    boolean isFlooded(long nowNs) {
        return nowNs < floodedUntilNs;
    }

    boolean isHealthy(long nowNs, Setup.Protection rules) {
        return book != null && nowNs - bookNs <= rules.staleNs() && !isFlooded(nowNs);
    }
}
