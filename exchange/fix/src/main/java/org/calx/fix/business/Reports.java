package org.calx.fix.business;

import java.math.BigDecimal;
import java.math.RoundingMode;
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

    private static final int AVERAGE_DIGITS = 10;
    private static final int MICROS_DIGITS = 6;

    private Reports() {}

    /** The ExecID of one side of a trade. */
    static String execId(long tradeId, Side side) {
        return tradeId + (side == Side.BUY ? "-B" : "-S");
    }

    /** A report with an order's current state. */
    static Reply of(FixSession to, Order order, char execType, String execId, long timestampNs) {
        Reply report = terms(to.reply("8"), order)
                .set(Tag.ORDER_ID, order.orderId)
                .set(Tag.CL_ORD_ID, order.clOrdId)
                .set(Tag.EXEC_ID, execId)
                .set(Tag.EXEC_TYPE, execType)
                .set(Tag.ORD_STATUS, order.status())
                .set(Tag.ACCOUNT, order.accountId)
                .set(Tag.CUM_QTY, order.filledLots)
                .set(Tag.LEAVES_QTY, order.isOpen() ? order.quantityLots - order.filledLots : 0)
                .set(Tag.AVG_PX, averagePrice(order))
                .time(Tag.TRANSACT_TIME, timestampNs);
        return to.isDropCopy() ? report.set(Tag.COPY_MSG_INDICATOR, true) : report;
    }

    private static Reply terms(Reply report, Order order) {
        report.set(Tag.SYMBOL, order.symbol)
                .set(Tag.SIDE, Reply.side(order.side))
                .set(Tag.ORD_TYPE, order.ordType())
                .set(Tag.TIME_IN_FORCE, order.timeInForce)
                .set(Tag.ORDER_QTY, order.quantityLots)
                .set(Tag.EXEC_INST, ((order.isPostOnly ? "6" : "") + (order.isReduceOnly ? " E" : "")).strip())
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

    private static String averagePrice(Order order) {
        if (order.filledLots == 0) {
            return "0";
        }
        return BigDecimal.valueOf(order.filledCostTicks)
                .multiply(BigDecimal.valueOf(order.tickMicros, MICROS_DIGITS))
                .divide(BigDecimal.valueOf(order.filledLots), AVERAGE_DIGITS, RoundingMode.HALF_EVEN)
                .stripTrailingZeros()
                .toPlainString();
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
