// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** A sign of life, from either side. */
public final class Heartbeat extends Message<Heartbeat> {
    public static final int TEMPLATE_ID = 4;
    public static final int BLOCK_LENGTH = 8;
    public static final int SEQUENCE_AT = 0;

    public Heartbeat() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }

    /** From a gateway: all messages up to here have been sent; 0 says nothing. From a client: 0. */
    public long sequence() {
        return getLong(SEQUENCE_AT);
    }

    public Heartbeat sequence(long value) {
        putLong(SEQUENCE_AT, value);
        return this;
    }
}
