package org.calx.core.trading;

import org.calx.core.book.Orders;
import org.calx.core.snapshot.SnapshotReader;
import org.calx.core.snapshot.SnapshotWriter;
import org.calx.model.OrderType;
import org.calx.model.TimeInForce;

/**
 * What every live order has beyond the book: client order id and label in columns by the order's slot, the rest in the words that {@link
 * Orders} has to spare. What few have is in {@link RareTerms}.
 */
final class OrderDetails {
    private static final int STRIDE_BITS = 2;
    private static final int CLIENT_HIGH = 0;
    private static final int CLIENT_LOW = 1;
    private static final int LABEL_HIGH = 2;
    private static final int LABEL_LOW = 3;

    private static final int ENTERED_NS = 0;
    private static final int TERMS_AND_SESSION = 1;

    private static final int POST_ONLY = 1;
    private static final int MARKET = 2;
    private static final int TIME_IN_FORCE_SHIFT = 2;
    private static final int SESSION_SHIFT = 8;
    private static final int TERMS_MASK = (1 << SESSION_SHIFT) - 1;

    private final Orders orders;
    private final long[] fields;

    OrderDetails(Orders orders) {
        this.orders = orders;
        fields = new long[orders.capacity() << STRIDE_BITS];
    }

    void set(int slot, OrderEntry order, long enteredNs) {
        int at = slot << STRIDE_BITS;
        fields[at + CLIENT_HIGH] = order.clientOrderIdHigh;
        fields[at + CLIENT_LOW] = order.clientOrderIdLow;
        fields[at + LABEL_HIGH] = order.labelHigh;
        fields[at + LABEL_LOW] = order.labelLow;
        int terms = order.timeInForce.ordinal() << TIME_IN_FORCE_SHIFT
                | (order.type == OrderType.MARKET ? MARKET : 0)
                | (order.postOnly ? POST_ONLY : 0);
        setRest(slot, enteredNs, terms, order.sessionId);
    }

    /** Sessions are numbered from 1, so that a number and the terms have room in one word for ever. */
    private void setRest(int slot, long enteredNs, long terms, long sessionId) {
        orders.setWord(slot, ENTERED_NS, enteredNs);
        orders.setWord(slot, TERMS_AND_SESSION, sessionId << SESSION_SHIFT | terms);
    }

    private int terms(int slot) {
        return (int) orders.word(slot, TERMS_AND_SESSION) & TERMS_MASK;
    }

    long clientOrderIdHigh(int slot) {
        return fields[(slot << STRIDE_BITS) + CLIENT_HIGH];
    }

    long clientOrderIdLow(int slot) {
        return fields[(slot << STRIDE_BITS) + CLIENT_LOW];
    }

    long labelHigh(int slot) {
        return fields[(slot << STRIDE_BITS) + LABEL_HIGH];
    }

    long labelLow(int slot) {
        return fields[(slot << STRIDE_BITS) + LABEL_LOW];
    }

    /** Log time at which the order was accepted. */
    long enteredNs(int slot) {
        return orders.word(slot, ENTERED_NS);
    }

    TimeInForce timeInForce(int slot) {
        return TimeInForce.of(terms(slot) >>> TIME_IN_FORCE_SHIFT);
    }

    OrderType type(int slot) {
        return (terms(slot) & MARKET) == 0 ? OrderType.LIMIT : OrderType.MARKET;
    }

    boolean isPostOnly(int slot) {
        return (terms(slot) & POST_ONLY) != 0;
    }

    /** The session that the order was entered in, 0 for none. */
    long sessionId(int slot) {
        return orders.word(slot, TERMS_AND_SESSION) >>> SESSION_SHIFT;
    }

    /** Writes all but the time of entry. */
    void writeTo(SnapshotWriter writer, int slot) {
        int at = slot << STRIDE_BITS;
        writer.writeLong(fields[at + CLIENT_HIGH]);
        writer.writeLong(fields[at + CLIENT_LOW]);
        writer.writeLong(fields[at + LABEL_HIGH]);
        writer.writeLong(fields[at + LABEL_LOW]);
        writer.writeLong(terms(slot));
        writer.writeLong(sessionId(slot));
    }

    void readFrom(SnapshotReader reader, int slot, long enteredNs) {
        int at = slot << STRIDE_BITS;
        fields[at + CLIENT_HIGH] = reader.readLong();
        fields[at + CLIENT_LOW] = reader.readLong();
        fields[at + LABEL_HIGH] = reader.readLong();
        fields[at + LABEL_LOW] = reader.readLong();
        setRest(slot, enteredNs, reader.readLong(), reader.readLong());
    }
}
