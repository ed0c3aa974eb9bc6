package org.calx.broker.core;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.Series;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.setup.Setup;

/** One instrument over all venues. */
final class Market {
    final List<Listing> listings = new ArrayList<>();
    final List<Parent> open = new ArrayList<>();
    /** The orders that wait for opposite children to be cancelled. */
    final Set<Parent> overtaking = new LinkedHashSet<>();
    /** A spread's legs, or what a quarter or year cascades into. It is empty unless the broker lists all of them. */
    List<Part> parts = List.of();

    boolean isSpread;
    /** Whether a venue has defined it as a spread, a quarter or a year. */
    boolean isComposed;

    Setup.Product product;
    long markMicros;
    /** The price of the last trade that the broker has seen, or 0. */
    long lastMicros;

    long bookSequence;
    /** Null unless a venue has defined it. */
    Series series;
    /** Whether a followed venue lists it, and so marks and settles it. */
    boolean isFollowed;
    /** Whether its margin is the venue's and not the file's. */
    boolean hasPortfolioMargin;
    /** Null until a venue has given it. */
    VenueNews.Risk risk;

    boolean isLegacy;
    /** What the house has been booked because venues have settled its open positions at different prices. */
    long basisMicros;

    /** What venues' expiries have moved to the house, for it to pass on. */
    long expiredLots;
    /** The listing whose middle price moved last. */
    Listing leader;

    long volumeLots;
    // Running sums for benchmarks, which are statistics and not money.
    double volumeTimesPrice;
    private double timeTimesPrice;
    private long markedNs;

    /** What the buyer of one lot gets of another instrument; negative lots are sold. */
    record Part(Market market, long lots) {}

    boolean cascadesInto(Market other) {
        return !isSpread && parts.contains(new Part(other, 1));
    }

    Instrument instrument() {
        return product.instrument();
    }

    String name() {
        return instrument().name();
    }

    /** Whether its premium is paid at the trade. */
    boolean isOption() {
        return isFollowed && series != null && series.isOption();
    }

    /** The first of the venues' expiries, or null. */
    VenueNews.Settlement expiry() {
        for (Listing listing : listings) {
            if (listing.expiry != null) {
                return listing.expiry;
            }
        }
        return null;
    }

    /** Sets the mark: a followed venue's, else the middle of the trusted books, else what the venues or thin books suggest. */
    void remark(long nowNs) {
        timeTimesPrice = timeTimesPrice(nowNs);
        markedNs = nowNs;
        bookSequence = Math.max(bookSequence + 1, TimeUnit.NANOSECONDS.toMicros(nowNs));
        if (isSpread) {
            markMicros = Spreads.markMicros(this);
            return;
        }
        for (Listing listing : listings) {
            if (listing.route.follows && listing.hasVenueMark) {
                markMicros = listing.venueMarkMicros;
                return;
            }
        }
        long median =
                median(listing -> listing.isTrusted() && (isLegacy || listing.isTight) ? listing.middleMicros : 0);
        if (median == 0 && !isLegacy) {
            median = median(listing -> listing.isTrusted() ? listing.venueMarkMicros : 0);
            median = median > 0 ? median : median(listing -> listing.isTrusted() ? listing.middleMicros : 0);
        }
        markMicros = median > 0 ? median : markMicros;
    }

    double timeTimesPrice(long nowNs) {
        return timeTimesPrice + (double) markMicros * (nowNs - markedNs);
    }

    /** The median of the listings' positive values, or 0. */
    long median(ToLongFunction<Listing> value) {
        long[] values = new long[listings.size()];
        int count = 0;
        for (Listing listing : listings) {
            values[count] = value.applyAsLong(listing);
            count += values[count] > 0 ? 1 : 0;
        }
        Arrays.sort(values, 0, count);
        return count == 0 ? 0 : (values[(count - 1) / 2] + values[count / 2]) / 2;
    }

    /** What a base tick is worth for one lot. */
    long baseTickValueMicros() {
        long tickMicros = listings.stream()
                .mapToLong(
                        listing -> series == null ? 0 : listing.route.baseTickMicros.getOrDefault(series.product(), 0L))
                .reduce(instrument().tickMicros(), Math::max);
        return tickMicros * instrument().unitsPerLot();
    }
}
