package org.calx.acceptance.simulator.model;

import java.util.List;
import org.calx.acceptance.simulator.load.Request;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** The quote groups of all accounts: set, reset, and asked before their orders are entered. */
final class ModelQuotes {
    private static final int MOST_GROUPS = 16;

    private final ModelState state;
    private final ModelMargin margin;
    private final ModelMatching matching;

    ModelQuotes(ModelState state, ModelMargin margin, ModelMatching matching) {
        this.state = state;
        this.margin = margin;
        this.matching = matching;
    }

    ModelAnswer set(Request.SetQuoteGroup request) {
        if (!request.limits().arePossibleWith(request.vegaMicros())) {
            return ModelAnswer.refused(RejectReason.INVALID_PARAMETER);
        }
        ModelAccount account = state.accounts.get(request.accountId());
        if (account == null) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_ACCOUNT);
        }
        ModelQuoteGroup group = account.quoteGroups.values().stream()
                .filter(known -> known.name.equals(request.name()))
                .findFirst()
                .orElse(null);
        if (group == null) {
            if (request.limits().isNone()) {
                return ModelAnswer.refused(RejectReason.UNKNOWN_QUOTE_GROUP);
            }
            if (account.quoteGroups.size() == MOST_GROUPS) {
                return ModelAnswer.refused(RejectReason.CAPACITY_REACHED);
            }
            int number = 1;
            while (account.quoteGroups.containsKey(number)) {
                number++;
            }
            group = new ModelQuoteGroup(account.accountId, number, request.name());
            account.quoteGroups.put(number, group);
        }
        if (state.capsQuotes
                && !request.limits().isNone()
                && !canCap(account, group, request.limits().lots())) {
            return ModelAnswer.refused(RejectReason.INSUFFICIENT_MARGIN);
        }
        group.limits = request.limits();
        group.vegaMicros = request.vegaMicros();
        group.fills.clear();
        state.say(new ExchangeEvent.QuoteGroupSet(account.accountId, group.number, request.limits(), request.name()));
        if (group.vegaMicros != 0) {
            state.say(new ExchangeEvent.QuoteGroupVegaSet(account.accountId, group.number, group.vegaMicros));
        }
        if (request.limits().isNone()) {
            matching.endGroup(group, CancelReason.REQUESTED, null);
            account.quoteGroups.remove(group.number);
        }
        return ModelAnswer.done(group.number);
    }

    /** Lets the group's orders count for so many lots, if the account has what that requires or it requires no more. */
    private boolean canCap(ModelAccount account, ModelQuoteGroup group, long lots) {
        long before = group.capLots;
        for (Currency currency : Currency.values()) {
            long required = margin.requirementMicros(account, currency);
            group.capLots = lots;
            boolean isMore = margin.requirementMicros(account, currency) > required;
            if (isMore && margin.isShort(account.accountId, currency)) {
                group.capLots = before;
                return false;
            }
            group.capLots = before;
        }
        group.capLots = lots;
        return true;
    }

    ModelAnswer reset(Request.ResetQuoteGroup request) {
        ModelAccount account = state.accounts.get(request.accountId());
        if (account == null) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_ACCOUNT);
        }
        ModelQuoteGroup group = account.quoteGroups.get(request.quoteGroup());
        if (group == null) {
            return ModelAnswer.refused(RejectReason.UNKNOWN_QUOTE_GROUP);
        }
        group.fills.clear();
        group.frozenUntilNs = 0;
        state.say(new ExchangeEvent.QuoteGroupFrozen(account.accountId, group.number, 0));
        return ModelAnswer.done(0);
    }

    /** The group that an order is in, or null. */
    static ModelQuoteGroup groupOf(ModelState state, ModelOrder order) {
        return state.accounts.get(order.accountId).quoteGroups.get(order.quoteGroup);
    }

    /** Whether a group takes an order. */
    static RejectReason check(
            ModelState state, int accountId, int number, ModelInstrument instrument, Side side, long lots) {
        ModelQuoteGroup group = state.accounts.get(accountId).quoteGroups.get(number);
        if (group == null) {
            return RejectReason.UNKNOWN_QUOTE_GROUP;
        }
        if (state.nowNs < group.frozenUntilNs) {
            return RejectReason.QUOTE_GROUP_FROZEN;
        }
        return hasRoom(state.accounts.get(accountId).orders, group, instrument, side, lots)
                ? RejectReason.NONE
                : RejectReason.QUOTE_TOO_LARGE;
    }

    private static boolean hasRoom(
            List<ModelOrder> orders, ModelQuoteGroup group, ModelInstrument instrument, Side side, long lots) {
        long working = orders.stream()
                .filter(order -> order.quoteGroup == group.number)
                .filter(order -> order.instrument == instrument && order.side == side)
                .mapToLong(order -> order.remainingLots)
                .sum();
        return group.limits.quoteLots() == 0 || working + lots <= group.limits.quoteLots();
    }

    /** Whether a row of a state image is true. */
    static boolean isTrue(ModelState state, ExchangeEvent.QuoteGroupSet row) {
        ModelQuoteGroup group = state.accounts.get(row.accountId()).quoteGroups.get(row.quoteGroup());
        return group != null && group.limits.equals(row.limits()) && group.name.equals(row.name());
    }

    /** Whether a row of a state image is true. */
    static boolean isTrue(ModelState state, ExchangeEvent.QuoteGroupVegaSet row) {
        return state.accounts.get(row.accountId()).quoteGroups.get(row.quoteGroup()).vegaMicros == row.vegaMicros();
    }

    /** Whether a row of a state image is true. */
    static boolean isTrue(ModelState state, ExchangeEvent.QuoteGroupFrozen row) {
        return state.accounts.get(row.accountId()).quoteGroups.get(row.quoteGroup()).frozenUntilNs == row.untilNs();
    }
}
