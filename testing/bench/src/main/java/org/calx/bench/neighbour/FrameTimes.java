package org.calx.bench.neighbour;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.HdrHistogram.Histogram;

/** How old the time stamps in WebSocket frames are when they are read, in ms. For one reading thread. */
final class FrameTimes {
    private static final byte[] NAME = "\"timestamp\":".getBytes(StandardCharsets.US_ASCII);
    private static final int LONGEST_MS = 600_000;
    private static final int TWO_BYTES = 126;
    private static final int CLOSE = 8;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);
    private final byte[] bytes = new byte[1 << 16];
    private Histogram ages = histogram();
    private int usualPlace;

    static Histogram histogram() {
        return new Histogram(LONGEST_MS, 3);
    }

    /** What has been noted since the last time. */
    synchronized Histogram take() {
        Histogram taken = ages;
        ages = histogram();
        return taken;
    }

    /** Reads what is there. @return false if the connection is closed */
    synchronized boolean read(SocketChannel channel, Rest rest) throws IOException {
        buffer.clear().put(rest.bytes);
        if (channel.read(buffer) < 0) {
            return false;
        }
        int end = buffer.flip().remaining();
        buffer.get(bytes, 0, end);
        int start = 0;
        while (end - start >= 4) {
            int length = bytes[start + 1];
            int payload = start + 2;
            if (length == TWO_BYTES) {
                length = Short.toUnsignedInt(buffer.getShort(payload));
                payload += Short.BYTES;
            }
            if ((bytes[start] & 0xF) == CLOSE) {
                return false;
            }
            if (payload + length > end) {
                break;
            }
            look(payload, payload + length, rest);
            start = payload + length;
        }
        rest.bytes = start == end ? Rest.NONE : Arrays.copyOfRange(bytes, start, end);
        return true;
    }

    private void look(int from, int to, Rest rest) {
        int place = from + usualPlace;
        if (!isAt(place, to)) {
            place = from;
            while (place < to && !isAt(place, to)) {
                place++;
            }
            if (place == to) {
                return;
            }
            usualPlace = place - from;
        }
        long stamp = 0;
        for (int i = place + NAME.length; bytes[i] >= '0' && bytes[i] <= '9'; i++) {
            stamp = stamp * 10 + bytes[i] - '0';
        }
        if (rest.hasSnapshot) {
            ages.recordValue(Math.clamp(System.currentTimeMillis() - stamp, 0, LONGEST_MS));
        }
        rest.hasSnapshot = true;
    }

    private boolean isAt(int place, int to) {
        return place + NAME.length < to && Arrays.equals(bytes, place, place + NAME.length, NAME, 0, NAME.length);
    }

    /** What is kept of one connection: the beginning of a frame whose end has not come yet. */
    static final class Rest {
        private static final byte[] NONE = {};

        private byte[] bytes = NONE;
        private boolean hasSnapshot;

        /** Whether the channel's first message has come. */
        boolean hasSnapshot() {
            return hasSnapshot;
        }
    }
}
