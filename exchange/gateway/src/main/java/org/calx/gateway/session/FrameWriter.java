package org.calx.gateway.session;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import io.helidon.websocket.WsOpCode;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.calx.gateway.channel.Frame;

/**
 * Writes a server's WebSocket frames; for one thread at a time. What is added goes out with the next {@link #flush}, in one
 * write to the network, which blocks as long as the other end takes.
 */
final class FrameWriter {
    private final DataWriter out;
    private byte[] first;
    private ByteArrayOutputStream all;

    FrameWriter(DataWriter out) {
        this.out = out;
    }

    /** Adds a whole frame. */
    void add(Frame frame) {
        if (first == null) {
            first = frame.bytes();
            return;
        }
        if (all == null) {
            all = new ByteArrayOutputStream(2 * (first.length + frame.bytes().length));
            all.writeBytes(first);
        }
        all.writeBytes(frame.bytes());
    }

    /** Bytes that wait for {@link #flush}. */
    int added() {
        return first == null ? 0 : all == null ? first.length : all.size();
    }

    void flush() {
        if (first != null) {
            byte[] bytes = all == null ? first : all.toByteArray();
            first = null;
            all = null;
            out.writeNow(BufferData.create(bytes));
        }
    }

    void ping() {
        add(Frame.of(WsOpCode.PING, new byte[0]));
        flush();
    }

    /** @param reason is cut off where a frame has no more room */
    static Frame close(int code, String reason) {
        byte[] bytes = reason.getBytes(StandardCharsets.US_ASCII);
        byte[] cut = Arrays.copyOf(bytes, Math.min(bytes.length, Frame.SHORT - Short.BYTES));
        return Frame.of(
                WsOpCode.CLOSE,
                ByteBuffer.allocate(Short.BYTES + cut.length)
                        .putShort((short) code)
                        .put(cut)
                        .array());
    }
}
