package org.calx.sdk.binary;

import java.nio.ByteBuffer;

/** Where frames are written. */
public interface FrameSink {
    /** Reserves bytes. @return where they start in {@link #buffer()} */
    int claim(int length);

    /** The buffer of the last claim, which has an array. */
    ByteBuffer buffer();

    /** Adds a copy of a frame. */
    default void copy(ByteBuffer source, int frame) {
        int length = Frames.length(source, frame);
        int at = claim(length);
        System.arraycopy(source.array(), frame, buffer().array(), at, length);
    }
}
