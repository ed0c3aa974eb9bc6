// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Starts the feed, in place of an earlier subscription. It needs no logon. */
public final class Subscribe extends Message<Subscribe> {
    public static final int TEMPLATE_ID = 40;
    public static final int BLOCK_LENGTH = 12;
    public static final int AFTER_SEQUENCE_AT = 0;
    public static final int INSTRUMENT_ID_AT = 8;

    public Subscribe() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** The last message that the client has processed. 0, or one that the gateway lacks, brings a snapshot. */
    public long afterSequence() {
        return getLong(AFTER_SEQUENCE_AT);
    }

    public Subscribe afterSequence(long value) {
        putLong(AFTER_SEQUENCE_AT, value);
        return this;
    }

    /** 0 for all. */
    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public Subscribe instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }
}
