// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An instrument was listed, or its status changed. Order entry gets it too, outside its sequence. */
public final class Instrument extends Message<Instrument> {
    public static final int TEMPLATE_ID = 45;
    public static final int BLOCK_LENGTH = 109;
    public static final int SEQUENCE_AT = 0;
    public static final int PREVIOUS_SEQUENCE_AT = 8;
    public static final int TIMESTAMP_NS_AT = 16;
    public static final int INSTRUMENT_ID_AT = 24;
    public static final int TICK_MICROS_AT = 28;
    public static final int UNITS_PER_LOT_AT = 36;
    public static final int STATUS_AT = 44;
    public static final int SYMBOL_AT = 45;

    public Instrument() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position in the feed. It rises with gaps, and is the same at every gateway. 0 in a snapshot. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public Instrument sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** That of the preceding message in the whole feed. */
    public long previousSequence() {
        return getLong(PREVIOUS_SEQUENCE_AT);
    }

    public Instrument previousSequence(long value) {
        putLong(PREVIOUS_SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public Instrument timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public Instrument instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    /** The price of one tick per unit, in millionths of the currency. */
    public long tickMicros() {
        return getLong(TICK_MICROS_AT);
    }

    public Instrument tickMicros(long value) {
        putLong(TICK_MICROS_AT, value);
        return this;
    }

    public long unitsPerLot() {
        return getLong(UNITS_PER_LOT_AT);
    }

    public Instrument unitsPerLot(long value) {
        putLong(UNITS_PER_LOT_AT, value);
        return this;
    }

    public TradingStatus status() {
        return TradingStatus.of(getByte(STATUS_AT));
    }

    public Instrument status(TradingStatus value) {
        putByte(STATUS_AT, value.ordinal());
        return this;
    }

    public String symbol() {
        return getText(SYMBOL_AT, 64);
    }

    public Instrument symbol(CharSequence value) {
        putText(SYMBOL_AT, 64, value);
        return this;
    }
}
