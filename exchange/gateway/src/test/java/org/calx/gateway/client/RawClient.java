package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** A WebSocket by hand: nothing reads what comes unless it is asked for, and nothing answers a ping. */
final class RawClient implements AutoCloseable {
    /** JUnit's timeout cannot interrupt a read from a socket. */
    static final int READ_TIMEOUT_MS = 180_000;

    private static final byte[] MASK = {1, 2, 3, 4};
    private static final int SHORT = 125;
    private static final int FINAL = 0x80;
    private static final int CLOSE = 8;
    private static final int TEXT = 1;

    private final Socket socket;
    private final DataInputStream in;

    RawClient(GatewayVenue venue) throws IOException {
        this(venue, InetAddress.getLoopbackAddress());
    }

    /** One that comes from this address of this machine. */
    RawClient(GatewayVenue venue, InetAddress from) throws IOException {
        this(venue, from, new Socket());
    }

    /** One over a given socket, which may speak TLS. */
    RawClient(GatewayVenue venue, InetAddress from, Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(READ_TIMEOUT_MS);
        if (!socket.isConnected()) {
            socket.setReceiveBufferSize(4_096);
            socket.bind(new InetSocketAddress(from, 0));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), venue.gateway.port()));
        }
        String upgrade = "GET /ws/api/v2 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                + "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\nSec-WebSocket-Version: 13\r\n\r\n";
        socket.getOutputStream().write(upgrade.getBytes(StandardCharsets.US_ASCII));
        in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readByte());
        }
        assertThat(head.toString()).startsWith("HTTP/1.1 101");
    }

    /** Sends a request without looking for its answer. */
    void send(String method, String params) throws IOException {
        sendText("{\"id\":1,\"method\":\"%s\",\"params\":%s}"
                .formatted(method, params)
                .getBytes(StandardCharsets.UTF_8));
    }

    /** Sends these bytes as a text message. */
    void sendText(byte[] bytes) throws IOException {
        socket.getOutputStream().write(frame(FINAL | TEXT, bytes));
    }

    /** Sends these bytes as a text message in two parts, the second from {@code split} on. */
    void sendTextIn2(byte[] bytes, int split) throws IOException {
        byte[] first = Arrays.copyOf(bytes, split);
        byte[] second = Arrays.copyOfRange(bytes, split, bytes.length);
        socket.getOutputStream().write(frame(TEXT, first));
        socket.getOutputStream().write(frame(FINAL, second));
    }

    void sendClose(byte[] payload) throws IOException {
        socket.getOutputStream().write(frame(FINAL | CLOSE, payload));
    }

    private static byte[] frame(int head, byte[] payload) {
        ByteArrayOutputStream frame = new ByteArrayOutputStream();
        frame.write(head);
        if (payload.length <= SHORT) {
            frame.write(FINAL | payload.length);
        } else {
            frame.write(FINAL | SHORT + 1);
            frame.write(payload.length >> Byte.SIZE);
            frame.write(payload.length);
        }
        frame.writeBytes(MASK);
        for (int i = 0; i < payload.length; i++) {
            frame.write(payload[i] ^ MASK[i % MASK.length]);
        }
        return frame.toByteArray();
    }

    /** The next message that is not longer than 64 KiB, as text; of a close its code. */
    String read() throws IOException {
        boolean isClose = (in.readByte() & 0xF) == CLOSE;
        int length = in.readByte();
        byte[] payload = in.readNBytes(length == SHORT + 1 ? in.readUnsignedShort() : length);
        return isClose
                ? Integer.toString((payload[0] & 0xFF) << Byte.SIZE | payload[1] & 0xFF)
                : new String(payload, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
