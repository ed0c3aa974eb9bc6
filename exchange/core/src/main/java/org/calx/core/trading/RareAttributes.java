package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.model.RejectReason;

/** All rare attributes: passes each step of an order's life on to them, as long as any order has one. */
final class RareAttributes {
    private final RareTerms terms;
    private final RareAttribute[] all;

    /** @param all in the order in which they are checked and told */
    RareAttributes(RareTerms terms, RareAttribute... all) {
        this.terms = terms;
        this.all = all;
    }

    /** Whether any live order has one. */
    boolean areAny() {
        return terms.areAny();
    }

    RejectReason check(OrderEntry order, long nowNs) {
        for (RareAttribute attribute : all) {
            RejectReason reason = attribute.check(order, nowNs);
            if (reason != RejectReason.NONE) {
                return reason;
            }
        }
        return RejectReason.NONE;
    }

    void accept(int slot, OrderEntry order) {
        for (RareAttribute attribute : all) {
            attribute.accept(slot, order);
        }
    }

    int fill(int slot, long remainingLots, long lots) {
        int ended = Orders.NONE;
        for (RareAttribute attribute : all) {
            ended = Math.max(ended, attribute.fill(slot, remainingLots, lots));
        }
        return ended;
    }

    void noteFill(int slot, long lots) {
        for (RareAttribute attribute : all) {
            attribute.noteFill(slot, lots);
        }
    }

    void trade(int instrumentId, long priceTicks) {
        for (RareAttribute attribute : all) {
            attribute.trade(instrumentId, priceTicks);
        }
    }

    void reduce(int slot, long remainingLots, long newRemainingLots) {
        if (areAny()) {
            for (RareAttribute attribute : all) {
                attribute.reduce(slot, remainingLots, newRemainingLots);
            }
        }
    }

    RejectReason checkReplacement(int slot, long newRemainingLots) {
        RejectReason reason = RejectReason.NONE;
        for (int i = 0; areAny() && reason == RejectReason.NONE && i < all.length; i++) {
            reason = all[i].checkReplacement(slot, newRemainingLots);
        }
        return reason;
    }

    void cancel(int slot, long remainingLots) {
        if (areAny()) {
            for (RareAttribute attribute : all) {
                attribute.cancel(slot, remainingLots);
            }
        }
    }

    void tell(int slot) {
        if (areAny()) {
            for (RareAttribute attribute : all) {
                attribute.tell(slot);
            }
        }
    }
}
