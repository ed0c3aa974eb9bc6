// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An erroneous trade was busted or repriced. */
public final class TradeCorrected extends Message<TradeCorrected> {
    public static final int TEMPLATE_ID = 27;
    public static final int BLOCK_LENGTH = 46;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int TRADE_ID_AT = 16;
    public static final int PRICE_TICKS_AT = 24;
    public static final int QUANTITY_LOTS_AT = 32;
    public static final int INSTRUMENT_ID_AT = 40;
    public static final int SIDE_AT = 44;
    public static final int BUSTED_AT = 45;

    public TradeCorrected() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public TradeCorrected sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public TradeCorrected timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public long tradeId() {
        return getLong(TRADE_ID_AT);
    }

    public TradeCorrected tradeId(long value) {
        putLong(TRADE_ID_AT, value);
        return this;
    }

    /** The new price, or that of the busted trade. */
    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public TradeCorrected priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    public long quantityLots() {
        return getLong(QUANTITY_LOTS_AT);
    }

    public TradeCorrected quantityLots(long value) {
        putLong(QUANTITY_LOTS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public TradeCorrected instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public Side side() {
        return Side.of(getByte(SIDE_AT));
    }

    public TradeCorrected side(Side value) {
        putByte(SIDE_AT, value.ordinal());
        return this;
    }

    public boolean busted() {
        return getByte(BUSTED_AT) == 1;
    }

    public TradeCorrected busted(boolean value) {
        putByte(BUSTED_AT, value ? 1 : 0);
        return this;
    }
}
