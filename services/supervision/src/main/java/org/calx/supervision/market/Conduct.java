package org.calx.supervision.market;

import org.calx.model.CancelReason;

/** Takes what participants do. The market's books are as they were just before. */
public interface Conduct {
    /** An order was accepted. */
    default void entered(Order order) {}

    /** An order takes a place in the book. */
    default void rested(Order order) {}

    /** An order leaves its place in the book, for whatever reason. */
    default void left(Order order) {}

    /** An order is about to get this price and remaining size. */
    default void amended(Order order, long priceTicks, long remainingLots) {}

    /** An order is cancelled. */
    default void cancelled(Order order, CancelReason reason) {}

    /** A trade in an outright or an option. @param onBook false for a block */
    default void traded(Fill buy, Fill sell, boolean onBook) {}

    /** Any event, before the market applies it. */
    default void saw(Record event) {}
}
