// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Forget all instruments and books: a snapshot follows. */
public final class SnapshotBegin extends Message<SnapshotBegin> {
    public static final int TEMPLATE_ID = 42;
    public static final int BLOCK_LENGTH = 0;

    public SnapshotBegin() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }
}
