// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Replaces an MMP group's quotes in 1 to 100 instruments. */
public final class MassQuote extends Message<MassQuote> {
    public static final int TEMPLATE_ID = 14;
    public static final int BLOCK_LENGTH = 13;
    public static final int REQUEST_AT = 0;
    public static final int QUOTE_GROUP_AT = 8;
    public static final int POST_ONLY_AT = 12;

    public MassQuote() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Above every earlier request of the session, and below 2^40. Gaps are allowed. */
    public long request() {
        return getLong(REQUEST_AT);
    }

    public MassQuote request(long value) {
        putLong(REQUEST_AT, value);
        return this;
    }

    public int quoteGroup() {
        return getInt(QUOTE_GROUP_AT);
    }

    public MassQuote quoteGroup(int value) {
        putInt(QUOTE_GROUP_AT, value);
        return this;
    }

    public boolean postOnly() {
        return getByte(POST_ONLY_AT) == 1;
    }

    public MassQuote postOnly(boolean value) {
        putByte(POST_ONLY_AT, value ? 1 : 0);
        return this;
    }
}
