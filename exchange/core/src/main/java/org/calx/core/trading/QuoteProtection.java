package org.calx.core.trading;

import org.calx.core.clearing.Clearing;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;
import org.calx.model.CancelReason;
import org.calx.model.Currency;

/**
 * What a trade does to the quote groups of its orders. A group is frozen before the next trade if it has reached a limit, or if its account does
 * not have what its positions and orders require now: orders with a cap are reserved for one trade at a time.
 */
final class QuoteProtection {
    private static final int MOST_ORDERS = 3;

    private final QuoteGroups groups;
    private final Instruments instruments;
    private final Products products;
    private final Clearing clearing;
    private final OrderRemoval removal;

    /** The groups of the orders that trade, the incoming one's first; null for orders in none. */
    private final QuoteGroup[] traded = new QuoteGroup[MOST_ORDERS];

    private final int[] instrumentIds = new int[MOST_ORDERS];
    private final boolean[] isReached = new boolean[MOST_ORDERS];
    private final CancelReason[] reasons = new CancelReason[MOST_ORDERS];
    private int count;

    QuoteProtection(TradingTables tables, QuoteGroups groups, OrderRemoval removal) {
        this.groups = groups;
        this.removal = removal;
        instruments = tables.instruments();
        products = tables.products();
        clearing = tables.clearing();
    }

    /** Begins to note the orders of a trade, which is to be cleared next. */
    void begin() {
        count = 0;
    }

    /** Notes one. @param countsForLimits whether its group counts the lots */
    void note(int slot, int instrumentId, long lots, boolean countsForLimits) {
        QuoteGroup group = groups.groupOf(slot);
        if (group != null) {
            traded[count] = group;
            instrumentIds[count] = instrumentId;
            isReached[count] = countsForLimits && groups.count(group, slot, lots);
            count++;
        }
    }

    /** The trade has been cleared, and what rests of its orders rests again. @return whether a group was frozen */
    boolean protect() {
        boolean isAny = false;
        for (int i = 0; i < count; i++) {
            boolean isShort = !isReached[i] && isShort(traded[i].accountId, traded[i].number, instrumentIds[i]);
            reasons[i] = isShort ? CancelReason.QUOTE_GROUP_MARGIN : CancelReason.QUOTE_GROUP_LIMIT;
            isReached[i] |= isShort;
            isAny |= isReached[i];
        }
        for (int i = 0; isAny && i < count; i++) {
            if (isReached[i] && !isFrozenBefore(i)) {
                groups.freeze(traded[i], reasons[i], removal);
            }
        }
        count = 0;
        return isAny;
    }

    private boolean isFrozenBefore(int at) {
        for (int i = 0; i < at; i++) {
            if (traded[i] == traded[at] && isReached[i]) {
                return true;
            }
        }
        return false;
    }

    /** Whether an account whose orders have a cap has less than is required. */
    private boolean isShort(int accountId, int group, int instrumentId) {
        if (!clearing.quotes().areCapped(accountId, group, instrumentId)) {
            return false;
        }
        Currency currency = products.spec(instruments.productId(instrumentId)).currency();
        return clearing.requirementMicros(accountId, currency) > clearing.coverMicros(accountId, currency);
    }
}
