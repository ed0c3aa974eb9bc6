// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** One side of a mass quote was rejected. */
public final class QuoteRejected extends Message<QuoteRejected> {
    public static final int TEMPLATE_ID = 28;
    public static final int BLOCK_LENGTH = 93;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int QUOTE_GROUP_AT = 16;
    public static final int INSTRUMENT_ID_AT = 20;
    public static final int CODE_AT = 24;
    public static final int SIDE_AT = 28;
    public static final int TEXT_AT = 29;

    public QuoteRejected() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Position among the reports. It rises with gaps, and is the same at every gateway. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public QuoteRejected sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public QuoteRejected timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public int quoteGroup() {
        return getInt(QUOTE_GROUP_AT);
    }

    public QuoteRejected quoteGroup(int value) {
        putInt(QUOTE_GROUP_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public QuoteRejected instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    public int code() {
        return getInt(CODE_AT);
    }

    public QuoteRejected code(int value) {
        putInt(CODE_AT, value);
        return this;
    }

    public Side side() {
        return Side.of(getByte(SIDE_AT));
    }

    public QuoteRejected side(Side value) {
        putByte(SIDE_AT, value.ordinal());
        return this;
    }

    public String text() {
        return getText(TEXT_AT, 64);
    }

    public QuoteRejected text(CharSequence value) {
        putText(TEXT_AT, 64, value);
        return this;
    }
}
