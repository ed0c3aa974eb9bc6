package org.calx.core.trading;

import org.calx.core.clearing.Clearing;
import org.calx.core.event.ExchangeEvents;
import org.calx.core.margin.QuoteOrders;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instruments;
import org.calx.model.CancelReason;
import org.calx.model.Currency;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.RejectReason;
import org.calx.model.ShortText;
import org.calx.model.internal.FixingGroups;

/** What market makers say of their quotes: which groups protect them. */
public final class Quotes {
    private final TradingTables tables;
    private final Accounts accounts;
    private final Instruments instruments;
    private final ExchangeEvents events;
    private final Clearing clearing;
    private final QuoteOrders caps;
    private final QuoteGroups groups;
    private final OrderRemoval removal;
    private int groupNumber;

    Quotes(TradingTables tables, QuoteGroups groups, OrderRemoval removal) {
        this.tables = tables;
        this.groups = groups;
        this.removal = removal;
        accounts = tables.accounts();
        instruments = tables.instruments();
        events = tables.events();
        clearing = tables.clearing();
        caps = clearing.quotes();
    }

    /** The number of the group that was set last. */
    public int groupNumber() {
        return groupNumber;
    }

    /** Sets the limits of an account's group, makes it, or takes it away with its orders. */
    public RejectReason setGroup(int accountId, String name, QuoteGroupLimits limits, long vegaMicros) {
        if (name.isEmpty() || !ShortText.fits(name) || !limits.arePossibleWith(vegaMicros)) {
            return RejectReason.INVALID_PARAMETER;
        }
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        QuoteGroup group = groups.find(accountId, name);
        if (group == null && limits.isNone()) {
            return RejectReason.UNKNOWN_QUOTE_GROUP;
        }
        if (group == null) {
            group = groups.add(accountId, name);
        }
        if (group == null) {
            return RejectReason.CAPACITY_REACHED;
        }
        groupNumber = group.number;
        if (!limits.isNone() && !canLimit(group, limits.lots())) {
            return RejectReason.INSUFFICIENT_MARGIN;
        }
        group.limit(limits, vegaMicros);
        group.tellLimits(events);
        if (limits.isNone()) {
            removal.cancelGroup(accountId, group.number, CancelReason.REQUESTED);
            caps.limit(accountId, group.number, 0);
            groups.remove(group);
        }
        return RejectReason.NONE;
    }

    /** Lets the group's orders count for so many lots, unless that needs more than the account has. */
    private boolean canLimit(QuoteGroup group, long lots) {
        long before = group.limits().lots();
        if (lots == before) {
            return true;
        }
        long[] required = new long[Currency.count()];
        for (int code = 0; code < required.length; code++) {
            required[code] = clearing.requirementMicros(group.accountId, Currency.of(code));
        }
        caps.limit(group.accountId, group.number, lots);
        for (int code = 0; code < required.length; code++) {
            long after = clearing.requirementMicros(group.accountId, Currency.of(code));
            if (after > required[code] && after > clearing.coverMicros(group.accountId, Currency.of(code))) {
                caps.limit(group.accountId, group.number, before);
                return false;
            }
        }
        return true;
    }

    /** Cancels the quotes that end with a product's fixing, so that none can be hit before its maker has seen the new index. */
    public void expireAtFixing(int productId) {
        for (String name : FixingGroups.names(tables.version().get().number())) {
            expire(productId, name);
        }
    }

    private void expire(int productId, String name) {
        for (int accountId = 1; accountId <= accounts.highestId(); accountId++) {
            QuoteGroup group = groups.find(accountId, name);
            if (group != null) {
                removal.cancelGroup(
                        accountId,
                        group.number,
                        id -> instruments.productId(id) == productId,
                        CancelReason.GOOD_TIL_DATE);
            }
        }
    }

    /** Lets a group begin anew. */
    public RejectReason resetGroup(int accountId, int number) {
        if (!accounts.exists(accountId)) {
            return RejectReason.UNKNOWN_ACCOUNT;
        }
        QuoteGroup group = groups.find(accountId, number);
        if (group == null) {
            return RejectReason.UNKNOWN_QUOTE_GROUP;
        }
        group.reset(events);
        return RejectReason.NONE;
    }
}
