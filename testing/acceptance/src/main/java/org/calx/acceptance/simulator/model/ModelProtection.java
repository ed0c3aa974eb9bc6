package org.calx.acceptance.simulator.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;

/** What trades do to the quote groups of their orders. */
final class ModelProtection {
    private final ModelState state;
    private final ModelMargin margin;
    private final ModelMatching matching;

    ModelProtection(ModelState state, ModelMargin margin, ModelMatching matching) {
        this.state = state;
        this.margin = margin;
        this.matching = matching;
    }

    /**
     * After a trade of these: groups that have reached a limit are frozen and lose their orders, and so are those whose account is short
     * of margin for them.
     *
     * @param incoming null for orders that all rest
     * @param counts whether limits count the trade: those of auctions they do not
     */
    void protect(ModelOrder incoming, List<ModelOrder> traded, long lots, boolean counts) {
        Map<ModelQuoteGroup, CancelReason> reached = new LinkedHashMap<>();
        for (ModelOrder order : traded) {
            ModelQuoteGroup group = groupOf(order);
            if (group == null) {
                continue;
            }
            if (counts && group.isReachedBy(state.nowNs, order, lots, state.instruments)) {
                reached.putIfAbsent(group, CancelReason.QUOTE_GROUP_LIMIT);
            } else if (group.isCapped(order.instrument)
                    && margin.isShort(order.accountId, order.instrument.product.spec.currency())) {
                reached.putIfAbsent(group, CancelReason.QUOTE_GROUP_MARGIN);
            }
        }
        for (ModelQuoteGroup group : reached.keySet()) {
            long freezeNs = group.limits.freezeNs();
            group.fills.clear();
            group.frozenUntilNs = freezeNs == 0 ? Long.MAX_VALUE : state.nowNs + freezeNs;
            state.say(new ExchangeEvent.QuoteGroupFrozen(group.accountId, group.number, group.frozenUntilNs));
            matching.endGroup(group, reached.get(group), incoming);
        }
        if (incoming != null && incoming.remainingLots != 0 && reached.containsKey(groupOf(incoming))) {
            matching.end(incoming, reached.get(groupOf(incoming)));
        }
    }

    private ModelQuoteGroup groupOf(ModelOrder order) {
        return ModelQuotes.groupOf(state, order);
    }
}
