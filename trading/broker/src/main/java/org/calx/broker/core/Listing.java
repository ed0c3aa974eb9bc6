package org.calx.broker.core;

import java.util.ArrayList;
import java.util.List;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.money.Amounts;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.VenueBook;
import org.calx.model.Side;

/** One instrument at one venue. Lots and prices are the broker's, unless a name says otherwise. */
final class Listing {
    private static final int MAX_LEVELS = 10;
    private static final double OUTFLOW_MEMORY_NS = 60e9;
    /** Fill rates and markouts move an eighth of the way to each observation. */
    private static final int SMOOTHING = 8;

    enum Status {
        NO_BOOK,
        OPEN,
        /** Its quote failed the checks, and the other venues have a moment to confirm it. */
        SUSPECT,
        LOCKED,
        /** Reopened, for one smallest order. */
        PROBING
    }

    /** The shown levels of one side, as common prices and as the venue's. */
    static final class Depth {
        List<VenueBook.Level> levels = List.of();
        long[] venueMicros = new long[0];

        long bestMicros() {
            return levels.isEmpty() ? 0 : levels.getFirst().priceMicros();
        }
    }

    final Route route;
    final Market market;
    final List<Child> live = new ArrayList<>();
    final PriceFeed mainFeed = new PriceFeed();
    final PriceFeed spareFeed = new PriceFeed();
    private final Depth[] depths = {new Depth(), new Depth()};
    private final double[] outflowLots = new double[2];
    private long outflowNs;
    PriceFeed feed = mainFeed;
    Setup.Contract contract;
    Conversion conversion;
    /** Per lot of the broker, in the instrument's currency. */
    long takerFeeMicros;

    long makerFeeMicros;
    Status status = Status.NO_BOOK;
    String reason = "";
    /** Whether a suspect or locked book is sound but for its price. */
    boolean isPriceInDoubt;
    /** When it became suspect, or last misbehaved while locked. */
    long statusNs;

    long bookNs;
    long middleMicros;
    /** The last middle price that passed the checks. */
    long trustedMicros;

    long venueMarkMicros;
    boolean hasVenueMark;
    /** Whether the book has both sides, close enough for its middle to be a price. */
    boolean isTight;
    /** Why the configuration does not fit the venue, or empty. It stops all routing here. */
    String fault = "";
    /** Null until the instrument has expired at this venue. */
    VenueNews.Settlement expiry;
    /** Grows while the venue rejects orders for a passing reason. */
    long rejectPauseNs;

    long rejectedUntilNs;
    /** Whether the feed in use has abnormal traffic. */
    boolean flooded;

    long positionLots;
    /** The position when the venue last reported the broker's funds. */
    long fundedLots;

    long fillRatePpm = Amounts.MILLION;
    /** How far the price has moved against resting orders within a second of their fills. */
    long adverseMicros;

    Listing(Route route, Market market) {
        this.route = route;
        this.market = market;
    }

    boolean isTrusted() {
        return (status == Status.OPEN || status == Status.PROBING) && !flooded;
    }

    /** Whether only its price is in doubt, which at a followed venue or the only one may be a thin month's real price. */
    boolean takesOnlyExits() {
        return (status == Status.SUSPECT || status == Status.LOCKED)
                && isPriceInDoubt
                && !flooded
                && (route.follows || market.listings.size() == 1);
    }

    /** The orders of one side: bids for {@code BUY}. */
    Depth depth(Side side) {
        return depths[side.ordinal()];
    }

    long toVenue(long priceMicros, Side side) {
        return conversion.toVenue(priceMicros, side, contract.tickMicros());
    }

    /** Replaces the book, and leaves out the broker's own orders. */
    void show(List<VenueBook.Level> bids, List<VenueBook.Level> asks) {
        long bid = show(Side.BUY, bids);
        long ask = show(Side.SELL, asks);
        isTight = bid > 0 && ask > 0;
        middleMicros = isTight ? (bid + ask) / 2 : bid + ask;
    }

    /** A one-sided or wide book says nothing of the price, unless a side has passed the mark. */
    void discountThinBook(long deviationPpm) {
        long mark = venueMarkMicros > 0 ? venueMarkMicros : market.markMicros;
        long bid = depth(Side.BUY).bestMicros();
        long ask = depth(Side.SELL).bestMicros();
        isTight &= mark == 0 || ask - bid <= 2 * Amounts.floor(mark, deviationPpm, Amounts.MILLION);
        if (market.isOption() || market.isSpread) {
            // One tick of a spread or a cheap option is more than any deviation that suits a future.
            isTight = false;
            middleMicros = 0;
        } else if (!isTight && mark > 0) {
            middleMicros = bid > mark ? bid : ask < mark ? ask : 0;
        }
    }

    private long show(Side side, List<VenueBook.Level> shown) {
        Depth depth = depth(side);
        List<VenueBook.Level> levels = new ArrayList<>();
        depth.venueMicros = new long[Math.min(MAX_LEVELS, shown.size())];
        for (VenueBook.Level level : shown.subList(0, depth.venueMicros.length)) {
            long lots = level.lots() * contract.lotSize();
            for (Child own : live) {
                lots -= own.order.side() == side && own.order.priceMicros() == level.priceMicros()
                        ? own.shownLots()
                        : 0;
            }
            if (lots > 0) {
                depth.venueMicros[levels.size()] = level.priceMicros();
                levels.add(new VenueBook.Level(conversion.toCommon(level.priceMicros()), lots));
            }
        }
        depth.levels = levels;
        return depth.bestMicros();
    }

    /** Removes what a child is about to take, so that no other goes for it before the next book. */
    void deplete(Side takerSide, long venueMicros, long lots) {
        Depth depth = depth(takerSide.opposite());
        List<VenueBook.Level> levels = new ArrayList<>(depth.levels.size());
        long left = lots;
        for (int i = 0; i < depth.levels.size(); i++) {
            VenueBook.Level level = depth.levels.get(i);
            long taken =
                    takerSide.sign() * (venueMicros - depth.venueMicros[i]) >= 0 ? Math.min(left, level.lots()) : 0;
            left -= taken;
            if (taken < level.lots()) {
                depth.venueMicros[levels.size()] = depth.venueMicros[i];
                levels.add(taken == 0 ? level : new VenueBook.Level(level.priceMicros(), level.lots() - taken));
            }
        }
        depth.levels = levels;
    }

    void countTrade(long nowNs, long priceMicros, long lots) {
        double kept = StrictMath.exp((outflowNs - nowNs) / OUTFLOW_MEMORY_NS);
        outflowLots[0] *= kept;
        outflowLots[1] *= kept;
        outflowLots[(priceMicros <= middleMicros ? Side.BUY : Side.SELL).ordinal()] += lots;
        outflowNs = nowNs;
    }

    /** The lots that should trade out of one side's queue in this time, at the last minute's rate. */
    double outflowLots(Side side, long nowNs, long durationNs) {
        double kept = StrictMath.exp((outflowNs - nowNs) / OUTFLOW_MEMORY_NS);
        return outflowLots[side.ordinal()] * kept * durationNs / OUTFLOW_MEMORY_NS;
    }

    long queueLots(Side side) {
        return depth(side).levels.isEmpty() ? 0 : depth(side).levels.getFirst().lots();
    }

    void countAttempt(long filledLots, long lots) {
        fillRatePpm += (Amounts.floor(filledLots, Amounts.MILLION, lots) - fillRatePpm) / SMOOTHING;
    }

    void countMarkout(long lossMicros) {
        adverseMicros += (lossMicros - adverseMicros) / SMOOTHING;
    }

    /** Whether it is a leg of a spread at its venue, which can then imply lots that its book does not show. */
    boolean isLeg() {
        return route.parts.values().stream()
                .filter(parts -> parts.stream().anyMatch(part -> part.lots() < 0))
                .flatMap(List::stream)
                .anyMatch(part -> part.symbol().equals(contract.symbol()));
    }
}
