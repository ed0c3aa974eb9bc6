package org.calx.broker.core;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.broker.money.Amounts;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.VenueBook;
import org.calx.model.Side;

/**
 * Checks every book against the venue's own last price, the other venues' median and the mark. Two failures make a
 * route suspect, which stops new children. It locks unless the other venues show the same move in time.
 */
final class Breaker {

    /** Leaves 100 ms of the 300 for the cancels. */
    private static final long CONFIRM_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long MAX_LOTS = 1_000_000_000;
    private static final double MAX_LOT_VALUE_MICROS = 1e15;

    private final State state;
    private final Children children;

    Breaker(State state, Children children) {
        this.state = state;
        this.children = children;
    }

    void onBook(Listing listing, PriceFeed feed, VenueBook book) {
        feed.take(state.nowNs, book, state.policy().protection());
        if (chooseFeed(listing) || feed == listing.feed) {
            show(listing);
        }
    }

    void onMark(Listing listing, long venueMicros) {
        long before = listing.venueMarkMicros;
        boolean wasKnown = listing.hasVenueMark;
        listing.hasVenueMark = isPrice(listing, venueMicros) || venueMicros == 0 && listing.market.isOption();
        listing.venueMarkMicros = listing.hasVenueMark ? listing.conversion.toCommon(venueMicros) : 0;
        if (!state.isLegacy && (listing.venueMarkMicros != before || !wasKnown)) {
            listing.market.remark(state.nowNs);
        }
    }

    void onGap(Listing listing, PriceFeed feed) {
        feed.book = null;
        if (chooseFeed(listing)) {
            show(listing);
        } else if (feed == listing.feed) {
            lock(listing, "gap in the feed");
        }
    }

    /** Changes to the other feed if that is healthy, and is the main one or the only healthy one. @return whether it did */
    private boolean chooseFeed(Listing listing) {
        Setup.Protection rules = state.policy().protection();
        PriceFeed before = listing.feed;
        if (listing.mainFeed.isHealthy(state.nowNs, rules)) {
            listing.feed = listing.mainFeed;
        } else if (listing.spareFeed.isHealthy(state.nowNs, rules)
                && listing.route.status != Route.Status.DISCONNECTED) {
            listing.feed = listing.spareFeed;
        }
        listing.flooded = listing.feed.isFlooded(state.nowNs);
        if (listing.flooded) {
            children.cancelAll(listing.live);
        }
        return listing.feed != before;
    }

    private void show(Listing listing) {
        VenueBook book = listing.feed.book;
        listing.bookNs = listing.feed.bookNs;
        if (!isOrdered(listing, book.bids(), Side.BUY) || !isOrdered(listing, book.asks(), Side.SELL)) {
            lock(listing, "malformed book");
        } else if (!book.bids().isEmpty()
                && !book.asks().isEmpty()
                && book.bids().getFirst().priceMicros()
                        >= book.asks().getFirst().priceMicros()) {
            lock(listing, "crossed book");
        } else {
            long before = listing.middleMicros;
            listing.show(book.bids(), book.asks());
            if (!state.isLegacy) {
                listing.discountThinBook(state.policy().protection().deviationPpm());
            }
            judge(listing);
            if (listing.isTrusted() && listing.middleMicros != before) {
                listing.market.leader = listing;
            }
            for (Listing other : listing.market.listings) {
                if (other != listing && other.status == Listing.Status.SUSPECT) {
                    judge(other);
                }
            }
        }
        listing.market.remark(state.nowNs);
    }

    private static boolean isOrdered(Listing listing, List<VenueBook.Level> levels, Side side) {
        long last = 0;
        for (VenueBook.Level level : levels) {
            if (!isPrice(listing, level.priceMicros())
                    || level.lots() < 0
                    || level.lots() > MAX_LOTS
                    || last > 0 && side.sign() * (last - level.priceMicros()) < 0) {
                return false;
            }
            last = level.priceMicros();
        }
        return true;
    }

    /** Whether a venue's price is positive or a spread's, and small enough to compute with. */
    static boolean isPrice(Listing listing, long venueMicros) {
        double factor = Math.max(1, (double) listing.conversion.numerator() / listing.conversion.denominator());
        return (venueMicros > 0 || listing.market.isSpread)
                && Math.abs(factor * venueMicros) * listing.market.instrument().unitsPerLot() <= MAX_LOT_VALUE_MICROS;
    }

    private void judge(Listing listing) {
        String failed = failedChecks(listing);
        if (failed.isEmpty()) {
            listing.trustedMicros = listing.middleMicros > 0 ? listing.middleMicros : listing.trustedMicros;
            if (listing.status == Listing.Status.LOCKED) {
                boolean quiet = state.nowNs - listing.statusNs
                        >= state.policy().protection().quietNs();
                listing.status = quiet ? Listing.Status.PROBING : Listing.Status.LOCKED;
            } else if (listing.status != Listing.Status.PROBING) {
                listing.status = Listing.Status.OPEN;
                listing.reason = "";
            }
        } else if (listing.status == Listing.Status.LOCKED || listing.status == Listing.Status.PROBING) {
            lock(listing, failed, true);
        } else if (listing.status != Listing.Status.SUSPECT) {
            listing.status = Listing.Status.SUSPECT;
            listing.reason = failed;
            listing.isPriceInDoubt = true;
            listing.statusNs = state.nowNs;
            state.wakeAt(state.nowNs + CONFIRM_NS);
        }
    }

    /** Names the checks if two or more fail; otherwise it is empty. */
    private String failedChecks(Listing listing) {
        Market market = listing.market;
        long shown = market.median(
                other -> other != listing && other.status != Listing.Status.LOCKED ? other.middleMicros : 0);
        if (listing.middleMicros == 0 || shown > 0 && !deviates(listing, shown)) {
            return "";
        }
        long peers = market.listings.stream()
                .filter(other -> other != listing && other.isTrusted())
                .count();
        long mark = market.median(other -> other != listing && other.isTrusted() ? other.venueMarkMicros : 0);
        List<String> failed = new ArrayList<>();
        // A venue's first book has no past, so the broker's mark stands in for it.
        if (deviates(listing, listing.trustedMicros > 0 ? listing.trustedMicros : market.markMicros)) {
            failed.add("its last price");
        }
        if (peers >= 2
                && deviates(
                        listing,
                        market.median(other -> other != listing && other.isTrusted() ? other.middleMicros : 0))) {
            failed.add("the other venues");
        }
        if (deviates(listing, mark > 0 ? mark : listing.venueMarkMicros)) {
            failed.add("the mark");
        }
        return failed.size() < 2 ? "" : "price far from " + String.join(" and ", failed);
    }

    private boolean deviates(Listing listing, long referenceMicros) {
        long allowed =
                Amounts.floor(referenceMicros, state.policy().protection().deviationPpm(), Amounts.MILLION);
        return referenceMicros > 0 && Math.abs(listing.middleMicros - referenceMicros) > allowed;
    }

    void onTime(Listing listing) {
        if (chooseFeed(listing)) {
            show(listing);
        }
        if (listing.status == Listing.Status.SUSPECT) {
            judge(listing);
        }
        if (listing.status == Listing.Status.SUSPECT && state.nowNs - listing.statusNs >= CONFIRM_NS) {
            lock(listing, listing.reason, true);
        } else if (listing.status == Listing.Status.SUSPECT) {
            state.wakeAt(listing.statusNs + CONFIRM_NS);
        } else if (listing.status != Listing.Status.NO_BOOK
                && state.nowNs - listing.bookNs > state.policy().protection().staleNs()) {
            lock(listing, "stale book");
        }
    }

    void lock(Listing listing, String reason) {
        lock(listing, reason, false);
    }

    private void lock(Listing listing, String reason, boolean isPriceInDoubt) {
        boolean wasLocked = listing.status == Listing.Status.LOCKED;
        listing.status = Listing.Status.LOCKED;
        listing.reason = reason;
        listing.isPriceInDoubt = isPriceInDoubt;
        listing.statusNs = state.nowNs;
        if (!wasLocked) {
            children.cancelAll(listing.live);
            listing.market.remark(state.nowNs);
        }
    }

    /** A lock outlives the connection; any other book is simply gone. */
    void onDisconnected(Listing listing) {
        listing.mainFeed.book = null;
        listing.feed = listing.mainFeed;
        listing.show(List.of(), List.of());
        listing.venueMarkMicros = 0;
        listing.hasVenueMark = false;
        listing.status = listing.status == Listing.Status.LOCKED ? listing.status : Listing.Status.NO_BOOK;
        listing.market.remark(state.nowNs);
    }
}
