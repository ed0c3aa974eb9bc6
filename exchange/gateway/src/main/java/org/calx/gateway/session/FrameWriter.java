package org.calx.gateway.session;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import io.helidon.websocket.WsOpCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.calx.gateway.channel.Frame;

/**
 * Writes a server's WebSocket frames; for one thread at a time. What is added goes out with the next {@link #flush}, in one
 * write to the network, which blocks as long as the other end takes.
 */
final class FrameWriter {
    private final DataWriter out;
    private final List<byte[]> frames = new ArrayList<>(1);
    private int addedBytes;

    FrameWriter(DataWriter out) {
        this.out = out;
    }

    /** Adds a whole frame. */
    void add(Frame frame) {
        frames.add(frame.bytes());
        addedBytes += frame.bytes().length;
    }

    /** Bytes that wait for {@link #flush}. */
    int added() {
        return addedBytes;
    }

    void flush() {
        if (!frames.isEmpty()) {
            byte[] bytes = frames.size() == 1 ? frames.getFirst() : joined();
            frames.clear();
            addedBytes = 0;
            out.writeNow(BufferData.create(bytes));
        }
    }

    private byte[] joined() {
        ByteBuffer all = ByteBuffer.allocate(addedBytes);
        frames.forEach(all::put);
        return all.array();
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
