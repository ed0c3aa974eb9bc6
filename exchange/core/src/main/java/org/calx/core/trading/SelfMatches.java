package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.model.CancelReason;
import org.calx.model.SelfMatch;

/**
 * Orders of one account that would trade with each other, where the owner does not want that: what becomes of
 * them. The incoming order's choice counts. In an auction none comes in: either order's choice keeps the two apart, and both
 * lose the lots, as if they had traded, so that the price stays the auction's.
 */
final class SelfMatches {
    private final OrderTable table;
    private final Orders orders;
    private final OrderRemoval removal;
    private final OrderQualifiers qualifiers;

    SelfMatches(TradingTables tables, OrderRemoval removal, OrderQualifiers qualifiers) {
        this.removal = removal;
        this.qualifiers = qualifiers;
        table = tables.orders();
        orders = table.orders();
    }

    /** Whether an incoming order does not trade with its account's others. */
    boolean areAvoidedBy(int slot) {
        return qualifiers.selfMatch(slot) != SelfMatch.TRADE;
    }

    boolean areOfOneAccount(int slot, int otherSlot) {
        return orders.accountId(slot) == orders.accountId(otherSlot);
    }

    /**
     * Keeps an incoming order from trading with a resting one of its account.
     *
     * @return the lots that it has left, {@link OrderRemoval#ENDED} if it was cancelled
     */
    long prevent(int slot, long remainingLots, int restingSlot) {
        long lots = remainingLots;
        switch (qualifiers.selfMatch(slot)) {
            case CANCEL_RESTING -> {
                removal.cancelResting(restingSlot, CancelReason.SELF_MATCH);
                return remainingLots;
            }
            case CANCEL_BOTH -> removal.cancelResting(restingSlot, CancelReason.SELF_MATCH);
            case DECREMENT -> {
                lots = Math.min(remainingLots, table.remainingLots(restingSlot));
                removal.cut(restingSlot, lots, CancelReason.SELF_MATCH);
            }
            default -> {}
        }
        return removal.cutIncoming(slot, remainingLots, lots, CancelReason.SELF_MATCH);
    }

    /** Keeps two resting orders from trading in an auction. @return whether they are to be kept apart */
    boolean preventInAuction(int slot, int otherSlot) {
        if (!areOfOneAccount(slot, otherSlot) || !areAvoidedBy(slot) && !areAvoidedBy(otherSlot)) {
            return false;
        }
        long lots = Math.min(table.remainingLots(slot), table.remainingLots(otherSlot));
        removal.cut(slot, lots, CancelReason.SELF_MATCH);
        removal.cut(otherSlot, lots, CancelReason.SELF_MATCH);
        return true;
    }
}
