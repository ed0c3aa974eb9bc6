package org.calx.supervision.market;

import org.calx.model.Side;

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
        long timeNs) {}
