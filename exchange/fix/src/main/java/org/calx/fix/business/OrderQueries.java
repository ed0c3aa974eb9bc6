package org.calx.fix.business;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.model.Side;
import org.calx.view.InstrumentView;

/** OrderStatusRequest and OrderMassStatusRequest. */
final class OrderQueries {
    private final Desk desk;

    OrderQueries(Desk desk) {
        this.desk = desk;
    }

    void status(Request request) {
        Desk.checkAccount(request, request.body());
        Order order = desk.orders().named(request, Tag.CL_ORD_ID);
        Reply report = order != null ? Reports.status(request.session(), order, desk.nowNs()) : notFound(request);
        request.send(report.echo(request.body(), Tag.ORD_STATUS_REQ_ID));
    }

    /** FIX has no code for an order that may have existed, so that case gets Other. */
    private Reply notFound(Request request) {
        Reply report = Reports.withoutOrder(request, 'I', Reports.STATUS_EXEC_ID);
        // An OrderID can be of an order that ended before its account had a session here.
        boolean hasOrderId = Orders.hasOrderId(request);
        Optional<Long> forgottenUntilNs = desk.orders().forgottenUntilNs(request.accountId());
        if (!hasOrderId && forgottenUntilNs.isEmpty()) {
            return report.set(Tag.ORD_REJ_REASON, Codes.UNKNOWN_ORDER)
                    .set(Tag.TEXT, "UNKNOWN_ORDER: this session has entered no such order");
        }
        if (!hasOrderId) {
            report.time(Tag.EFFECTIVE_TIME, forgottenUntilNs.orElseThrow()).time(Tag.TRANSACT_TIME, desk.nowNs());
        }
        return report.set(Tag.ORD_REJ_REASON, Codes.OTHER)
                .set(Tag.TEXT, "HISTORY_UNAVAILABLE: this gateway cannot know whether the order existed");
    }

    /** Reports the account's open orders, whichever session or protocol entered them. */
    void massStatus(Request request) {
        Fields body = request.body();
        InstrumentView instrument =
                switch (body.text(Tag.MASS_STATUS_REQ_TYPE)) {
                    case "1" -> desk.instrument(body);
                    case "7", "8" -> null;
                    default -> throw new Rejection("NOT_IMPLEMENTED", "MassStatusReqType (585) must be 1, 7 or 8");
                };
        Side side = body.has(Tag.SIDE) ? body.side(Tag.SIDE) : null;
        List<Order> open = desk.account(request).openOrders().stream()
                .filter(order ->
                        (instrument == null || order.instrument == instrument) && (side == null || order.side == side))
                .map(order -> desk.orders().byId(order.orderId))
                .filter(Objects::nonNull)
                .toList();
        if (open.isEmpty()) {
            sendPart(
                    request,
                    Reports.withoutOrder(request, 'I', Reports.STATUS_EXEC_ID).set(Tag.TEXT, "no open orders"),
                    0,
                    true);
        }
        for (Order order : open) {
            sendPart(
                    request,
                    Reports.status(request.session(), order, desk.nowNs()),
                    open.size(),
                    order == open.getLast());
        }
    }

    private static void sendPart(Request request, Reply report, int total, boolean isLast) {
        request.send(report.echo(request.body(), Tag.MASS_STATUS_REQ_ID)
                .set(Tag.TOT_NUM_REPORTS, total)
                .set(Tag.LAST_RPT_REQUESTED, isLast));
    }
}
