package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.model.SelfMatch;
import org.calx.model.Side;

/** Copies of resting orders that are filled without consequence, with the cuts and the protection that real fills would bring. */
final class ModelPaper {
    private static final class Copy {
        private final ModelOrder order;
        private long remainingLots;
        private long shownLots;

        private Copy(ModelOrder order, long remainingLots, long shownLots) {
            this.order = order;
            this.remainingLots = remainingLots;
            this.shownLots = shownLots;
        }
    }

    private final ModelState state;

    /** Both sides, each in its priority order. */
    private final List<Copy> queue = new ArrayList<>();

    private final Map<List<Object>, Long> boughtLots = new HashMap<>();
    private final Map<ModelQuoteGroup, ModelQuoteGroup> groups = new HashMap<>();

    private final Set<ModelQuoteGroup> unsure = new HashSet<>();

    private ModelPaper(ModelState state) {
        this.state = state;
    }

    private ModelPaper add(List<ModelOrder> orders) {
        orders.forEach(order -> queue.add(new Copy(order, order.remainingLots, order.shownLots)));
        return this;
    }

    private Copy first(Side side) {
        return queue.stream()
                .filter(copy -> copy.order.side == side)
                .findFirst()
                .orElse(null);
    }

    /** Takes lots off an order; when its portion is used up the next one goes behind all others of the price. */
    private void take(Copy copy, long lots) {
        copy.remainingLots -= lots;
        copy.shownLots -= lots;
        if (copy.shownLots <= 0) {
            int at = queue.indexOf(copy);
            queue.remove(at);
            while (at < queue.size()
                    && queue.get(at).order.instrument == copy.order.instrument
                    && queue.get(at).order.side == copy.order.side
                    && queue.get(at).order.priceTicks == copy.order.priceTicks) {
                at++;
            }
            copy.shownLots = Math.min(copy.order.displayLots, copy.remainingLots);
            if (copy.remainingLots > 0) {
                queue.add(at, copy);
            }
        }
    }

    /** Books a fill; a group that reaches a limit loses its orders. */
    private void fill(ModelOrder order, long lots) {
        book(order, lots);
        ModelQuoteGroup group = ModelQuotes.groupOf(state, order);
        if (group != null
                && groups.computeIfAbsent(group, ModelQuoteGroup::copy)
                        .isReachedBy(state.nowNs, order, lots, state.instruments)) {
            queue.removeIf(other -> ModelQuotes.groupOf(state, other.order) == group);
        }
    }

    private void book(ModelOrder order, long lots) {
        ModelInstrument instrument = order.instrument;
        for (ModelInstrument leg :
                instrument.isSpread() ? List.of(instrument.first, instrument.second) : List.of(instrument)) {
            long legLots = instrument.isSpread() ? lots * instrument.legLots(leg) : lots;
            boughtLots.merge(
                    List.of(order.accountId, leg),
                    order.side.sign() * (leg == instrument.second ? -legLots : legLots),
                    Long::sum);
        }
    }

    /** Copies of the books that orders in these instruments can reach, directly or through a spread. */
    static ModelPaper around(ModelState state, List<ModelInstrument> instruments) {
        Set<ModelInstrument> reached = new LinkedHashSet<>(instruments);
        for (ModelInstrument instrument : instruments) {
            for (ModelInstrument spread : instrument.isSpread() ? List.of(instrument) : instrument.spreads) {
                reached.addAll(List.of(spread, spread.first, spread.second));
            }
        }
        ModelPaper paper = new ModelPaper(state);
        reached.forEach(instrument -> paper.add(instrument.bids).add(instrument.asks));
        return paper;
    }

    /** Trades an order with direct and implied orders, until it meets one that may be gone for lack of margin. @return the lots traded */
    long sweep(ModelMargin margin, ModelOrder order, long limitTicks, long most) {
        long traded = 0;
        long left = order.remainingLots;
        long fills = 0;
        while (left > 0 && fills < most) {
            List<Copy> met = next(order, limitTicks);
            if (met.isEmpty()
                    || met.stream().anyMatch(copy -> unsure.contains(ModelQuotes.groupOf(state, copy.order)))) {
                break;
            }
            fills += met.size();
            long lots = met.stream().mapToLong(copy -> copy.shownLots).reduce(left, Math::min);
            Copy own = met.stream()
                    .filter(copy -> ModelSelfTrades.isPrevented(order, copy.order))
                    .findFirst()
                    .orElse(null);
            if (own == null) {
                trade(margin, order, met, lots);
                traded += lots;
                left -= lots;
            } else if (order.selfMatch == SelfMatch.DECREMENT) {
                take(own, lots);
                left -= lots;
            } else if (order.selfMatch == SelfMatch.CANCEL_RESTING) {
                queue.remove(own);
            } else {
                break;
            }
        }
        return traded;
    }

    private void trade(ModelMargin margin, ModelOrder incoming, List<Copy> met, long lots) {
        met.forEach(copy -> take(copy, lots));
        for (Copy copy : met) {
            fill(copy.order, lots);
            ModelQuoteGroup group = ModelQuotes.groupOf(state, copy.order);
            if (group != null
                    && group.isCapped(copy.order.instrument)
                    && margin.isShortInFull(group.accountId, copy.order.instrument.product.spec.currency())) {
                unsure.add(group);
            }
        }
        book(incoming, lots);
        cutToPositions();
    }

    /** The one or two resting orders of the next trade; none if the limit does not reach them. */
    private List<Copy> next(ModelOrder order, long limitTicks) {
        Side opposite = order.side.opposite();
        Long ownTicks = bestTicks(order.instrument, opposite);
        ModelOffer offer = ModelOffer.best(order.instrument, opposite, this::bestTicks);
        if (offer == null || !offer.isBetterThan(ownTicks)) {
            return ownTicks != null && ModelInstrument.reaches(order.side, limitTicks, ownTicks)
                    ? List.of(first(order.instrument, opposite))
                    : List.of();
        }
        ModelInstrument spread = offer.spread();
        return Stream.of(spread, spread.first, spread.second)
                .filter(each ->
                        each != order.instrument && ModelInstrument.reaches(order.side, limitTicks, offer.ticks()))
                .map(each ->
                        first(each, each == spread.first ? offer.spreadSide().opposite() : offer.spreadSide()))
                .toList();
    }

    private Long bestTicks(ModelInstrument instrument, Side side) {
        Copy first = first(instrument, side);
        return first == null ? null : Long.valueOf(first.order.priceTicks);
    }

    private Copy first(ModelInstrument instrument, Side side) {
        return queue.stream()
                .filter(copy -> copy.order.instrument == instrument && copy.order.side == side)
                .findFirst()
                .orElse(null);
    }

    private void cutToPositions() {
        for (Copy copy : queue) {
            ModelOrder order = copy.order;
            if (order.reduceOnly && state.isOpenVenue) {
                long positionLots = order.instrument.positionLots(order.accountId)
                        + boughtLots.getOrDefault(List.of(order.accountId, order.instrument), 0L);
                copy.remainingLots = Math.clamp(-order.side.sign() * positionLots, 0, copy.remainingLots);
                copy.shownLots = Math.min(copy.shownLots, copy.remainingLots);
            }
        }
        queue.removeIf(copy -> copy.remainingLots == 0);
    }

    /** A fill of a resting order with an incoming one, whose account is the other side of it. */
    private void fillWith(ModelOrder incoming, ModelOrder resting, long lots) {
        fill(resting, lots);
        book(incoming, lots);
        cutToPositions();
    }

    /** What others would trade with an order at once up to a limit, in so many fills at most. */
    static long matchableLots(ModelState state, ModelMargin margin, ModelOrder order, long limitTicks, long most) {
        ModelPaper paper = new ModelPaper(state).add(order.instrument.side(order.side.opposite()));
        paper.queue.removeIf(copy -> !ModelInstrument.reaches(order.side, limitTicks, copy.order.priceTicks));
        Set<ModelQuoteGroup> unsure = paper.unsure;
        long lots = 0;
        long left = order.remainingLots;
        for (int step = 0; step < most && left > 0 && !paper.queue.isEmpty(); step++) {
            Copy first = paper.queue.getFirst();
            if (!ModelSelfTrades.isPrevented(order, first.order)) {
                ModelQuoteGroup group = ModelQuotes.groupOf(state, first.order);
                // A second order of a group whose account may be short of margin after the first is no promise, and
                // still a fill.
                boolean counts = (state.isOpenVenue || !first.order.reduceOnly) && !unsure.contains(group);
                long both = counts ? Math.min(left, first.shownLots) : first.shownLots;
                lots += counts ? both : 0;
                left -= counts ? both : 0;
                paper.take(first, both);
                paper.fillWith(order, first.order, both);
                if (group != null
                        && group.isCapped(first.order.instrument)
                        && margin.isShortInFull(group.accountId, first.order.instrument.product.spec.currency())) {
                    unsure.add(group);
                }
            } else if (order.selfMatch == SelfMatch.DECREMENT) {
                long both = Math.min(left, state.isOpenVenue ? first.shownLots : first.remainingLots);
                left -= both;
                paper.take(first, both);
            } else if (order.selfMatch == SelfMatch.CANCEL_RESTING) {
                paper.queue.removeFirst();
            } else {
                break;
            }
        }
        return lots;
    }

    /** With how many lots each of these orders shares a price: what it would still show if those before it were filled. */
    static Map<ModelOrder, Long> weights(ModelState state, ModelOrder incoming, List<ModelOrder> sharing) {
        Map<ModelOrder, Long> weights = new HashMap<>();
        sharing.forEach(order -> weights.put(order, state.isOpenVenue ? 0 : order.shownLots));
        ModelPaper paper = new ModelPaper(state).add(sharing);
        while (state.isOpenVenue && !paper.queue.isEmpty()) {
            Copy first = paper.queue.removeFirst();
            weights.put(first.order, first.shownLots);
            paper.fillWith(incoming, first.order, first.shownLots);
        }
        return weights;
    }

    /**
     * The lots with which orders count in an auction.
     *
     * @param traded by order, what it would trade
     * @param left by order, what could still trade of it afterwards
     */
    record Auction(Map<ModelOrder, Long> traded, Map<ModelOrder, Long> left) {}

    /** Trades a crossed book on paper. */
    static Auction auction(ModelState state, ModelInstrument instrument) {
        Auction auction = new Auction(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (Side side : Side.values()) {
            ModelPaper paper = new ModelPaper(state).add(instrument.bids).add(instrument.asks);
            auction.traded.clear();
            paper.uncross(auction.traded);
            paper.queue.forEach(copy -> auction.left.putIfAbsent(copy.order, 0L));
            for (Copy next = paper.first(side); next != null; next = paper.first(side)) {
                paper.queue.remove(next);
                auction.left.put(next.order, next.remainingLots);
                paper.fill(next.order, next.remainingLots);
                paper.cutToPositions();
            }
        }
        return auction;
    }

    private void uncross(Map<ModelOrder, Long> traded) {
        Copy bid = first(Side.BUY);
        Copy ask = first(Side.SELL);
        while (bid != null && ask != null && bid.order.priceTicks >= ask.order.priceTicks) {
            long lots = Math.min(bid.shownLots, ask.shownLots);
            take(bid, lots);
            take(ask, lots);
            if (!ModelSelfTrades.isPrevented(bid.order, ask.order)
                    && !ModelSelfTrades.isPrevented(ask.order, bid.order)) {
                boolean isAskFirst = state.keepsPromises && ask.order.orderId > bid.order.orderId;
                for (ModelOrder order : isAskFirst ? List.of(ask.order, bid.order) : List.of(bid.order, ask.order)) {
                    traded.merge(order, lots, Long::sum);
                    fill(order, lots);
                }
                cutToPositions();
            }
            bid = first(Side.BUY);
            ask = first(Side.SELL);
        }
    }
}
