package org.calx.sdk.binary;

import java.nio.ByteBuffer;

/** Frames one after the other from offset 0, in a buffer that grows. Its position is where they end. */
public final class FrameBuffer implements FrameSink {
    private final int initialBytes;
    private ByteBuffer buffer;

    public FrameBuffer(int initialBytes) {
        this.initialBytes = initialBytes;
        buffer = Frames.allocate(initialBytes);
    }

    @Override
    public int claim(int length) {
        if (buffer.remaining() < length) {
            buffer = Frames.allocate(Math.max(2 * buffer.capacity(), size() + length))
                    .put(buffer.flip());
        }
        int at = size();
        buffer.position(at + length);
        return at;
    }

    @Override
    public ByteBuffer buffer() {
        return buffer;
    }

    public int size() {
        return buffer.position();
    }

    public void clear() {
        buffer.clear();
    }

    /** Empties it, and gives up the memory by which it has grown. */
    public void reset() {
        buffer = buffer.capacity() > initialBytes ? Frames.allocate(initialBytes) : buffer.clear();
    }
}
