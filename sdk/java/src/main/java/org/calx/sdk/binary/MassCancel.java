// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Cancels the account's orders that match. */
public final class MassCancel extends Message<MassCancel> {
    public static final int TEMPLATE_ID = 13;
    public static final int BLOCK_LENGTH = 28;
    public static final int REQUEST_AT = 0;
    public static final int INSTRUMENT_ID_AT = 8;
    public static final int LABEL_AT = 12;

    public MassCancel() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** Above every earlier request of the session, and below 2^40. Gaps are allowed. */
    public long request() {
        return getLong(REQUEST_AT);
    }

    public MassCancel request(long value) {
        putLong(REQUEST_AT, value);
        return this;
    }

    /** 0 for all. */
    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public MassCancel instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }

    /** Empty for all. */
    public String label() {
        return getText(LABEL_AT, 16);
    }

    public MassCancel label(CharSequence value) {
        putText(LABEL_AT, 16, value);
        return this;
    }
}
