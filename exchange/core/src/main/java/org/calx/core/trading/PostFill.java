package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.model.CancelReason;

/**
 * The one sequence that follows every fill in a book, whether it is continuous, pro rata, implied, of an auction or of a liquidation.
 *
 * <ol>
 *   <li>Before the fill is cleared: {@link #begin}, {@link #noteOrder} for each order, {@link #notePrice} for each book. This counts
 *       for quote groups and bracket exits, dissolves links, and marks the stops that the price reaches.
 *   <li>After it: {@link #endOrders} cancels linked orders and cuts reduce-only ones.
 *   <li>When the resting orders are back in their queues: {@link #protect} freezes the quote groups that are at a limit.
 * </ol>
 *
 * <p>All three are done before the next fill. Exits and stops follow when the incoming order is done.
 */
final class PostFill {
    private static final int MAX_ORDERS = 3;

    /** How the orders of a fill have met. */
    enum Path {
        /** An incoming order and a resting one of its book. */
        DIRECT,
        /** An incoming order and two resting ones, through a spread. */
        IMPLIED,
        /** Two resting orders at an auction's price. */
        AUCTION,
        /** Three resting orders through a spread, after a call or a halt. */
        SPREAD_UNCROSS
    }

    private final TradingTables tables;
    private final Orders orders;
    private final OrderRemoval removal;
    private final RareAttributes attributes;
    private final PositionCuts cuts;
    private final QuoteGroups quoteGroups;
    private final QuoteProtection protection;
    private final int[] accountIds = new int[MAX_ORDERS];
    private final int[] linkedSlots = new int[MAX_ORDERS];
    private int count;
    private Path path;
    private int deferredSlot = Orders.NONE;

    PostFill(
            TradingTables tables,
            OrderRemoval removal,
            RareAttributes attributes,
            PositionCuts cuts,
            QuoteGroups quoteGroups) {
        this.tables = tables;
        this.removal = removal;
        this.attributes = attributes;
        this.cuts = cuts;
        this.quoteGroups = quoteGroups;
        protection = new QuoteProtection(tables, quoteGroups, removal);
        orders = tables.orders().orders();
    }

    /**
     * Begins a fill.
     *
     * @return whether the other steps are needed. Asked once: the fill itself may remove the venue's last rare attribute.
     */
    boolean begin(Path newPath) {
        count = 0;
        path = newPath;
        if (!attributes.areAny()) {
            return false;
        }
        protection.begin();
        return true;
    }

    /** @param remainingLots what the order had before the fill, with its hidden lots */
    void noteOrder(int slot, long remainingLots, long lots) {
        boolean countsForLimits = path == Path.DIRECT || path == Path.IMPLIED || tables.isOpenVenue();
        protection.note(slot, orders.instrumentId(slot), lots, countsForLimits);
        accountIds[count] = orders.accountId(slot);
        linkedSlots[count++] = attributes.fill(slot, remainingLots, lots);
        attributes.noteFill(slot, lots);
    }

    /** A book trades at this price. */
    void notePrice(int instrumentId, long priceTicks) {
        attributes.trade(instrumentId, priceTicks);
    }

    /** @param instrumentId in which positions have changed; a spread stands for its legs */
    void endOrders(int instrumentId) {
        if (!tables.isOpenVenue()) {
            applyEarlierRules();
        }
        for (int i = 0; i < count; i++) {
            if (linkedSlots[i] != Orders.NONE) {
                removal.cancelResting(linkedSlots[i], CancelReason.LINKED_ORDER_FILLED);
            }
        }
        for (int i = 0; i < count; i++) {
            cuts.cut(accountIds[i], instrumentId, removal);
        }
    }

    /**
     * Before protocol version 11 the aggressor's linked order was cancelled after its last fill in the book, and a fill through a spread
     * that had removed the last rare attribute had no effects at all. Logs of those versions replay so.
     */
    private void applyEarlierRules() {
        if (path == Path.DIRECT || path == Path.AUCTION) {
            deferredSlot = Math.max(deferredSlot, linkedSlots[0]);
            linkedSlots[0] = Orders.NONE;
        } else if (!attributes.areAny()) {
            count = 0;
        }
    }

    /** Cancels the linked order that {@link #applyEarlierRules} has left, if any. */
    void endDeferred() {
        if (deferredSlot != Orders.NONE) {
            int slot = deferredSlot;
            deferredSlot = Orders.NONE;
            removal.cancelResting(slot, CancelReason.LINKED_ORDER_FILLED);
        }
    }

    /** Freezes quote groups after a fill of resting orders alone. */
    void protect() {
        // Earlier versions asked after every auction trade, and so could act late on a fill that had had no effects.
        if (count != 0 || path == Path.AUCTION && !tables.isOpenVenue()) {
            protection.protect();
        }
    }

    /**
     * Freezes quote groups after a fill of an incoming order, which ends with its group.
     *
     * @return the lots that it has left, {@link OrderRemoval#ENDED} if it was cancelled
     */
    long protect(int incomingSlot, long remainingLots) {
        if (count != 0 && protection.protect() && remainingLots != 0 && quoteGroups.isFrozen(incomingSlot)) {
            removal.cancelIncoming(incomingSlot, remainingLots, quoteGroups.groupOf(incomingSlot).reason);
            return OrderRemoval.ENDED;
        }
        return remainingLots;
    }
}
