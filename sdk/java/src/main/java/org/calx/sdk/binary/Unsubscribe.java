// Generated from calx-binary.xml by CodecTest.
package org.calx.sdk.binary;

/** Stops the feed on this connection. */
public final class Unsubscribe extends Message<Unsubscribe> {
    public static final int TEMPLATE_ID = 41;
    public static final int BLOCK_LENGTH = 0;

    public Unsubscribe() {
        super(TEMPLATE_ID, BLOCK_LENGTH);
    }
}
