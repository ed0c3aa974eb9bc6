package org.calx.fix.business;

import java.util.function.Consumer;
import org.calx.api.client.ExchangeCommands;
import org.calx.api.event.ExchangeEvent;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.Reply;
import org.calx.fix.message.Tag;
import org.calx.model.CancelReason;
import org.calx.model.OrderSelection;
import org.calx.model.RejectReason;
import org.calx.model.Side;

/** OrderMassCancelRequest. It applies to the whole account, whichever session or protocol entered the orders. */
final class MassCancels implements Handler {
    private final Desk desk;

    MassCancels(Desk desk) {
        this.desk = desk;
    }

    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        Fields body = request.body();
        int instrumentId = 0;
        int productId = 0;
        switch (body.text(Tag.MASS_CANCEL_REQUEST_TYPE)) {
            case "1" -> instrumentId = desk.instrument(body).spec.instrumentId();
            case "A" ->
                productId = desk.listings()
                        .productByCode(body.text(Tag.SECURITY_GROUP))
                        .orElseThrow(() -> Rejection.of(RejectReason.UNKNOWN_PRODUCT))
                        .spec
                        .productId();
            case "7" -> {}
            default -> throw new Rejection("NOT_IMPLEMENTED", "MassCancelRequestType (530) must be 1, 7 or A");
        }
        int sides =
                !body.has(Tag.SIDE) ? 0 : body.side(Tag.SIDE) == Side.BUY ? OrderSelection.BUYS : OrderSelection.SELLS;
        OrderSelection selection = new OrderSelection(instrumentId, productId, 0, 0, sides, 0, 0, "");
        return productId == 0 && sides == 0
                ? commands -> commands.massCancel(request.accountId(), selection.instrumentId())
                : commands -> commands.cancelOrders(request.accountId(), selection);
    }

    @Override
    public void complete(Request request, Execution execution) {
        long count = execution.all(ExchangeEvent.OrderCancelled.class).stream()
                .filter(cancel ->
                        cancel.accountId() == request.accountId() && cancel.reason() == CancelReason.MASS_CANCEL)
                .count();
        request.send(report(request)
                .set(Tag.MASS_CANCEL_RESPONSE, request.body().text(Tag.MASS_CANCEL_REQUEST_TYPE))
                .set(Tag.TOTAL_AFFECTED_ORDERS, count));
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        // FIX 4.4's dictionary types this field as one character, so its code for other reasons, 99, cannot be sent.
        request.send(report(request)
                .set(Tag.MASS_CANCEL_RESPONSE, '0')
                .set(
                        Tag.MASS_CANCEL_REJECT_REASON,
                        rejection.is(RejectReason.UNKNOWN_INSTRUMENT)
                                ? "1"
                                : "NOT_IMPLEMENTED".equals(rejection.name()) ? "0" : "")
                .set(Tag.TEXT, rejection.getMessage()));
    }

    private static Reply report(Request request) {
        return request.reply("r")
                .echo(request.body(), Tag.CL_ORD_ID, Tag.MASS_CANCEL_REQUEST_TYPE, Tag.SYMBOL, Tag.SIDE)
                .set(Tag.ORDER_ID, request.reportId())
                .set(Tag.MASS_ACTION_REPORT_ID, request.reportId());
    }
}
