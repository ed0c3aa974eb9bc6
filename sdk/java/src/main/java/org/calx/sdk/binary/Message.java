package org.calx.sdk.binary;

import java.nio.ByteBuffer;

/** A reusable view of one frame in a little-endian buffer that has an array. */
public abstract class Message<T extends Message<T>> extends Block {
    private final int templateId;
    private final int blockLength;

    Message(int templateId, int blockLength) {
        this.templateId = templateId;
        this.blockLength = blockLength;
    }

    /** Views the frame that starts here. */
    @SuppressWarnings("unchecked")
    public final T wrap(ByteBuffer source, int frame) {
        buffer = source;
        offset = frame + Frames.HEADER_LENGTH;
        return (T) this;
    }

    /** The schema version of the frame's writer. A later field reads as null, false, empty or the lowest number of its type. */
    public final int version() {
        return Frames.version(buffer, offset - Frames.HEADER_LENGTH);
    }

    /** Adds a frame whose fields are all zero, and views it. */
    public final T append(FrameSink sink) {
        return append(sink, 0);
    }

    final T append(FrameSink sink, int groupBytes) {
        int length = Frames.HEADER_LENGTH + blockLength + groupBytes;
        int frame = sink.claim(length);
        Frames.writeHeaders(sink.buffer(), frame, length, templateId, blockLength);
        T message = wrap(sink.buffer(), frame);
        zero(0, blockLength + groupBytes);
        return message;
    }

    /** Adds a copy of the viewed frame, which outlives the call of a listener. */
    public final void copyTo(FrameSink sink) {
        sink.copy(buffer, offset - Frames.HEADER_LENGTH);
    }
}
