package org.calx.gateway.internal.fanout;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * One binary message between a relay and its upstream. Their WebSocket carries many streams, each a public channel or one client's
 * connection. The relay numbers the streams, and never uses a number twice.
 */
record Packet(Kind kind, long stream, byte[] body) {
    /** Above this backlog the clients' streams wait, so that they cannot overflow the link that all share. */
    static final int CONGESTED_BYTES = 4 << 20;
    /** A relay stops reading from a client while so many of its bytes are unread upstream. */
    static final int WINDOW_BYTES = 16 << 10;

    private static final int HEADER_BYTES = 1 + Long.BYTES;
    private static final Kind[] KINDS = Kind.values();

    /** The ordinal is sent, so new kinds are appended. */
    enum Kind {
        /** A kind of a later release, which is ignored. */
        UNKNOWN,
        /** Sent up every second, and echoed while the upstream is ready. */
        PROBE,
        /** Up, it opens the named channel. Down, it names that channel's content. */
        CHANNEL,
        /** Opens the connection of a client with this address. */
        CLIENT,
        /** One whole WebSocket frame. */
        FRAME,
        /** One frame of a snapshot. */
        PART,
        /** Up, it asks for a snapshot. Down, it follows the last part. */
        SNAPSHOT,
        /** The number of a client's bytes that the upstream has read since the last such packet. */
        CREDIT,
        /** Whether a client's amounts are now in units instead of lots. */
        UNITS,
        /** Ends a stream. Up, it names how a client's connection ended. */
        END
    }

    static Packet of(Kind kind, long stream, Object text) {
        return new Packet(kind, stream, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    static Packet decode(byte[] bytes) {
        int code = Byte.toUnsignedInt(bytes[0]);
        byte[] body = Arrays.copyOfRange(bytes, HEADER_BYTES, bytes.length);
        return new Packet(
                KINDS[code < KINDS.length ? code : 0], ByteBuffer.wrap(bytes).getLong(1), body);
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + body.length);
        return bytes.put((byte) kind.ordinal()).putLong(stream).put(body).array();
    }

    String text() {
        return new String(body, StandardCharsets.UTF_8);
    }
}
