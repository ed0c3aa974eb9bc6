// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** The rest of an order was cancelled. */
public final class OrderCancelled extends Message<OrderCancelled> {
    public static final int TEMPLATE_ID = 24;
    public static final int BLOCK_LENGTH = 37;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int ORDER_ID_AT = 16;
    public static final int CANCELLED_LOTS_AT = 24;
    public static final int INSTRUMENT_ID_AT = 32;
    public static final int REASON_AT = 36;

    public OrderCancelled() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public OrderCancelled sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public OrderCancelled timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public OrderCancelled orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }

    public long cancelledLots() {
        return getLong(CANCELLED_LOTS_AT);
    }

    public OrderCancelled cancelledLots(long value) {
        putLong(CANCELLED_LOTS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public OrderCancelled instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public CancelReason reason() {
        return CancelReason.of(getByte(REASON_AT));
    }

    public OrderCancelled reason(CancelReason value) {
        putByte(REASON_AT, value.ordinal());
        return this;
    }
}
