// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An order's price or quantity changed. */
public final class OrderAmended extends Message<OrderAmended> {
    public static final int TEMPLATE_ID = 23;
    public static final int BLOCK_LENGTH = 53;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int ORDER_ID_AT = 16;
    public static final int PRICE_TICKS_AT = 24;
    public static final int QUANTITY_LOTS_AT = 32;
    public static final int REMAINING_LOTS_AT = 40;
    public static final int INSTRUMENT_ID_AT = 48;
    public static final int PRIORITY_KEPT_AT = 52;

    public OrderAmended() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public OrderAmended sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public OrderAmended timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public OrderAmended orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }

    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public OrderAmended priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    /** Including fills. */
    public long quantityLots() {
        return getLong(QUANTITY_LOTS_AT);
    }

    public OrderAmended quantityLots(long value) {
        putLong(QUANTITY_LOTS_AT, value);
        return this;
    }

    public long remainingLots() {
        return getLong(REMAINING_LOTS_AT);
    }

    public OrderAmended remainingLots(long value) {
        putLong(REMAINING_LOTS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public OrderAmended instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public boolean priorityKept() {
        return getByte(PRIORITY_KEPT_AT) == 1;
    }

    public OrderAmended priorityKept(boolean value) {
        putByte(PRIORITY_KEPT_AT, value ? 1 : 0);
        return this;
    }
}
