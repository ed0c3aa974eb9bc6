// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Ends one instrument's orders in a snapshot. */
public final class BookDigest extends Message<BookDigest> {
    public static final int TEMPLATE_ID = 43;
    public static final int BLOCK_LENGTH = 12;
    public static final int DIGEST_AT = 0;
    public static final int INSTRUMENT_ID_AT = 8;

    public BookDigest() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** The digest of calx.orders. */
    public long digest() {
        return getLong(DIGEST_AT);
    }

    public BookDigest digest(long value) {
        putLong(DIGEST_AT, value);
        return this;
    }

    public int instrumentId() {
        return getInt(INSTRUMENT_ID_AT);
    }

    public BookDigest instrumentId(int value) {
        putInt(INSTRUMENT_ID_AT, value);
        return this;
    }
}
