package org.calx.protocols.fix;

import java.util.UUID;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.Execution;
import org.calx.broker.client.OrderView;
import org.calx.connect.fix.Fields;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.model.Side;
import org.calx.protocols.client.Views;

/** The messages that a client gets. */
final class Reports {
    private Reports() {}

    /** A report with the order's state. */
    static Outgoing of(OrderView order, String execType, String execId) {
        boolean isClosed = isClosed(order);
        return new Outgoing("8")
                .set(Tag.ORDER_ID, order.orderId())
                .set(Tag.CL_ORD_ID, order.clientOrderId())
                .set(Tag.EXEC_ID, execId)
                .set(Tag.EXEC_TYPE, execType)
                .set(Tag.ORD_STATUS, status(order))
                .set(Tag.ACCOUNT, ascii(order.client()))
                .set(Tag.SYMBOL, ascii(order.instrument()))
                .set(Tag.SIDE, order.side() == Side.BUY ? "1" : "2")
                .set(Tag.ORDER_QTY, order.lots())
                .set(Tag.ORD_TYPE, order.limitPriceMicros() == 0 ? "1" : "2")
                .setIfAny(Tag.PRICE, order.limitPriceMicros() == 0 ? "" : Views.decimal(order.limitPriceMicros()))
                .set(Tag.TIME_IN_FORCE, "1")
                .set(Tag.CUM_QTY, order.filledLots())
                .set(Tag.LEAVES_QTY, isClosed ? 0 : Math.max(0, order.lots() - order.filledLots()))
                .set(Tag.AVG_PX, Views.decimal(order.averagePriceMicros()))
                .set(Tag.COMMISSION, Views.decimal(order.commissionMicros()))
                .set(Tag.COMM_TYPE, "3")
                .setIfAny(Tag.TEXT, ascii(order.reason()));
    }

    static Outgoing of(Execution execution) {
        String execType =
                switch (execution.type()) {
                    case NEW -> "0";
                    case FILL -> "F";
                    case REPLACED -> "5";
                    case CANCELLED -> "4";
                    case BUSTED -> "H";
                    case ADJUSTED -> "G";
                };
        Outgoing report = of(execution.order(), execType, Long.toString(execution.sequence()))
                .setTime(Views.instant(execution.timestampNs()));
        return execution.lots() == 0
                ? report
                : report.set(Tag.LAST_QTY, execution.lots())
                        .set(Tag.LAST_PX, Views.decimal(execution.priceMicros()))
                        .setIfAny(
                                Tag.EXEC_REF_ID,
                                execution.fillSequence() == 0 ? "" : Long.toString(execution.fillSequence()))
                        .setIfAny(Tag.LAST_MKT, ascii(execution.venue()));
    }

    static boolean isClosed(OrderView order) {
        return order.status() == OrderView.Status.FILLED || order.status() == OrderView.Status.CANCELLED;
    }

    private static String status(OrderView order) {
        return switch (order.status()) {
            case OPEN -> order.filledLots() > 0 ? "1" : "0";
            case CANCELLING -> "6";
            case FILLED -> "2";
            case CANCELLED -> "4";
        };
    }

    /** Rejects a new order, or says that a status request names none. */
    static Outgoing rejection(Fields request, BrokerException why) {
        int code =
                switch (why.reason()) {
                    case UNKNOWN_INSTRUMENT -> 1;
                    case ORDER_SIZE_LIMIT, POSITION_LIMIT, OPEN_ORDER_LIMIT, INSUFFICIENT_CREDIT -> 3;
                    case UNKNOWN_ORDER -> 5;
                    case DUPLICATE_ID -> 6;
                    default -> 99;
                };
        boolean isStatus = request.is(Tag.MSG_TYPE, "H");
        return new Outgoing("8")
                .set(Tag.ORDER_ID, "NONE")
                .setIfAny(Tag.CL_ORD_ID, request.text(Tag.CL_ORD_ID))
                .set(Tag.EXEC_ID, isStatus ? "0" : UUID.randomUUID().toString())
                .set(Tag.EXEC_TYPE, isStatus ? "I" : "8")
                .set(Tag.ORD_STATUS, "8")
                .set(Tag.ORD_REJ_REASON, code)
                .set(Tag.SYMBOL, request.text(Tag.SYMBOL).isEmpty() ? "[N/A]" : request.text(Tag.SYMBOL))
                .set(Tag.SIDE, request.text(Tag.SIDE).matches("[1-9]") ? request.text(Tag.SIDE) : "7")
                .set(Tag.CUM_QTY, 0)
                .set(Tag.LEAVES_QTY, 0)
                .set(Tag.AVG_PX, 0)
                .setIfAny(Tag.ORD_STATUS_REQ_ID, request.text(Tag.ORD_STATUS_REQ_ID))
                .set(Tag.TEXT, ascii(why.reason() + ": " + why.getMessage()));
    }

    /** Rejects a cancel or a replace. @param order null if there is none */
    static Outgoing cancelRejection(Fields request, OrderView order, BrokerException why) {
        int code =
                switch (why.reason()) {
                    case ORDER_CLOSED -> 0;
                    case UNKNOWN_ORDER -> 1;
                    case DUPLICATE_ID -> 6;
                    default -> 99;
                };
        return new Outgoing("9")
                .set(Tag.ORDER_ID, order == null ? "NONE" : Long.toString(order.orderId()))
                .set(Tag.CL_ORD_ID, "NONE")
                .setIfAny(Tag.CL_ORD_ID, request.text(Tag.CL_ORD_ID))
                .set(Tag.ORIG_CL_ORD_ID, "NONE")
                .setIfAny(Tag.ORIG_CL_ORD_ID, request.text(Tag.ORIG_CL_ORD_ID))
                .set(Tag.ORD_STATUS, order == null ? "8" : status(order))
                .set(Tag.CXL_REJ_RESPONSE_TO, request.is(Tag.MSG_TYPE, "F") ? "1" : "2")
                .set(Tag.CXL_REJ_REASON, code)
                .set(Tag.TEXT, ascii(why.reason() + ": " + why.getMessage()));
    }

    /** Texts from venues and other protocols must not end a field. */
    private static String ascii(String text) {
        return text.replaceAll("[^ -~]", "?");
    }
}
