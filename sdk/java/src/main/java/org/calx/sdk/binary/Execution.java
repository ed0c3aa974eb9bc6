// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** A fill. An order in a spread also gets one for each leg, with the leg's instrument. */
public final class Execution extends Message<Execution> {
    public static final int TEMPLATE_ID = 26;
    public static final int BLOCK_LENGTH = 70;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int ORDER_ID_AT = 16;
    public static final int TRADE_ID_AT = 24;
    public static final int PRICE_TICKS_AT = 32;
    public static final int QUANTITY_LOTS_AT = 40;
    public static final int REMAINING_LOTS_AT = 48;
    public static final int FEE_MICROS_AT = 56;
    public static final int INSTRUMENT_ID_AT = 64;
    public static final int SIDE_AT = 68;
    public static final int LIQUIDITY_AT = 69;

    public Execution() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public Execution sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public Execution timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long orderId() {
        return getLong(ORDER_ID_AT);
    }

    public Execution orderId(long value) {
        putLong(ORDER_ID_AT, value);
        return this;
    }

    /** 0 for the fill of a spread against its legs. */
    public long tradeId() {
        return getLong(TRADE_ID_AT);
    }

    public Execution tradeId(long value) {
        putLong(TRADE_ID_AT, value);
        return this;
    }

    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public Execution priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    public long quantityLots() {
        return getLong(QUANTITY_LOTS_AT);
    }

    public Execution quantityLots(long value) {
        putLong(QUANTITY_LOTS_AT, value);
        return this;
    }

    /** What is left of the order. */
    public long remainingLots() {
        return getLong(REMAINING_LOTS_AT);
    }

    public Execution remainingLots(long value) {
        putLong(REMAINING_LOTS_AT, value);
        return this;
    }

    public long feeMicros() {
        return getLong(FEE_MICROS_AT);
    }

    public Execution feeMicros(long value) {
        putLong(FEE_MICROS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public Execution instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    /** Null for the fill of a spread against its legs. */
    public Side side() {
        return Side.of(getByte(SIDE_AT));
    }

    public Execution side(Side value) {
        putByte(SIDE_AT, value.ordinal());
        return this;
    }

    public Liquidity liquidity() {
        return Liquidity.of(getByte(LIQUIDITY_AT));
    }

    public Execution liquidity(Liquidity value) {
        putByte(LIQUIDITY_AT, value.ordinal());
        return this;
    }
}
