package org.calx.broker.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.broker.evidence.Decision;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.ContKukanov;
import org.calx.broker.routing.Ladder;
import org.calx.broker.routing.Strategy;
import org.calx.broker.venue.VenuePort;
import org.calx.model.Side;

/** Where: which venues get the lots that are due. */
final class Selection {
    private final State state;
    private final Survey survey;
    private final Parent parent;

    Selection(State state, Survey survey) {
        this.state = state;
        this.survey = survey;
        parent = survey.parent;
    }

    /** Empty if the order must wait. */
    List<Slice> choose(long lots) {
        if (parent.market.isSpread) {
            return survey.lit.isEmpty() ? List.of() : List.of(whole(lots));
        }
        if (parent.awaitsMinimum()) {
            return parent.children.isEmpty() ? minimum(lots) : List.of();
        }
        List<Slice> slices =
                switch (parent.where()) {
                    case NAMED, LADDER, SUBSTITUTE -> sweep(survey.ladder(), lots);
                    case BEST_PRICE -> bestPrice(lots);
                    case BEST_NET -> bestNet(lots);
                    case SUREST -> sweep(survey.ladder(this::missCostMicros), lots);
                    case OFFSETTING -> sweep(survey.ladder(this::marginCostMicros), offsetLots(lots));
                    case SHORTEST_QUEUE -> rest(Comparator.comparingDouble(this::queueWait), lots);
                    case CHEAPEST_REST -> restCheapest(lots);
                    case SPLIT -> split(lots);
                    case DARK -> dark(lots);
                    case CROSS -> cross(lots);
                    case QUOTES -> bestQuote(lots);
                };
        return withoutEmpty(slices);
    }

    /** A spread goes to one venue at its limit, because its book does not show what the legs' books imply. */
    private Slice whole(long lots) {
        Survey.Offer offer = survey.lit.get(Math.max(0, survey.ladder().cheapestVenue(lots)));
        return new Slice(offer, lots, offer.venueLimitMicros(), !parent.isImmediate(), "");
    }

    /** Lets a stop or a close that finds nothing in the books try each venue for the lots that spreads imply there. */
    List<Slice> implied(long lots) {
        if (!state.hasIndependentOrders || parent.triggerMicros == 0 && !Exits.closes(state, parent)) {
            return List.of();
        }
        return withoutEmpty(survey.lit.stream()
                .filter(offer -> !hasMissed(offer) && offer.listing().isLeg())
                .limit(1)
                .map(offer -> Slice.take(offer, offer.fit(lots), offer.venueLimitMicros()))
                .toList());
    }

    /** Whether the venue has accepted a child at the order's worst price, and has not filled all of it. */
    private boolean hasMissed(Survey.Offer offer) {
        return parent.children.stream()
                .filter(child -> child.listing == offer.listing() && child.cause == null)
                .anyMatch(child ->
                        child.order.priceMicros() == offer.venueLimitMicros() && child.filledLots < child.lots);
    }

    private static List<Slice> withoutEmpty(List<Slice> slices) {
        List<Slice> kept = new ArrayList<>(slices);
        kept.removeIf(slice -> slice.lots() <= 0 || slice.venueMicros() <= 0);
        return kept;
    }

    private List<Slice> sweep(Ladder ladder, long lots) {
        List<Slice> slices = new ArrayList<>();
        boolean lurks = parent.strategy.when() == Strategy.When.AVAILABLE;
        if (ladder.sweep(lots) >= (lurks ? Math.min(lots, parent.parameters.minLots()) : 0)) {
            for (int venue = 0; venue < survey.lit.size(); venue++) {
                slices.add(taken(ladder, venue));
            }
        }
        return slices;
    }

    private Slice taken(Ladder ladder, int venue) {
        return Slice.take(survey.lit.get(venue), ladder.takenLots(venue), ladder.worstPrice(venue));
    }

    private List<Slice> bestPrice(long lots) {
        Ladder ladder = survey.ladder();
        ladder.cheapestVenue(lots);
        return IntStream.range(0, survey.lit.size())
                .mapToObj(venue -> taken(ladder, venue))
                .filter(slice -> slice.lots() > 0)
                .min(Comparator.comparingLong(slice -> parent.side.sign()
                        * slice.listing().depth(parent.side.opposite()).bestMicros()))
                .stream()
                .toList();
    }

    private List<Slice> bestNet(long lots) {
        Ladder ladder = survey.ladder();
        int venue = ladder.cheapestVenue(lots);
        boolean tooFew = venue < 0 || parent.how() == Strategy.How.ALL_OR_NONE && ladder.takenLots(venue) < lots;
        return tooFew ? List.of() : List.of(taken(ladder, venue));
    }

    /** Only one venue can promise a minimum, so it is the cheapest of those that show enough. */
    private List<Slice> minimum(long lots) {
        Ladder ladder = survey.ladder();
        ladder.cheapestVenue(lots);
        return IntStream.range(0, survey.lit.size())
                .filter(venue -> ladder.takenLots(venue) >= parent.conditions.minLots()
                        && survey.lit.get(venue).listing().route.offers(VenuePort.Feature.MIN_QUANTITY))
                .boxed()
                .min(Comparator.comparingLong(venue -> ladder.takenCostMicros(venue) / ladder.takenLots(venue)))
                .map(venue -> taken(ladder, venue))
                .stream()
                .toList();
    }

    private long missCostMicros(Listing listing) {
        long given = parent.parameters.missCostMicros();
        long miss = given > 0 ? given : 2 * parent.market.baseTickValueMicros();
        return Amounts.floor(miss, Amounts.MILLION - listing.fillRatePpm, Amounts.MILLION);
    }

    /** What the broker can still close at a venue by trading on this side. */
    private long offsetLots(Listing listing) {
        long lots = -parent.side.sign() * listing.positionLots;
        for (Child own : listing.live) {
            lots -= own.order.side() == parent.side ? own.openLots() : 0;
        }
        return lots;
    }

    /** At most the largest offset, so that the next round sees the positions that this one leaves. */
    private long offsetLots(long lots) {
        long largest = survey.lit.stream()
                .mapToLong(offer -> offsetLots(offer.listing()))
                .max()
                .orElse(0);
        return largest > 0 ? Math.min(lots, largest) : lots;
    }

    private long marginCostMicros(Listing listing) {
        return offsetLots(listing) > 0 ? 0 : 2 * parent.market.instrument().marginMicros();
    }

    private double queueWait(Survey.Offer offer) {
        double outflow = offer.listing().outflowLots(parent.side, state.nowNs, parent.parameters.durationNs());
        return offer.listing().queueLots(parent.side) / (1 + outflow);
    }

    /** By maker fee, plus what snipers have cost there. */
    List<Slice> restCheapest(long lots) {
        long units = state.policy().protection().antiSniping()
                ? parent.market.instrument().unitsPerLot()
                : 0;
        return withoutEmpty(rest(
                Comparator.comparingLong(
                        offer -> offer.listing().makerFeeMicros + Math.max(0, offer.listing().adverseMicros) * units),
                lots));
    }

    private List<Slice> rest(Comparator<Survey.Offer> preference, long lots) {
        return survey.lit.stream()
                .sorted(preference)
                .map(offer -> restAt(offer, lots))
                .filter(slice -> slice.lots() > 0 && slice.venueMicros() > 0)
                .limit(1)
                .toList();
    }

    private Slice restAt(Survey.Offer offer, long lots) {
        long price = Placement.restingPrice(state, parent, offer.listing());
        return Slice.rest(offer, lots, price == 0 ? 0 : parent.cap(price, offer.venueLimitMicros()));
    }

    private List<Slice> split(long lots) {
        if (survey.lit.isEmpty() || !parent.children.isEmpty()) {
            return parent.children.isEmpty() ? List.of() : restCheapest(lots);
        }
        double spread = parent.market.instrument().unitsPerLot()
                * (double) Math.max(parent.market.instrument().tickMicros(), best(Side.SELL) - best(Side.BUY));
        long fee = survey.lit.stream()
                .mapToLong(offer -> offer.listing().takerFeeMicros)
                .min()
                .orElseThrow();
        double penalty = parent.parameters.penaltyMicros() > 0 ? parent.parameters.penaltyMicros() : 2 * spread + fee;
        List<ContKukanov.Queue> queues = survey.lit.stream()
                .map(offer -> new ContKukanov.Queue(
                        offer.listing().queueLots(parent.side),
                        offer.listing().outflowLots(parent.side, state.nowNs, parent.deadlineNs() - state.nowNs),
                        -offer.listing().makerFeeMicros))
                .toList();
        long[] resting = ContKukanov.restingLots(lots, queues, spread / 2, fee, penalty);
        List<Slice> slices = withoutEmpty(IntStream.range(0, resting.length)
                .mapToObj(venue -> restAt(survey.lit.get(venue), resting[venue]))
                .toList());
        slices.addAll(sweep(
                survey.ladder(), lots - slices.stream().mapToLong(Slice::lots).sum()));
        return slices;
    }

    /** The best price of one side over the usable venues, or the mark. */
    private long best(Side side) {
        return survey.lit.stream()
                .map(offer -> offer.listing().depth(side).bestMicros())
                .filter(price -> price > 0)
                .max(Comparator.comparingLong(price -> side.sign() * price))
                .orElse(parent.market.markMicros);
    }

    private long middleAt(Survey.Offer offer) {
        return parent.cap(
                offer.listing().toVenue((best(Side.BUY) + best(Side.SELL)) / 2, parent.side), offer.venueLimitMicros());
    }

    /** Each pool once, one after the other, and only while a lit book gives a middle price. */
    private List<Slice> dark(long lots) {
        if (!parent.live.isEmpty() || survey.lit.isEmpty()) {
            return List.of();
        }
        return survey.dark.stream()
                .filter(offer -> parent.children.stream().noneMatch(child -> child.listing == offer.listing()))
                .filter(offer -> parent.parameters.minLots() == 1
                        || offer.listing().route.offers(VenuePort.Feature.MIN_QUANTITY))
                .map(offer -> Slice.take(offer, offer.fit(lots), middleAt(offer)))
                .filter(slice -> slice.lots() > 0)
                .limit(1)
                .toList();
    }

    /** Takes another client's exposed order, waits for one that is being exposed, or else shows this one. */
    private List<Slice> cross(long lots) {
        for (Survey.Offer offer : survey.lit) {
            for (Child other : offer.listing().live) {
                if (other.order.side() != parent.side
                        && other.parent.where() == Strategy.Where.CROSS
                        && other.rests()
                        && parent.side.sign() * (parent.venueLimitMicros() - other.priceMicros()) >= 0) {
                    boolean ready = survey.mayCross(other)
                            && parent.live.isEmpty()
                            && parent.side.sign() * (offer.venueLimitMicros() - other.order.priceMicros()) >= 0;
                    long crossed = ready ? offer.fit(Math.min(lots, other.openLots())) : 0;
                    return List.of(Slice.take(offer, crossed, other.order.priceMicros()));
                }
            }
        }
        return survey.lit.stream()
                .limit(1)
                .map(offer -> Slice.rest(offer, lots, middleAt(offer)))
                .toList();
    }

    private List<Slice> bestQuote(long lots) {
        Decision.Alternative sweep = survey.sweep(lots);
        long bestCost = sweep.lots() < lots ? Long.MAX_VALUE : sweep.netValueMicros();
        List<Slice> best = List.of();
        for (Parent.Quote quote : parent.quotes) {
            for (Survey.Offer offer : survey.lit) {
                Listing listing = offer.listing();
                if (listing != quote.listing()
                        || offer.fit(Math.min(lots, quote.lots())) < lots
                        || parent.side.sign() * (offer.venueLimitMicros() - quote.venueMicros()) < 0) {
                    continue;
                }
                long price = listing.conversion.toCommon(quote.venueMicros());
                long cost = lots
                        * (parent.side.sign()
                                        * price
                                        * parent.market.instrument().unitsPerLot()
                                + listing.takerFeeMicros);
                if (cost < bestCost) {
                    bestCost = cost;
                    best = List.of(new Slice(offer, lots, quote.venueMicros(), false, quote.id()));
                }
            }
        }
        return best;
    }
}
