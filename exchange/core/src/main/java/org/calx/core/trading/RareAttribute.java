package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.model.RejectReason;

/**
 * Something that only few orders have, with all that it means in an order's life: one step is one method, and a step that it does not
 * concern is left as it is. What it keeps of an order is in {@link RareTerms}.
 */
abstract class RareAttribute {

    /** Why an order may not be entered as it is, or {@link RejectReason#NONE}. Changes nothing. */
    RejectReason check(OrderEntry order, long nowNs) {
        return RejectReason.NONE;
    }

    /** An order was accepted into a slot, reserved and told; it has not met the book yet. */
    void accept(int slot, OrderEntry order) {}

    /**
     * Lots of an order are about to be filled.
     *
     * @param remainingLots what is left of it before
     * @param lots how many are filled
     * @return the slot of another order that this ends, or {@link Orders#NONE}
     */
    int fill(int slot, long remainingLots, long lots) {
        return Orders.NONE;
    }

    /** Lots of an order are being filled. */
    void noteFill(int slot, long lots) {}

    /** The instrument trades at a price, whether or not its orders have the attribute. */
    void trade(int instrumentId, long priceTicks) {}

    /** A resting order is about to give up lots and keep its place. */
    void reduce(int slot, long remainingLots, long newRemainingLots) {}

    /** Why a resting order may not get another price or other lots at the back of it, or {@link RejectReason#NONE}. */
    RejectReason checkReplacement(int slot, long newRemainingLots) {
        return RejectReason.NONE;
    }

    /** What is left of an order is about to be cancelled. */
    void cancel(int slot, long remainingLots) {}

    /** Tells what an order has of it, after the order's own row of a state image. */
    void tell(int slot) {}
}
