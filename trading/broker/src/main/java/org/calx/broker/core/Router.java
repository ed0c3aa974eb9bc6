package org.calx.broker.core;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.broker.client.Execution;
import org.calx.broker.client.OrderView;
import org.calx.broker.evidence.Decision;
import org.calx.broker.internal.Conditions;
import org.calx.broker.routing.Ladder;
import org.calx.broker.routing.Strategy;
import org.calx.broker.setup.Setup;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenuePort;

/** Works an order: puts its schedule, selection and placement together, and records each decision. */
final class Router {
    /** How long a market order looks for liquidity once all of it is due. */
    private static final long MARKET_PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    private static final int KEPT_DECISIONS = 20;

    private final State state;
    private final Children children;
    private final Booking booking;
    private final Ladder ladder = new Ladder();

    Router(State state, Children children, Booking booking) {
        this.state = state;
        this.children = children;
        this.booking = booking;
    }

    Survey survey(Parent parent) {
        return new Survey(state, ladder, parent);
    }

    void work(Market market) {
        if (!market.open.isEmpty()) {
            List.copyOf(market.open).forEach(this::work);
        }
    }

    void work(Parent parent) {
        if (parent.spread != null) {
            work(parent.spread);
            return;
        }
        boolean wasOvertaking = parent.market.overtaking.remove(parent);
        // The jump that triggers a stop may also lock its routes, and it must not give up meanwhile.
        boolean isHeld = parent.awaitsTrigger
                || parent.triggerMicros > 0 && survey(parent).lit.isEmpty();
        if (isHeld || wasOvertaking || isUnfinishedStop(parent) || isHeldClose(parent)) {
            parent.startedNs = state.nowNs;
        }
        if (isHeld && !parent.awaitsTrigger) {
            explain(survey(parent));
        }
        isHeld |= Exits.awaitsDisplaced(state, parent);
        if (parent.end == null && !settle(parent) && !isHeld) {
            advance(parent);
            maintain(parent);
            long dueLots = Schedule.targetLots(state, parent) - parent.filledLots - parent.committedLots();
            state.wakeAt(parent.notBeforeNs);
            if (dueLots > 0 && state.nowNs >= parent.notBeforeNs) {
                route(parent, dueLots);
            }
            boolean missedMinimum = parent.awaitsMinimum() && parent.live.isEmpty();
            if ((parent.isImmediate() || missedMinimum)
                    && !parent.market.overtaking.contains(parent)
                    && !isUnfinishedStop(parent)) {
                parent.giveUp(missedMinimum ? "no venue has filled min_quantity" : "immediate or cancel");
                settle(parent);
            }
        }
    }

    /** Whether a stop's failure to fill could be the broker's doing, or is not known yet. */
    private boolean isUnfinishedStop(Parent parent) {
        return parent.isKeptStop(state) && (!parent.live.isEmpty() || survey(parent).isHeldBack);
    }

    /** Whether the broker holds back a market order that closes. A reconnect can take longer than that order's patience. */
    private boolean isHeldClose(Parent parent) {
        return state.hasIndependentOrders
                && parent.limitMicros == 0
                && Exits.closes(state, parent)
                && survey(parent).isHeldBack;
    }

    /**
     * Cancels the opposite children that slices would reach and may not cross. They rest again once the slices have been sent.
     *
     * @return whether the slices must wait
     */
    private boolean awaitsWay(Survey survey, List<Slice> slices) {
        Parent parent = survey.parent;
        List<Child> reached = new ArrayList<>();
        for (Slice slice : slices) {
            if (slice.rests() && parent.market.overtaking.stream().anyMatch(other -> other.side != parent.side)) {
                return true;
            }
            for (Child own : slice.listing().live) {
                boolean canMeet = slice.rests() || own.order.type() == ChildOrder.Type.LIMIT;
                if (canMeet && survey.isInTheWay(own) && parent.reaches(slice.venueMicros(), own.order.priceMicros())) {
                    reached.add(own);
                }
            }
        }
        if (!reached.isEmpty()) {
            parent.market.overtaking.add(parent);
            reached.stream().filter(Child::rests).forEach(children::cancel);
        }
        return !reached.isEmpty();
    }

    /** Carries out a cancel or a replacement as far as the venues allow. @return whether the order may not route */
    private boolean settle(Parent parent) {
        if (state.nowNs >= expiryNs(parent)) {
            parent.giveUp("no liquidity within the price band");
        }
        if (parent.conditions.expireMs() > 0
                && TimeUnit.NANOSECONDS.toMillis(state.nowNs) >= parent.conditions.expireMs()) {
            parent.stop(Conditions.TIME_PASSED);
        }
        if (parent.isDayOrder() && DayEnd.session(state, parent.market) > parent.session) {
            parent.stop(OrderView.END_OF_DAY);
        }
        if (parent.cancelReason.isEmpty() && parent.replacement == null) {
            return false;
        }
        boolean isCut = isCut(parent);
        if (isCut) {
            children.cutTo(parent, parent.replacement.lots());
        } else if (!parent.isImmediate()) {
            children.cancelAll(parent.live);
        }
        if (!parent.live.isEmpty()
                && !(isCut && parent.filledLots + parent.committedLots() <= parent.replacement.lots())) {
            return true;
        }
        if (parent.cancelReason.isEmpty()) {
            parent.clientOrderId = parent.replacement.clientOrderId();
            parent.lots = Math.max(parent.filledLots, parent.replacement.lots());
            parent.limitMicros = parent.replacement.limitMicros();
            parent.worstMicros = isCut ? parent.worstMicros : Intake.worstMicros(parent, parent.limitMicros);
            parent.replacement = null;
            parent.wasAccepted &= isCut;
            parent.pausedUntilNs.clear();
            parent.end = parent.filledLots == parent.lots ? Parent.Snapshot.of(parent.market, state.nowNs) : null;
            booking.emit(parent, Execution.Type.REPLACED);
            for (Parent leg : parent.legs) {
                leg.lots = leg.ratio * parent.lots;
                leg.end = parent.end;
                booking.emit(leg, Execution.Type.REPLACED);
            }
            if (parent.end == null) {
                return false;
            }
        }
        booking.finish(parent);
        return true;
    }

    /** A replacement that keeps the limit and adds no lots leaves the children their places in the queue. */
    private boolean isCut(Parent parent) {
        return !state.isLegacy
                && parent.cancelReason.isEmpty()
                && parent.replacement.limitMicros() == parent.limitMicros
                && parent.replacement.lots() <= parent.lots;
    }

    private static long expiryNs(Parent parent) {
        if (parent.limitMicros != 0 || !parent.how().takes()) {
            return Long.MAX_VALUE;
        }
        return switch (parent.strategy.when()) {
            case NOW -> parent.startedNs + MARKET_PATIENCE_NS;
            case AVAILABLE, VOLUME_SHARE -> Long.MAX_VALUE;
            case THEN_SWEEP, EVEN, VOLUME_CURVE, IMPACT -> parent.deadlineNs() + MARKET_PATIENCE_NS;
        };
    }

    /** Moves an order with a deadline on to its sweep. */
    private void advance(Parent parent) {
        if (parent.strategy.when() != Strategy.When.THEN_SWEEP || parent.sweeping) {
            return;
        }
        state.wakeAt(parent.deadlineNs());
        boolean over = state.nowNs >= parent.deadlineNs();
        long lots = parent.lots - parent.filledLots;
        if (parent.where() == Strategy.Where.QUOTES && !parent.quotesRequested) {
            over = !requestQuotes(parent, lots);
        } else if (parent.where() == Strategy.Where.QUOTES && over) {
            route(parent, lots);
        } else if (parent.where() == Strategy.Where.DARK && parent.live.isEmpty()) {
            over |= new Selection(state, survey(parent)).choose(lots).isEmpty();
        }
        if (over) {
            parent.sweeping = true;
            children.cancelAll(parent.live);
        }
    }

    private boolean requestQuotes(Parent parent, long lots) {
        for (Survey.Offer offer : survey(parent).lit) {
            Listing listing = offer.listing();
            if (listing.route.offers(VenuePort.Feature.QUOTE_REQUESTS) && offer.fit(lots) == lots) {
                Setup.Contract contract = listing.contract;
                parent.quotesRequested = true;
                state.call(
                        listing.route,
                        port -> port.requestQuotes(
                                parent.id, contract.symbol(), parent.side, lots / contract.lotSize()));
            }
        }
        return parent.quotesRequested;
    }

    /** Cancels resting children that should be elsewhere; their lots are routed again once the venue confirms. */
    private void maintain(Parent parent) {
        for (Child child : parent.live) {
            if (child.status == Child.Status.WORKING
                    && child.rests()
                    && child.listing.isTrusted()
                    && isMisplaced(child)) {
                children.cancel(child);
            }
        }
    }

    private boolean isMisplaced(Child child) {
        Parent parent = child.parent;
        if (!state.isLegacy && isHeldBack(child)) {
            return true;
        }
        if (parent.how().takes()) {
            return new Selection(state, survey(parent))
                    .choose(child.openLots()).stream().anyMatch(slice -> slice.listing() != child.listing);
        }
        if (parent.how() != Strategy.How.PEG) {
            return false;
        }
        long wanted = Placement.restingPrice(state, parent, child.listing);
        if (wanted == 0 || wanted == child.order.priceMicros()) {
            return false;
        }
        // An opposite order of the broker may be what keeps it from the price.
        return survey(parent).lit.stream()
                .filter(offer -> offer.listing() == child.listing)
                .noneMatch(offer -> parent.cap(wanted, offer.venueLimitMicros()) == child.order.priceMicros());
    }

    /** Whether a child rests short of its limit, or apart from another client's order, for a reason that has passed. */
    private boolean isHeldBack(Child child) {
        Parent parent = child.parent;
        boolean restsAtLimit = parent.how().takes()
                || parent.how() == Strategy.How.SLICES && parent.limitMicros != 0
                || parent.how() == Strategy.How.AUCTION && state.hasIndependentOrders;
        if (!restsAtLimit) {
            return false;
        }
        Survey survey = survey(parent);
        for (Survey.Offer offer : survey.lit) {
            if (offer.listing() == child.listing
                    && parent.side.sign() * (offer.venueLimitMicros() - child.order.priceMicros()) > 0) {
                return true;
            }
        }
        return parent.how().takes()
                && !survey.crossing(child.openLots(), child.order.id()).isEmpty();
    }

    private void route(Parent parent, long lots) {
        boolean collectsQuotes = parent.where() == Strategy.Where.QUOTES && state.nowNs < parent.deadlineNs();
        if (collectsQuotes || parent.how() == Strategy.How.SLICES && !parent.live.isEmpty()) {
            return;
        }
        Survey survey = survey(parent);
        Selection selection = new Selection(state, survey);
        List<Slice> slices = selection.choose(lots);
        boolean triesImpliedLots = false;
        if (slices.isEmpty() && parent.awaitsMinimum()) {
            explain(survey);
            return;
        }
        if (slices.isEmpty()
                && !state.isLegacy
                && parent.how().takes()
                && (parent.sweeping || parent.strategy.when() == Strategy.When.NOW)
                && parent.how() != Strategy.How.ALL_OR_NONE
                && parent.live.stream().allMatch(Child::rests)) {
            slices = survey.crossing(lots, Long.MAX_VALUE);
            if (slices.isEmpty() && !restsRemainder(parent)) {
                slices = selection.implied(lots);
                triesImpliedLots = true;
            }
        }
        if (slices.isEmpty() && restsRemainder(parent)) {
            slices = selection.restCheapest(lots);
        }
        if (slices.isEmpty()) {
            explain(survey);
            return;
        }
        parent.unsentReason = "";
        if (state.hasIndependentOrders && awaitsWay(survey, slices)) {
            return;
        }
        Decision decision = survey.decision(lots);
        long slowestNs = 0;
        for (Slice slice : slices) {
            slowestNs = Math.max(slowestNs, slice.listing().route.venue.latencyNs());
        }
        for (Slice slice : slices) {
            Child child = children.place(parent, slice.listing(), Placement.order(state, parent, slice, slowestNs));
            child.triesImpliedLots = triesImpliedLots;
            decision.children()
                    .add(new Decision.Placed(
                            child.order.id(),
                            slice.listing().route.name(),
                            child.order.type(),
                            child.lots,
                            child.priceMicros()));
        }
        state.decisions.add(decision);
        parent.recentDecisions.add(decision);
        if (parent.recentDecisions.size() > KEPT_DECISIONS) {
            parent.recentDecisions.remove(1);
        }
    }

    /**
     * Lets the house fill a close that would have traded but for the broker's lack of funds. The client gets no better than the mark, so a
     * friend's quote takes nothing from the house.
     */
    void offerToHouse(Child rejected) {
        Parent parent = rejected.parent;
        if (!Exits.closes(state, parent) || !state.exitRules.houseFills() || rejected.rests()) {
            return;
        }
        int sign = parent.side.sign();
        long priceMicros = sign * Math.max(sign * rejected.priceMicros(), sign * parent.market.markMicros);
        long lots = Math.min(rejected.lots, parent.lots - parent.filledLots - parent.committedLots());
        boolean isWanted = parent.replacement == null
                && (parent.cancelReason.isEmpty() || parent.isImmediate())
                && sign * (parent.venueLimitMicros() - priceMicros) >= 0;
        if (isWanted
                && !rejected.triesImpliedLots
                && lots > 0
                && survey(parent).ladder().sweep(lots) == 0) {
            booking.fillFromHouse(parent, lots, priceMicros);
            rejected.listing.route.flag(
                    "exit " + rejected.order.id(),
                    "of %s lacked funds at the venue, so the house took %d lots of %s; deposit there, and close them"
                            .formatted(parent.client.name(), lots, parent.market.name()));
        }
    }

    /** Notes why nothing of an order that is due is at a venue. */
    private void explain(Survey survey) {
        Parent parent = survey.parent;
        String text = survey.obstacles();
        if (state.exitRules == null || !parent.live.isEmpty()) {
            parent.unsentReason = "";
        } else if (text.isEmpty()) {
            parent.unsentReason = Parent.NO_PRICE;
        } else {
            String answer = parent.children.isEmpty() ? "" : parent.children.getLast().reason;
            parent.unsentReason = "not sent to " + text + (answer.isEmpty() ? "" : " (last answer: " + answer + ")");
        }
    }

    /** Whether what a limit order cannot take is shown at a venue. */
    private static boolean restsRemainder(Parent parent) {
        return parent.limitMicros > 0
                && (parent.sweeping || parent.strategy.when() == Strategy.When.NOW)
                && parent.how().takes()
                && parent.how() != Strategy.How.ALL_OR_NONE
                && !parent.isImmediate()
                && parent.live.stream().allMatch(Child::rests);
    }
}
