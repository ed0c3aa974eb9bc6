package org.calx.broker.core;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.calx.broker.client.Instrument;
import org.calx.broker.evidence.Decision;
import org.calx.broker.routing.Ladder;
import org.calx.broker.routing.Strategy;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenuePort;
import org.calx.model.Side;

/** The venues that one order may use at this moment, and why it may not use the others. */
final class Survey {
    /**
     * A usable listing.
     *
     * @param venueLimitMicros the order's worst price there, at the venue's prices
     */
    record Offer(Listing listing, long venueLimitMicros, long capacityLots) {
        /** As many of these lots as the venue can take. */
        long fit(long lots) {
            long fitting = Math.min(lots, capacityLots);
            return fitting - fitting % listing.contract.lotSize();
        }
    }

    final Parent parent;
    final List<Offer> lit = new ArrayList<>();
    final List<Offer> dark = new ArrayList<>();
    /** Whether the broker keeps the order from one of its venues, or short of its limit there. */
    boolean isHeldBack;

    private final List<Decision.Exclusion> excluded = new ArrayList<>();
    private final State state;
    private final Ladder ladder;
    /** Whether the order closes, and the usual routes cannot fill it. */
    private boolean needsExit;

    Survey(State state, Ladder ladder, Parent parent) {
        this.state = state;
        this.ladder = ladder;
        this.parent = parent;
        collect();
        long wantedLots = parent.lots - parent.filledLots;
        if (Exits.closes(state, parent) && ladder().sweep(wantedLots) < wantedLots) {
            needsExit = true;
            lit.clear();
            dark.clear();
            excluded.clear();
            collect();
        }
    }

    /** What keeps the order from each venue that it may not use; empty if it may use all. */
    String obstacles() {
        return excluded.stream()
                .map(each -> each.venue() + ": " + each.reason())
                .collect(Collectors.joining("; "));
    }

    private void collect() {
        isHeldBack = false;
        for (Listing listing : parent.market.listings) {
            String obstacle = obstacle(listing);
            Offer offer = obstacle.isEmpty() ? new Offer(listing, venueLimit(listing), capacityLots(listing)) : null;
            if (offer == null || offer.fit(Long.MAX_VALUE) <= 0) {
                String full = listing.status == Listing.Status.PROBING ? "waiting for the probe" : "no funds";
                excluded.add(new Decision.Exclusion(listing.route.name(), offer == null ? obstacle : full));
                isHeldBack |= suits(parent, listing.route);
            } else {
                (listing.route.venue.dark() ? dark : lit).add(offer);
            }
        }
    }

    private String obstacle(Listing listing) {
        Route route = listing.route;
        if (route.status != Route.Status.READY) {
            return route.status.name().toLowerCase(Locale.ROOT);
        } else if (!listing.fault.isEmpty()) {
            return listing.fault;
        } else if (!route.accountOf(parent.client).isUsable()) {
            return "the client's account cannot be used";
        } else if (route.follows && !route.hasToday && parent.isDayOrder()) {
            return "its business date is not known yet";
        } else if (state.nowNs
                < Math.max(listing.rejectedUntilNs, parent.pausedUntilNs.getOrDefault(route.name(), 0L))) {
            return "has just rejected an order";
        } else if (parent.where() == Strategy.Where.NAMED && !route.name().equals(parent.parameters.venue())) {
            return "not the client's venue";
        } else if (!supports(parent.where(), parent.how(), route)) {
            return "does not support the strategy";
        } else if (listing.flooded) {
            return "abnormal traffic";
        } else if (route.venue.dark() || listing.isTrusted() || needsExit && listing.takesOnlyExits()) {
            return "";
        }
        return listing.status == Listing.Status.NO_BOOK ? "no book" : listing.reason;
    }

    /** Whether an order's terms allow a venue. */
    static boolean suits(Parent parent, Route route) {
        return supports(parent.where(), parent.how(), route)
                && (parent.where() != Strategy.Where.NAMED || route.name().equals(parent.parameters.venue()));
    }

    private static boolean supports(Strategy.Where where, Strategy.How how, Route route) {
        return (where == Strategy.Where.DARK || !route.venue.dark())
                && (where != Strategy.Where.CROSS || route.offers(VenuePort.Feature.SELF_MATCH))
                && (how != Strategy.How.ALL_OR_NONE || route.offers(VenuePort.Feature.FILL_OR_KILL))
                && (how != Strategy.How.AUCTION || route.offers(VenuePort.Feature.AT_CLOSE));
    }

    /** Stays a tick away from the broker's opposite orders that it may not cross, unless those would keep it from a trade. */
    private long venueLimit(Listing listing) {
        long wanted = listing.toVenue(parent.venueLimitMicros(), parent.side);
        long limit = wanted;
        for (Child own : listing.live) {
            if (isInTheWay(own) && !givesWay(own) && !tradesBehind(own, wanted)) {
                limit = parent.cap(limit, own.order.priceMicros() - parent.side.sign() * listing.contract.tickMicros());
            }
        }
        isHeldBack |= limit != wanted;
        return limit;
    }

    /** Whether a child waits for the closing auction, and so must move for an order that can trade before it. */
    private boolean givesWay(Child own) {
        return state.hasIndependentOrders
                && own.order.type() == ChildOrder.Type.AT_CLOSE
                && parent.how() != Strategy.How.AUCTION;
    }

    /** Whether a child is on the other side, and may not trade with this order. */
    boolean isInTheWay(Child own) {
        if (own.order.side() == parent.side || !own.rests() && own.status != Child.Status.HELD) {
            return false;
        }
        if (!state.hasIndependentOrders) {
            return !mayCross(own);
        }
        boolean meetsInAuction = own.order.type() == ChildOrder.Type.AT_CLOSE || parent.how() == Strategy.How.AUCTION;
        boolean isExposed = state.nowNs - Math.max(own.order.sentNs(), own.acknowledgedNs)
                >= state.policy().exposureNs();
        return !mayMatch(own) || !meetsInAuction && !isExposed;
    }

    /** Whether the order would take outside lots at a child's price or beyond it. A spread's book does not show its implied lots. */
    private boolean tradesBehind(Child own, long venueLimitMicros) {
        boolean takes = parent.how().takes()
                || parent.where() == Strategy.Where.SPLIT && parent.children.isEmpty()
                || parent.how() == Strategy.How.SLICES && parent.limitMicros != 0;
        boolean trades = parent.market.isSpread && parent.isImmediate();
        Listing.Depth depth = own.listing.depth(own.order.side());
        for (int i = 0; i < depth.levels.size(); i++) {
            trades |= parent.reaches(venueLimitMicros, depth.venueMicros[i])
                    && parent.reaches(depth.venueMicros[i], own.order.priceMicros());
        }
        return state.hasIndependentOrders && takes && trades;
    }

    /** Another client's exposed order that this one's limit reaches, as a slice that takes it. @param beforeId of the youngest child to consider */
    List<Slice> crossing(long lots, long beforeId) {
        Offer best = null;
        Child taken = null;
        for (Offer offer : lit) {
            for (Child own : offer.listing().live) {
                boolean isReached = own.order.side() != parent.side
                        && own.order.id() < beforeId
                        && own.openLots() > 0
                        && !own.cancelWanted
                        && mayCross(own)
                        && parent.side.sign() * (offer.venueLimitMicros() - own.order.priceMicros()) >= 0
                        && offer.fit(lots) > 0;
                if (isReached
                        && (taken == null || parent.side.sign() * (taken.priceMicros() - own.priceMicros()) > 0)) {
                    best = offer;
                    taken = own;
                }
            }
        }
        return taken == null
                ? List.of()
                : List.of(Slice.take(best, best.fit(Math.min(lots, taken.openLots())), taken.order.priceMicros()));
    }

    private boolean mayMatch(Child own) {
        return own.listing.route.offers(VenuePort.Feature.SELF_MATCH)
                && Collections.disjoint(own.parent.owners, parent.owners);
    }

    boolean mayCross(Child own) {
        return mayMatch(own)
                && own.status == Child.Status.WORKING
                && own.order.type() == ChildOrder.Type.LIMIT
                && (state.hasIndependentOrders || own.order.displayLots() == 0)
                && state.nowNs - own.acknowledgedNs >= state.policy().exposureNs();
    }

    /** Venues do not net against each other, so each needs the broker's funds for its own position. */
    private long capacityLots(Listing listing) {
        if (needsExit) {
            return Long.MAX_VALUE;
        }
        if (listing.status == Listing.Status.PROBING) {
            return listing.live.isEmpty() ? listing.contract.lotSize() : 0;
        }
        Route route = listing.route;
        Instrument instrument = listing.market.instrument();
        // With one venue, the order's acceptance has checked its exact requirement.
        boolean isChecked = route.cover != null
                && state.followed.size() == 1
                && Margins.isScanned(listing.market)
                && StressedBook.stress(listing.market) != null;
        if (isChecked
                || route.account == null
                || instrument.marginMicros() == 0
                || route.accountOf(parent.client).isClients()) {
            return Long.MAX_VALUE;
        }
        long funds = state.convert(route.account.availableMicros(), route.venue.currency(), instrument.currency());
        long clientLots = route.clientLots(listing);
        long exposure = parent.side.sign() * (listing.positionLots - clientLots);
        for (Child own : route.live) {
            if (own.account.isClients()) {
                continue;
            }
            Instrument other = own.listing.market.instrument();
            if (own.listing != listing) {
                funds -= state.convert(own.openLots() * other.marginMicros(), other.currency(), instrument.currency());
            } else if (own.order.side() == parent.side) {
                exposure += own.openLots();
            }
        }
        return Math.max(0, funds) / instrument.marginMicros() + Math.abs(listing.fundedLots - clientLots) - exposure;
    }

    /** The levels within the order's limit. Venues have their indices in {@link #lit}. */
    Ladder ladder(ToLongFunction<Listing> surchargeMicros) {
        ladder.clear();
        int sign = parent.side.sign();
        long units = parent.market.instrument().unitsPerLot();
        for (Offer offer : lit) {
            ladder.addVenue(offer.listing().contract.lotSize());
            long extra = offer.listing().takerFeeMicros + surchargeMicros.applyAsLong(offer.listing());
            Listing.Depth depth = offer.listing().depth(parent.side.opposite());
            long room = offer.capacityLots();
            for (int i = 0; i < depth.levels.size() && room > 0; i++) {
                VenueBook.Level level = depth.levels.get(i);
                if (sign * (offer.venueLimitMicros() - depth.venueMicros[i]) < 0) {
                    break;
                }
                ladder.add(
                        sign * level.priceMicros() * units + extra, depth.venueMicros[i], Math.min(room, level.lots()));
                room -= level.lots();
            }
        }
        return ladder;
    }

    Ladder ladder() {
        return ladder(_ -> 0);
    }

    /** What a sweep would get. Its value is a cost, so it is negative for a seller. */
    Decision.Alternative sweep(long lots) {
        return sweep(ladder(), lots, 1);
    }

    private Decision.Alternative sweep(Ladder merged, long lots, int sign) {
        long taken = merged.sweep(lots);
        long cost = 0;
        for (int venue = 0; venue < lit.size(); venue++) {
            cost += merged.takenCostMicros(venue);
        }
        return new Decision.Alternative("sweep", taken, sign * cost);
    }

    /** The evidence, before any child has changed the books. The caller adds the children. */
    Decision decision(long lots) {
        List<Decision.Book> books = new ArrayList<>();
        List<Decision.Alternative> alternatives = new ArrayList<>();
        Ladder merged = ladder();
        merged.cheapestVenue(lots);
        for (int venue = 0; venue < lit.size(); venue++) {
            Listing listing = lit.get(venue).listing();
            books.add(new Decision.Book(
                    listing.route.name(),
                    state.nowNs - listing.bookNs,
                    listing.takerFeeMicros,
                    listing.depth(Side.BUY).levels,
                    listing.depth(Side.SELL).levels));
            alternatives.add(new Decision.Alternative(
                    listing.route.name(), merged.takenLots(venue), parent.side.sign() * merged.takenCostMicros(venue)));
        }
        alternatives.add(sweep(merged, lots, parent.side.sign()));
        return new Decision(
                parent.id,
                state.nowNs,
                state.setupVersion,
                parent.strategy.label(),
                lots,
                books,
                excluded,
                alternatives,
                new ArrayList<>());
    }
}
