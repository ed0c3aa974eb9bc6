package org.calx.supervision.market;

import org.calx.model.Side;
import org.calx.supervision.market.internal.StateTransfer;

/**
 * One side of a trade.
 *
 * @param order null in a block, a give-up and the leg of a spread
 * @param movedTicks the trade's price less that of the trade before; 0 off the book
 */
public record Fill(
        Book book,
        int accountId,
        int groupId,
        Side side,
        long priceTicks,
        long lots,
        long orderId,
        Order order,
        boolean aggressor,
        long movedTicks,
        long timeNs) {
    private static final Fill BLANK = new Fill(null, 0, 0, null, 0, 0, 0, null, false, 0, 0);

    /** Saves a fill, or restores one. */
    public static Fill transfer(StateTransfer state, Fill fill) {
        Fill from = fill == null ? BLANK : fill;
        return new Fill(
                Book.transfer(state, from.book),
                state.of(from.accountId),
                state.of(from.groupId),
                state.of(Side.class, from.side),
                state.of(from.priceTicks),
                state.of(from.lots),
                state.of(from.orderId),
                Order.transfer(state, from.order),
                state.of(from.aggressor),
                state.of(from.movedTicks),
                state.of(from.timeNs));
    }
}
