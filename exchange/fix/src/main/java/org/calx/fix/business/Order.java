package org.calx.fix.business;

import org.calx.fix.store.Row;
import org.calx.model.AuctionOnly;
import org.calx.model.OrderType;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;

/**
 * An order as its execution reports show it. It carries its symbol and tick, since it can outlive the instrument's id. Fields
 * of type char hold FIX's codes.
 */
final class Order {
    static final long NO_PRICE = Long.MIN_VALUE;
    static final char MARKET = '1';
    static final char LIMIT = '2';

    final long orderId;
    final int accountId;
    final String symbol;
    final long tickMicros;
    final boolean isSpread;
    final Side side;
    /** The session that gets its reports, 0 if it came from elsewhere. */
    long sessionId;

    String clOrdId = "";
    String previousClOrdId = "";
    String firstClOrdId = "";
    boolean isQuote;
    char type = LIMIT;
    char timeInForce;
    boolean isPostOnly;
    boolean isReduceOnly;
    long priceTicks;
    long triggerTicks = NO_PRICE;
    boolean isIfTouched;
    long displayLots;
    long expireNs;
    long quantityLots;
    long filledLots;
    long filledCostTicks;
    /** The OrdStatus of an order that was cancelled or has expired, else a space. */
    char endStatus = ' ';

    Order(long orderId, int accountId, InstrumentView instrument, Side side) {
        this.orderId = orderId;
        this.accountId = accountId;
        this.side = side;
        symbol = instrument.spec.symbol();
        tickMicros = instrument.product.spec.tickMicros();
        isSpread = instrument.spec.kind().hasLegs();
    }

    /** An order that was open before its account had a session. */
    static Order of(OrderView view) {
        Order order = new Order(view.orderId, view.accountId, view.instrument, view.side);
        order.setTerms(view.type, view.timeInForce, view.postOnly);
        order.clOrdId = view.label;
        order.priceTicks = view.priceTicks();
        order.quantityLots = view.quantityLots();
        order.filledLots = view.filledLots();
        order.filledCostTicks = view.filledCostTicks();
        order.qualify(view.displayLots(), view.reduceOnly(), view.goodTilNs());
        order.setAuction(view.auctionOnly());
        if (view.isStop()) {
            order.setTrigger(view.triggerTicks(), view.takesProfit());
        }
        return order;
    }

    Order(long orderId, Row row) {
        this.orderId = orderId;
        accountId = row.integer();
        symbol = row.text();
        tickMicros = row.number();
        isSpread = row.flag();
        side = Side.valueOf(row.text());
        sessionId = row.number();
        clOrdId = row.text();
        previousClOrdId = row.text();
        firstClOrdId = row.text();
        isQuote = row.flag();
        type = row.character();
        timeInForce = row.character();
        isPostOnly = row.flag();
        isReduceOnly = row.flag();
        priceTicks = row.number();
        triggerTicks = row.number();
        isIfTouched = row.flag();
        displayLots = row.number();
        expireNs = row.number();
        quantityLots = row.number();
        filledLots = row.number();
        filledCostTicks = row.number();
        endStatus = row.character();
    }

    String row() {
        return Row.of(
                accountId,
                symbol,
                tickMicros,
                isSpread,
                side,
                sessionId,
                clOrdId,
                previousClOrdId,
                firstClOrdId,
                isQuote,
                type,
                timeInForce,
                isPostOnly,
                isReduceOnly,
                priceTicks,
                triggerTicks,
                isIfTouched,
                displayLots,
                expireNs,
                quantityLots,
                filledLots,
                filledCostTicks,
                endStatus);
    }

    void setTerms(OrderType orderType, TimeInForce validity, boolean postOnly) {
        type = orderType == OrderType.MARKET ? MARKET : LIMIT;
        isPostOnly = postOnly;
        timeInForce = switch (validity) {
            case DAY -> '0';
            case GOOD_TIL_CANCELLED -> '1';
            case IMMEDIATE_OR_CANCEL -> '3';
            case FILL_OR_KILL -> '4';
        };
    }

    void qualify(long shownLots, boolean reduceOnly, long goodTilNs) {
        displayLots = shownLots;
        isReduceOnly = reduceOnly;
        expireNs = goodTilNs;
        timeInForce = goodTilNs == 0 ? timeInForce : '6';
    }

    void setAuction(AuctionOnly auction) {
        if (auction != AuctionOnly.NONE) {
            triggerTicks = NO_PRICE;
            timeInForce = auction == AuctionOnly.OPENING ? '2' : auction == AuctionOnly.CLOSING ? '7' : timeInForce;
        }
    }

    void setTrigger(long ticks, boolean takesProfit) {
        triggerTicks = ticks;
        isIfTouched = takesProfit;
    }

    /** Its OrdType. */
    char ordType() {
        if (triggerTicks == NO_PRICE) {
            return type;
        }
        return isIfTouched ? 'J' : type == MARKET ? '3' : '4';
    }

    void fill(long ticks, long lots) {
        filledLots += lots;
        filledCostTicks += ticks * lots;
    }

    boolean isOpen() {
        return endStatus == ' ' && filledLots < quantityLots;
    }

    /** Its OrdStatus. */
    char status() {
        if (endStatus != ' ') {
            return endStatus;
        }
        return filledLots == 0 ? '0' : isOpen() ? '1' : '2';
    }
}
