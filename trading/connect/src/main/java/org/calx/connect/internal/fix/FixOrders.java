package org.calx.connect.internal.fix;

import java.math.BigDecimal;
import org.calx.connect.fix.FixSession;
import org.calx.connect.fix.Outgoing;
import org.calx.connect.fix.Tag;
import org.calx.connect.internal.LimitOrder;

/** Sends requests about single orders, each once. A method returns the message's sequence number, or 0 without a session. */
public final class FixOrders {
    private static final String POST_ONLY = "6";

    /** The tag MMPGroup, which is not in the standard. */
    private static final int MMP_GROUP = 9_019;

    private final FixSession session;
    private final String account;
    private String mmpGroup = "";

    FixOrders(FixSession session, String account) {
        this.session = session;
        this.account = account;
    }

    /** Puts later post-only orders into a protection group of the venue, or into none if the name is empty. */
    public void protectBy(String groupName) {
        mmpGroup = groupName;
    }

    public long place(String id, Names instrument, LimitOrder order) {
        Outgoing message = terms(about("D", id, instrument, order.isBuy()), order);
        if (order.isPostOnly() && !mmpGroup.isEmpty()) {
            message.setString(MMP_GROUP, mmpGroup);
        }
        return session.send(message);
    }

    /** @param order with the new total quantity */
    public long replace(String id, String originalId, Names instrument, LimitOrder order) {
        return session.send(
                terms(about("G", id, instrument, order.isBuy()), order).set(Tag.ORIG_CL_ORD_ID, originalId));
    }

    public long cancel(String id, String originalId, Names instrument, boolean isBuy, long lots) {
        return session.send(about("F", id, instrument, isBuy)
                .set(Tag.ORIG_CL_ORD_ID, originalId)
                .set(Tag.ORDER_QTY, lots)
                .setTime());
    }

    /** @param requestId for the answer to repeat, or empty */
    public long askStatus(String id, Names instrument, boolean isBuy, String requestId) {
        return session.send(about("H", id, instrument, isBuy).setIfAny(Tag.ORD_STATUS_REQ_ID, requestId));
    }

    /** Points a requester to two orders in the book. It is indicative: what trades are the orders. */
    public long quote(String id, String requestId, Names instrument, LimitOrder bid, LimitOrder ask) {
        return session.send(instrument
                .setOn(new Outgoing("S"))
                .set(Tag.QUOTE_ID, id)
                .setIfAny(Tag.QUOTE_REQ_ID, requestId)
                .setIfAny(Tag.ACCOUNT, account)
                .set(Tag.QUOTE_TYPE, "0")
                .set(Tag.BID_PX, bid.price())
                .set(Tag.BID_SIZE, bid.amount())
                .set(Tag.OFFER_PX, ask.price())
                .set(Tag.OFFER_SIZE, ask.amount())
                .setTime());
    }

    private Outgoing about(String type, String id, Names instrument, boolean isBuy) {
        return instrument
                .setOn(new Outgoing(type))
                .set(Tag.CL_ORD_ID, id)
                .setIfAny(Tag.ACCOUNT, account)
                .set(Tag.SIDE, isBuy ? "1" : "2");
    }

    private static Outgoing terms(Outgoing message, LimitOrder order) {
        String timeInForce =
                switch (order.life()) {
                    case DAY -> "0";
                    case GOOD_TILL_CANCELLED -> "1";
                    case IMMEDIATE_OR_CANCEL -> "3";
                    case FILL_OR_KILL -> "4";
                    case AT_CLOSE -> "7";
                };
        return message.set(Tag.ORD_TYPE, "2")
                .set(Tag.ORDER_QTY, order.amount())
                .set(Tag.PRICE, order.price())
                .set(Tag.TIME_IN_FORCE, timeInForce)
                .setIfAny(Tag.EXEC_INST, order.isPostOnly() ? POST_ONLY : "")
                .setIfAny(Tag.MAX_FLOOR, ifPositive(order.displayAmount()))
                .setIfAny(Tag.MIN_QTY, ifPositive(order.minAmount()))
                .setTime();
    }

    private static String ifPositive(BigDecimal amount) {
        return amount.signum() > 0 ? amount.toPlainString() : "";
    }
}
