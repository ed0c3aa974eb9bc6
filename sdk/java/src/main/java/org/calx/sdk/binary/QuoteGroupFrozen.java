// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An MMP group reached a limit, or was reset. */
public final class QuoteGroupFrozen extends Message<QuoteGroupFrozen> {
    public static final int TEMPLATE_ID = 30;
    public static final int BLOCK_LENGTH = 28;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int UNTIL_NS_AT = 16;
    public static final int QUOTE_GROUP_AT = 24;

    public QuoteGroupFrozen() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** 0 in the list at logon. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public QuoteGroupFrozen sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public QuoteGroupFrozen timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    /** Log time; 0 once it is reset, and the highest number if only a reset ends it. */
    public long untilNs() {
        return getLong(UNTIL_NS_AT);
    }

    public QuoteGroupFrozen untilNs(long value) {
        putLong(UNTIL_NS_AT, value);
        return this;
    }

    public int quoteGroup() {
        return getInt(QUOTE_GROUP_AT);
    }

    public QuoteGroupFrozen quoteGroup(int value) {
        putInt(QUOTE_GROUP_AT, value);
        return this;
    }
}
