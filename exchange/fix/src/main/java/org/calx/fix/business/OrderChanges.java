package org.calx.fix.business;

import java.util.function.Consumer;
import org.calx.api.client.ExchangeCommands;
import org.calx.fix.message.Fields;
import org.calx.fix.message.Rejection;
import org.calx.fix.message.RequestType;
import org.calx.fix.message.Tag;
import org.calx.model.RejectReason;
import org.calx.view.InstrumentView;

/** OrderCancelRequest, OrderCancelReplaceRequest and MultilegOrderCancelReplace. */
final class OrderChanges implements Handler {
    private final Desk desk;
    private final OrderReporter reporter;

    OrderChanges(Desk desk, OrderReporter reporter) {
        this.desk = desk;
        this.reporter = reporter;
    }

    @Override
    public Consumer<ExchangeCommands> start(Request request) {
        Order namesake =
                desk.orders().byClOrdId(request.session(), request.body().id(Tag.CL_ORD_ID));
        Order order = desk.orders().named(request, Tag.ORIG_CL_ORD_ID);
        boolean isCancel = request.type() == RequestType.CANCEL;
        if (namesake != null
                && (request.message().mayBeRepeat() || namesake.isOpen() && !(isCancel && namesake == order))) {
            throw new Rejection(RejectReason.DUPLICATE_CLIENT_ORDER_ID, "the ClOrdID has been used");
        }
        Desk.checkAccount(request, request.body());
        if (order == null || !order.isOpen()) {
            throw new Rejection(
                    RejectReason.UNKNOWN_ORDER,
                    order == null ? "there is no such order" : "the order is no longer open");
        }
        return isCancel ? commands -> commands.cancelOrder(order.accountId, order.orderId) : replace(request, order);
    }

    private Consumer<ExchangeCommands> replace(Request request, Order order) {
        Fields body = request.body();
        if (order.sessionId != request.session().id()
                || order.isQuote
                || !order.clOrdId.equals(body.text(Tag.ORIG_CL_ORD_ID, order.clOrdId))) {
            throw new Rejection(
                    RejectReason.UNKNOWN_ORDER,
                    "OrigClOrdID (41) must be the current ClOrdID of an order of this session");
        }
        body.allowOnly(OrderTermsReader.ALLOWED);
        InstrumentView instrument = body.has(Tag.SYMBOL) || body.has(Tag.NO_LEGS)
                ? Spreads.instrument(body, desk)
                : desk.listings().bySymbol(order.symbol).orElseThrow();
        OrderTermsReader terms = new OrderTermsReader(body, instrument);
        requireSame(Tag.SYMBOL, instrument.spec.symbol().equals(order.symbol));
        requireSame(Tag.SIDE, body.side(Tag.SIDE) == order.side);
        requireSame(
                Tag.ORD_TYPE,
                body.text(Tag.ORD_TYPE).charAt(0) == order.ordType()
                        || body.text(Tag.ORD_TYPE).charAt(0) == Order.LIMIT && order.ordType() == 'K');
        requireSame(
                Tag.TIME_IN_FORCE,
                order.type == Order.MARKET
                        || body.text(Tag.TIME_IN_FORCE, "" + order.timeInForce).charAt(0) == order.timeInForce);
        requireSame(Tag.STOP_PX, !body.has(Tag.STOP_PX) || body.ticks(Tag.STOP_PX, instrument) == order.triggerTicks);
        requireSame(Tag.EXPIRE_TIME, !body.has(Tag.EXPIRE_TIME) || body.timestampNs(Tag.EXPIRE_TIME) == order.expireNs);
        requireSame(Tag.MAX_FLOOR, terms.displayLots() == 0 || terms.displayLots() == order.displayLots);
        requireSame(Tag.EXEC_INST, !terms.isReduceOnly() || order.isReduceOnly);
        requireSame(Tag.PEG_OFFSET_VALUE, !body.has(Tag.PEG_OFFSET_VALUE));
        requireSame(Tag.MIN_QTY, !body.has(Tag.MIN_QTY));
        long priceTicks = body.has(Tag.PRICE) && order.type != Order.MARKET
                ? body.ticks(Tag.PRICE, instrument)
                : order.priceTicks;
        long lots = body.whole(Tag.ORDER_QTY, order.quantityLots);
        return terms.isPostOnly() && !order.isPostOnly
                ? commands -> commands.amendPostOnly(order.accountId, order.orderId, priceTicks, lots)
                : commands -> commands.amendOrder(order.accountId, order.orderId, priceTicks, lots);
    }

    private static void requireSame(int tag, boolean isSame) {
        if (!isSame) {
            throw new Rejection("NOT_IMPLEMENTED", "tag " + tag + " cannot be replaced: only price and quantity can");
        }
    }

    /** A replace that changes nothing has no event. */
    @Override
    public void complete(Request request, Execution execution) {
        Order order = desk.orders().named(request, Tag.ORIG_CL_ORD_ID);
        if (!execution.isAnswered && order != null && request.type() != RequestType.CANCEL) {
            reporter.replaced(order, execution, request.reportId());
        }
    }

    @Override
    public void reject(Request request, Rejection rejection) {
        Order done =
                request.message().mayBeRepeat() ? desk.orders().byClOrdId(request.session(), request.clOrdId()) : null;
        if (done != null) {
            request.send(Reports.status(request.session(), done, desk.nowNs()));
            return;
        }
        Order order = desk.orders().named(request, Tag.ORIG_CL_ORD_ID);
        request.send(request.reply("9")
                .set(Tag.CL_ORD_ID, Reports.NO_ORDER)
                .echo(request.body(), Tag.CL_ORD_ID, Tag.ORIG_CL_ORD_ID)
                .set(Tag.ORDER_ID, order == null ? Reports.NO_ORDER : Long.toString(order.orderId))
                .set(Tag.ORD_STATUS, order == null ? '8' : order.status())
                .set(Tag.CXL_REJ_RESPONSE_TO, request.type() == RequestType.CANCEL ? '1' : '2')
                .set(Tag.CXL_REJ_REASON, Codes.cancelReject(rejection, order))
                .set(Tag.TEXT, rejection.getMessage()));
    }
}
