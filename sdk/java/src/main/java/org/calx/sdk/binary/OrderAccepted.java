// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An order was entered, by any protocol. */
public final class OrderAccepted extends Message<OrderAccepted> {
    public static final int TEMPLATE_ID = 22;
    public static final int BLOCK_LENGTH = 86;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int ORDER_ID_AT = 16;
    public static final int PRICE_TICKS_AT = 24;
    public static final int QUANTITY_LOTS_AT = 32;
    public static final int FILLED_LOTS_AT = 40;
    public static final int INSTRUMENT_ID_AT = 48;
    public static final int SIDE_AT = 52;
    public static final int TIME_IN_FORCE_AT = 53;
    public static final int CLIENT_ORDER_ID_AT = 54;
    public static final int LABEL_AT = 70;

    public OrderAccepted() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** 0 in the list of open orders. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public OrderAccepted sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public OrderAccepted timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public OrderAccepted orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }

    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public OrderAccepted priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    public long quantityLots() {
        return getLong(QUANTITY_LOTS_AT);
    }

    public OrderAccepted quantityLots(long value) {
        putLong(QUANTITY_LOTS_AT, value);
        return this;
    }

    /** Above 0 only in the list of open orders. */
    public long filledLots() {
        return getLong(FILLED_LOTS_AT);
    }

    public OrderAccepted filledLots(long value) {
        putLong(FILLED_LOTS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public OrderAccepted instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public Side side() {
        return Side.of(getByte(SIDE_AT));
    }

    public OrderAccepted side(Side value) {
        putByte(SIDE_AT, value.ordinal());
        return this;
    }

    public TimeInForce timeInForce() {
        return TimeInForce.of(getByte(TIME_IN_FORCE_AT));
    }

    public OrderAccepted timeInForce(TimeInForce value) {
        putByte(TIME_IN_FORCE_AT, value.ordinal());
        return this;
    }

    public String clientOrderId() {
        return getText(CLIENT_ORDER_ID_AT, 16);
    }

    public OrderAccepted clientOrderId(CharSequence value) {
        putText(CLIENT_ORDER_ID_AT, 16, value);
        return this;
    }

    /** Its first 16 characters. */
    public String label() {
        return getText(LABEL_AT, 16);
    }

    public OrderAccepted label(CharSequence value) {
        putText(LABEL_AT, 16, value);
        return this;
    }
}
