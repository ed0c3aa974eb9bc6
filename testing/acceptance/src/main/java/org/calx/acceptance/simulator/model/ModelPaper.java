package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.model.SelfMatch;

/** A copy of a resting order that can be filled without consequence: books matched on paper. */
final class ModelPaper {
    private final ModelOrder order;
    private long remainingLots;
    private long shownLots;

    private ModelPaper(ModelOrder order) {
        this.order = order;
        remainingLots = order.remainingLots;
        shownLots = order.shownLots;
    }

    /** Takes lots off the portion; when it is used up the next one goes behind all others of the price. */
    private void showNext(long lots, List<ModelPaper> queue) {
        remainingLots -= lots;
        shownLots -= lots;
        if (shownLots > 0) {
            queue.addFirst(this);
        } else if (remainingLots > 0) {
            shownLots = Math.min(order.displayLots, remainingLots);
            int at = 0;
            while (at < queue.size() && queue.get(at).order.priceTicks == order.priceTicks) {
                at++;
            }
            queue.add(at, this);
        }
    }

    /** What others would trade with an order at once up to a limit, in so many fills at most. */
    static long matchableLots(ModelState state, ModelMargin margin, ModelOrder order, long limitTicks, long most) {
        List<ModelPaper> queue = new ArrayList<>();
        for (ModelOrder resting : order.instrument.side(order.side.opposite())) {
            if (ModelInstrument.reaches(order.side, limitTicks, resting.priceTicks)) {
                queue.add(new ModelPaper(resting));
            }
        }
        Map<ModelQuoteGroup, ModelQuoteGroup> groups = new HashMap<>();
        Set<ModelQuoteGroup> unsure = new HashSet<>();
        long lots = 0;
        long left = order.remainingLots;
        for (int step = 0; step < most && left > 0 && !queue.isEmpty(); step++) {
            ModelPaper first = queue.removeFirst();
            if (!ModelMatching.isPrevented(order, first.order)) {
                ModelQuoteGroup group = ModelQuotes.groupOf(state, first.order);
                // An order that may only reduce a position is no promise, and still a fill of all that it shows; so is
                // a second one of a group
                // whose account may be short of margin after the first.
                boolean counts = !first.order.reduceOnly && !unsure.contains(group);
                long both = counts ? Math.min(left, first.shownLots) : first.shownLots;
                lots += counts ? both : 0;
                left -= counts ? both : 0;
                first.showNext(both, queue);
                if (group != null
                        && group.isCapped(first.order.instrument)
                        && margin.isShortInFull(group.accountId, first.order.instrument.product.spec.currency())) {
                    unsure.add(group);
                }
                if (group != null
                        && groups.computeIfAbsent(group, ModelQuoteGroup::copy)
                                .isReachedBy(state.nowNs, first.order, both, state.instruments)) {
                    queue.removeIf(other -> ModelQuotes.groupOf(state, other.order) == group);
                }
            } else if (order.selfMatch == SelfMatch.DECREMENT) {
                left -= Math.min(left, first.remainingLots);
            } else if (order.selfMatch != SelfMatch.CANCEL_RESTING) {
                break;
            }
        }
        return lots;
    }
}
