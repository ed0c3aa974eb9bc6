// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** All books are now complete. */
public final class SnapshotEnd extends Message<SnapshotEnd> {
    public static final int TEMPLATE_ID = 44;
    public static final int BLOCK_LENGTH = 8;
    public static final int SEQUENCE_AT = 0;

    public SnapshotEnd() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** They reflect the feed up to here. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public SnapshotEnd sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }
}
