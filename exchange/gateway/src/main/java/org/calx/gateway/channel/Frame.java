package org.calx.gateway.channel;

import io.helidon.websocket.WsOpCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A server's WebSocket frame that is a message of its own, ready to be written to any number of connections. */
public final class Frame {
    /** The longest payload that a control frame may have, and the longest whose length fits one byte. */
    public static final int SHORT = 125;

    private static final int FINAL = 0x80;
    private static final int TWO_BYTES = 126;
    private static final int EIGHT_BYTES = 127;

    private final byte[] bytes;
    private final boolean isPrivate;

    private Frame(byte[] bytes, boolean isPrivate) {
        this.isPrivate = isPrivate;
        this.bytes = bytes;
    }

    public static Frame text(String text) {
        return of(WsOpCode.TEXT, text.getBytes(StandardCharsets.UTF_8));
    }

    static Frame notification(StringBuilder text, boolean isPrivate) {
        byte[] frame = withHeader(WsOpCode.TEXT, text.length());
        int start = frame.length - text.length();
        int bits = 0;
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            bits |= character;
            frame[start + i] = (byte) character;
        }
        boolean isAscii = bits <= Byte.MAX_VALUE;
        return new Frame(isAscii ? frame : text(text.toString()).bytes, isPrivate);
    }

    public static Frame of(WsOpCode kind, byte[] payload) {
        byte[] frame = withHeader(kind, payload.length);
        System.arraycopy(payload, 0, frame, frame.length - payload.length, payload.length);
        return new Frame(frame, false);
    }

    private static byte[] withHeader(WsOpCode kind, int length) {
        int lengthBytes = length <= SHORT ? 0 : length < 1 << Short.SIZE ? Short.BYTES : Long.BYTES;
        byte[] frame = new byte[2 + lengthBytes + length];
        frame[0] = (byte) (FINAL | kind.code());
        frame[1] = (byte) (lengthBytes == 0 ? length : lengthBytes == Short.BYTES ? TWO_BYTES : EIGHT_BYTES);
        for (int i = 0; i < Math.min(lengthBytes, Integer.BYTES); i++) {
            frame[1 + lengthBytes - i] = (byte) (length >> i * Byte.SIZE);
        }
        return frame;
    }

    /** The payload of a server's encoded frame. */
    public static ByteBuffer payloadOf(byte[] frame) {
        int lengthBytes = frame[1] <= SHORT ? 0 : frame[1] == TWO_BYTES ? Short.BYTES : Long.BYTES;
        return ByteBuffer.wrap(frame).position(2 + lengthBytes);
    }

    /** Whether it is about the receiver's own account, and so does not wait for other connections' market data. */
    public boolean isPrivate() {
        return isPrivate;
    }

    /** The whole frame, which nobody changes. */
    public byte[] bytes() {
        return bytes;
    }
}
