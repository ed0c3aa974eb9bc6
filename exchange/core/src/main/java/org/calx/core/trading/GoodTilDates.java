package org.calx.core.trading;

import java.util.function.LongUnaryOperator;
import org.calx.core.book.Orders;
import org.calx.model.CancelReason;
import org.calx.model.RejectReason;

/** Orders that are good until a venue time: the log's timer ends them then, at most {@value #STEP} in one step. */
final class GoodTilDates extends RareAttribute {
    static final int STEP = 256;

    private final OrderTable table;
    private final Orders orders;
    private final LongUnaryOperator venueTimeNs;

    /** @param venueTimeNs the venue time at a log time */
    GoodTilDates(TradingTables tables, LongUnaryOperator venueTimeNs) {
        this.venueTimeNs = venueTimeNs;
        table = tables.orders();
        orders = table.orders();
    }

    @Override
    RejectReason check(OrderEntry order, long nowNs) {
        boolean isOver = order.goodTilNs != 0 && order.goodTilNs <= venueTimeNs.applyAsLong(nowNs);
        return isOver ? RejectReason.DATE_PASSED : RejectReason.NONE;
    }

    @Override
    void accept(int slot, OrderEntry order) {
        if (order.goodTilNs != 0) {
            table.rareTerms().set(slot, RareTerms.GOOD_TIL_NS, order.goodTilNs);
            table.dates().add(order.goodTilNs, orders.orderId(slot));
        }
    }

    /** Ends the next orders whose time has come. @return how many */
    int step(long nowNs, OrderRemoval removal, TouchedOrders touched) {
        if (table.dates().nextNs() == OrderDates.NEVER) {
            return 0;
        }
        long venueNs = venueTimeNs.applyAsLong(nowNs);
        int ended = 0;
        while (ended < STEP && table.dates().nextNs() <= venueNs) {
            int slot = orders.slotOf(table.dates().nextOrderId());
            touched.add(orders.accountId(slot), orders.instrumentId(slot));
            removal.cancelResting(slot, CancelReason.GOOD_TIL_DATE);
            ended++;
        }
        return ended;
    }
}
