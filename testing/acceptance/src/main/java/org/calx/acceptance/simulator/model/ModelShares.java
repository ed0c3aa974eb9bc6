package org.calx.acceptance.simulator.model;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;
import org.calx.model.SelfMatch;

/** Who of the orders at the best price gets how much of one that comes in: written down before the first of them trades. */
final class ModelShares {
    private static final int MOST = 256;

    private final ModelState state;
    private final ModelOrder incoming;
    private final List<ModelOrder> opposite;
    private final boolean isByTime;
    private final SequencedMap<ModelOrder, Long> shares = new LinkedHashMap<>();

    private Map<ModelOrder, Long> weights;

    ModelShares(ModelState state, ModelOrder incoming, List<ModelOrder> opposite) {
        this.state = state;
        this.incoming = incoming;
        this.opposite = opposite;
        isByTime = incoming.instrument.product.matching.algorithm() == MatchingAlgorithm.PRICE_TIME
                || incoming.atOnceLots() > 0;
    }

    /** The order that it meets next, of which there is one. @param fillsLeft how many more it may meet */
    ModelOrder next(long fillsLeft) {
        if (isByTime) {
            return opposite.getFirst();
        }
        shares.keySet().removeIf(order -> order.hasEnded);
        if (shares.isEmpty()) {
            share(fillsLeft);
        }
        return shares.isEmpty() ? opposite.getFirst() : shares.firstEntry().getKey();
    }

    /** Lots that it trades with the one that is next. */
    long lots(ModelOrder next) {
        return Math.min(next.shownLots, isByTime ? incoming.remainingLots : shares.remove(next));
    }

    /** Those before the first that it is not to trade with. */
    private void share(long fillsLeft) {
        List<ModelOrder> sharing = new ArrayList<>();
        for (ModelOrder order : opposite) {
            boolean isOwn = order.accountId == incoming.accountId && incoming.selfMatch != SelfMatch.TRADE;
            if (isOwn
                    || order.priceTicks != opposite.getFirst().priceTicks
                    || sharing.size() == Math.min(MOST, fillsLeft)) {
                break;
            }
            sharing.add(order);
            shares.put(order, 0L);
        }
        weights = ModelPaper.weights(state, incoming, sharing);
        long shownLots = sharing.stream().mapToLong(weights::get).sum();
        long left = incoming.remainingLots;
        if (left < shownLots) {
            MatchingRules rules = incoming.instrument.product.matching;
            ModelOrder first = sharing.getFirst();
            if (incoming.instrument.tops.get(first.side) == first) {
                left -= give(first, Math.min(left, rules.topLots()));
            }
            long shared = left;
            long open = shownLots - shares.get(first);
            for (ModelOrder order : sharing) {
                long part = shared * (weights.get(order) - shares.get(order)) / open;
                left -= part < rules.minimumLots() ? 0 : give(order, part);
            }
        }
        for (ModelOrder order : sharing) {
            left -= give(order, left);
        }
        shares.values().removeIf(lots -> lots == 0);
    }

    private long give(ModelOrder order, long most) {
        long lots = Math.min(most, weights.get(order) - shares.get(order));
        shares.merge(order, lots, Long::sum);
        return lots;
    }
}
