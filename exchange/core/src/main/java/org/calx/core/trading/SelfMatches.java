package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.model.CancelReason;
import org.calx.model.SelfMatch;

/**
 * Orders of one account that would trade with each other, where the owner does not want that: what becomes of
 * them. The incoming order's choice counts. In an auction none comes in: either order's choice keeps the two apart, and both
 * lose the lots that they would have traded.
 */
final class SelfMatches {
    private final TradingTables tables;
    private final OrderTable table;
    private final Orders orders;
    private final OrderRemoval removal;
    private final OrderQualifiers qualifiers;

    SelfMatches(TradingTables tables, OrderRemoval removal, OrderQualifiers qualifiers) {
        this.tables = tables;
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
        return prevent(slot, remainingLots, restingSlot, Long.MAX_VALUE);
    }

    /** @param maxLots what a third order of the same trade has to offer */
    long prevent(int slot, long remainingLots, int restingSlot, long maxLots) {
        long lots = remainingLots;
        switch (qualifiers.selfMatch(slot)) {
            case CANCEL_RESTING -> {
                removal.cancelResting(restingSlot, CancelReason.SELF_MATCH);
                return remainingLots;
            }
            case CANCEL_BOTH -> removal.cancelResting(restingSlot, CancelReason.SELF_MATCH);
            case DECREMENT -> {
                lots = Math.min(remainingLots, tradableLots(restingSlot, maxLots));
                decrement(restingSlot, lots);
            }
            default -> {}
        }
        return removal.cutIncoming(slot, remainingLots, lots, CancelReason.SELF_MATCH);
    }

    /** Whether two resting orders must not trade with each other. */
    boolean areKeptApart(int slot, int otherSlot) {
        return areOfOneAccount(slot, otherSlot) && (areAvoidedBy(slot) || areAvoidedBy(otherSlot));
    }

    /**
     * Keeps two resting orders from trading in an auction.
     *
     * @param maxLots what a third order of the same trade has to offer
     * @return whether they are to be kept apart
     */
    boolean preventInAuction(int slot, int otherSlot, long maxLots) {
        if (!areKeptApart(slot, otherSlot)) {
            return false;
        }
        long lots = Math.min(tradableLots(slot, maxLots), tradableLots(otherSlot, maxLots));
        decrement(slot, lots);
        decrement(otherSlot, lots);
        return true;
    }

    /** What a resting order would trade in its next fill. Before protocol version 11 all its lots counted, hidden ones too. */
    private long tradableLots(int slot, long maxLots) {
        return tables.isOpenVenue() ? Math.min(maxLots, orders.remainingLots(slot)) : table.remainingLots(slot);
    }

    /** An iceberg loses shown lots, as in a fill. */
    private void decrement(int slot, long lots) {
        if (tables.isOpenVenue() && table.hiddenLots(slot) != 0) {
            removal.cutPortion(slot, lots, qualifiers);
        } else {
            removal.cut(slot, lots, CancelReason.SELF_MATCH);
        }
    }
}
