package org.calx.fix.business;

import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.fix.session.FixSession;
import org.calx.model.Side;

/** Builds execution reports. */
final class Reports {
    /** The OrderID of a report on an order that the exchange does not have. */
    static final String NO_ORDER = "NONE";
    /** The ExecID of a status report, as FIX prescribes. */
    static final String STATUS_EXEC_ID = "0";

    private Reports() {}

    /** The ExecID of one side of a trade. */
    static String execId(long tradeId, Side side) {
        return tradeId + (side == Side.BUY ? "-B" : "-S");
    }

    /** A report with an order's current state. */
    static Reply of(FixSession to, Order order, char execType, String execId, long timestampNs) {
        Reply report = terms(to.reply("8"), order)
                .set(Tag.ORDER_ID, order.orderId)
                .set(Tag.EXEC_ID, execId)
                .set(Tag.EXEC_TYPE, execType)
                .set(Tag.ACCOUNT, order.accountId)
                .time(Tag.TRANSACT_TIME, timestampNs);
        order.state.write(report::set);
        return to.isDropCopy() ? report.set(Tag.COPY_MSG_INDICATOR, true) : report;
    }

    private static Reply terms(Reply report, Order order) {
        report.set(Tag.SYMBOL, order.symbol)
                .set(Tag.SIDE, Reply.side(order.side))
                .set(Tag.ORD_TYPE, order.ordType())
                .set(Tag.TIME_IN_FORCE, order.timeInForce)
                .set(Tag.EXEC_INST, ((order.isPostOnly ? "6" : "") + (order.isReduceOnly ? " E" : "")).strip())
                .set(
                        Tag.POSITION_EFFECT,
                        switch (order.effect) {
                            case NONE -> "";
                            case OPEN -> "O";
                            // A drop copy with a standard dictionary would reject a report with T or Y.
                            case CLOSE, CLOSE_TODAY, CLOSE_YESTERDAY -> "C";
                        })
                .set(Tag.MULTI_LEG_REPORTING_TYPE, order.isSpread ? "3" : "");
        if (order.type != Order.MARKET) {
            report.micros(Tag.PRICE, order.priceTicks * order.tickMicros);
        }
        if (order.triggerTicks != Order.NO_PRICE) {
            report.micros(Tag.STOP_PX, order.triggerTicks * order.tickMicros);
        }
        if (order.displayLots != 0) {
            report.set(Tag.MAX_FLOOR, order.displayLots);
        }
        return order.expireNs == 0 ? report : report.time(Tag.EXPIRE_TIME, order.expireNs);
    }

    /** The answer to a question about an order. */
    static Reply status(FixSession to, Order order, long nowNs) {
        return of(to, order, 'I', STATUS_EXEC_ID, nowNs);
    }

    /** A report without an order; it repeats what the request said. */
    static Reply withoutOrder(Request request, char execType, String execId) {
        return request.reply("8")
                .set(Tag.SYMBOL, "[N/A]")
                .set(Tag.SIDE, '7')
                .echo(request.body(), Tag.CL_ORD_ID, Tag.SYMBOL, Tag.SIDE, Tag.ORDER_QTY, Tag.ORD_TYPE, Tag.PRICE)
                .set(Tag.ORDER_ID, NO_ORDER)
                .set(Tag.EXEC_ID, execId)
                .set(Tag.EXEC_TYPE, execType)
                .set(Tag.ORD_STATUS, '8')
                .set(Tag.ACCOUNT, request.accountId())
                .set(Tag.CUM_QTY, 0)
                .set(Tag.LEAVES_QTY, 0)
                .set(Tag.AVG_PX, 0);
    }
}
