// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An erroneous trade was repriced. */
public final class TradeAdjustment extends Message<TradeAdjustment> {
    public static final int TEMPLATE_ID = 49;
    public static final int BLOCK_LENGTH = 60;
    public static final int SEQUENCE_AT = 0;
    public static final int PREVIOUS_SEQUENCE_AT = 8;
    public static final int TIMESTAMP_NS_AT = 16;
    public static final int INSTRUMENT_ID_AT = 24;
    public static final int TRADE_ID_AT = 28;
    public static final int PRICE_TICKS_AT = 36;
    public static final int QUANTITY_LOTS_AT = 44;
    public static final int NEW_PRICE_TICKS_AT = 52;

    public TradeAdjustment() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position in the feed. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public TradeAdjustment sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** That of the preceding message in the whole feed. */
    public long previousSequence() {
        return getLong(PREVIOUS_SEQUENCE_AT);
    }

    public TradeAdjustment previousSequence(long value) {
        putLong(PREVIOUS_SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public TradeAdjustment timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public TradeAdjustment instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public long tradeId() {
        return getLong(TRADE_ID_AT);
    }

    public TradeAdjustment tradeId(long value) {
        putLong(TRADE_ID_AT, value);
        return this;
    }

    /** The price that it had. */
    public long priceTicks() {
        return getLong(PRICE_TICKS_AT);
    }

    public TradeAdjustment priceTicks(long value) {
        putLong(PRICE_TICKS_AT, value);
        return this;
    }

    public long quantityLots() {
        return getLong(QUANTITY_LOTS_AT);
    }

    public TradeAdjustment quantityLots(long value) {
        putLong(QUANTITY_LOTS_AT, value);
        return this;
    }

    public long newPriceTicks() {
        return getLong(NEW_PRICE_TICKS_AT);
    }

    public TradeAdjustment newPriceTicks(long value) {
        putLong(NEW_PRICE_TICKS_AT, value);
        return this;
    }
}
