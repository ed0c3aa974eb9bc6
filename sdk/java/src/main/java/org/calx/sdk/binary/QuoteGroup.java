// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** An MMP group was set or removed. */
public final class QuoteGroup extends Message<QuoteGroup> {
    public static final int TEMPLATE_ID = 29;
    public static final int BLOCK_LENGTH = 85;
    public static final int SEQUENCE_AT = 0;
    public static final int TIMESTAMP_NS_AT = 8;
    public static final int QUOTE_GROUP_AT = 16;
    public static final int REMOVED_AT = 20;
    public static final int NAME_AT = 21;

    public QuoteGroup() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** 0 in the list at logon. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public QuoteGroup sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }

    /** Log time, in nanoseconds since 1970. */
    public long timestampNs() {
        return getLong(TIMESTAMP_NS_AT);
    }

    public QuoteGroup timestampNs(long value) {
        putLong(TIMESTAMP_NS_AT, value);
        return this;
    }

    public int quoteGroup() {
        return getInt(QUOTE_GROUP_AT);
    }

    public QuoteGroup quoteGroup(int value) {
        putInt(QUOTE_GROUP_AT, value);
        return this;
    }

    public boolean removed() {
        return getByte(REMOVED_AT) == 1;
    }

    public QuoteGroup removed(boolean value) {
        putByte(REMOVED_AT, value ? 1 : 0);
        return this;
    }

    public String name() {
        return getText(NAME_AT, 64);
    }

    public QuoteGroup name(CharSequence value) {
        putText(NAME_AT, 64, value);
        return this;
    }
}
