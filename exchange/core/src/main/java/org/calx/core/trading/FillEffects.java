package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.model.CancelReason;

/**
 * What a fill does to other orders, where any has rare attributes: it cancels those linked with the two that traded, counts for quote groups
 * and freezes those at a limit, and cuts orders that may only reduce the positions it has changed.
 */
final class FillEffects {
    private final Orders orders;
    private final OrderRemoval removal;
    private final RareAttributes attributes;
    private final PositionCuts cuts;
    private final QuoteGroups quoteGroups;
    private final QuoteProtection protection;
    private int endedByIncoming = Orders.NONE;
    private int endedByResting;
    private boolean isInAuction;

    FillEffects(
            TradingTables tables,
            OrderRemoval removal,
            RareAttributes attributes,
            PositionCuts cuts,
            QuoteGroups quoteGroups,
            QuoteProtection protection) {
        this.protection = protection;
        this.removal = removal;
        this.attributes = attributes;
        this.cuts = cuts;
        this.quoteGroups = quoteGroups;
        orders = tables.orders().orders();
    }

    /**
     * Notes a fill before it is told; {@link #carryOut} follows.
     *
     * @param remainingLots what the order at hand had left before it
     * @param restingRemainingLots the same of the resting order, with what it does not show
     * @param inAuction whether it is one of an auction, which limits of quote groups do not count
     */
    void note(
            int slot,
            long remainingLots,
            int restingSlot,
            long restingRemainingLots,
            long lots,
            long priceTicks,
            boolean inAuction) {
        isInAuction = inAuction;
        int instrumentId = orders.instrumentId(slot);
        protection.begin();
        protection.note(slot, instrumentId, lots, !inAuction);
        protection.note(restingSlot, instrumentId, lots, !inAuction);
        endedByIncoming = Math.max(endedByIncoming, attributes.fill(slot, remainingLots, lots));
        endedByResting = attributes.fill(restingSlot, restingRemainingLots, lots);
        attributes.trade(instrumentId, priceTicks);
        attributes.noteFill(slot, lots);
        attributes.noteFill(restingSlot, lots);
    }

    /** Lets other orders feel the fill. @return whether the quote group of the order at hand has ended */
    boolean carryOut(int slot, int restingAccountId) {
        if (endedByResting != Orders.NONE) {
            removal.cancelResting(endedByResting, CancelReason.LINKED_ORDER_FILLED);
        }
        int instrumentId = orders.instrumentId(slot);
        cuts.cut(orders.accountId(slot), instrumentId, removal);
        cuts.cut(restingAccountId, instrumentId, removal);
        return !isInAuction && protection.protect() && quoteGroups.isFrozen(slot);
    }

    /** Why the quote group of the order at hand has ended. */
    CancelReason frozenFor(int slot) {
        return quoteGroups.groupOf(slot).reason;
    }

    /** Two orders have traded in an auction, and what is left of them rests again. */
    void endInAuction() {
        protection.protect();
    }

    /** Cancels what is linked with the order at hand. It is in the side of the book that was matched, so not before that is done. */
    void endLinked() {
        if (endedByIncoming != Orders.NONE) {
            int ended = endedByIncoming;
            endedByIncoming = Orders.NONE;
            removal.cancelResting(ended, CancelReason.LINKED_ORDER_FILLED);
        }
    }
}
