package org.calx.bench.neighbour;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A WebSocket to a gateway on this machine that does no more than is asked of it, and costs little. */
public final class Wire implements AutoCloseable {
    /** Asks for a WebSocket. */
    static final byte[] UPGRADE = ("GET /ws/api/v2 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n"
                    + "Connection: Upgrade\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n"
                    + "Sec-WebSocket-Version: 13\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII);

    private static final int FINAL_TEXT = 0x81;
    private static final int MASKED = 0x80;
    private static final int TWO_BYTES = 126;
    private static final int EIGHT_BYTES = 127;
    private static final int NO_MASK = 0;
    private static final int HEAD = 8;
    private static final int CLOSE = 8;

    private final Socket socket;
    private final DataInputStream in;
    private final OutputStream out;

    public Wire(int port) throws IOException {
        this(port, InetAddress.getLoopbackAddress());
    }

    /** One that comes from this address of this machine. */
    Wire(int port, InetAddress from) throws IOException {
        this(port, from, 1 << Short.SIZE);
    }

    /** The same with another buffer for reading. */
    public Wire(int port, InetAddress from, int bufferBytes) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port, from, 0);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), bufferBytes));
        out = socket.getOutputStream();
        out.write(UPGRADE);
        String line = line();
        if (!line.contains("101")) {
            socket.close();
            throw new IOException("not let in: " + line);
        }
        while (!line.isEmpty()) {
            line = line();
        }
    }

    /** The request for a WebSocket. */
    public static ByteBuffer upgrade() {
        return ByteBuffer.wrap(UPGRADE);
    }

    /** Signs in with a key whose secret is its id. */
    public void signIn(String key) throws IOException {
        signIn(key, key);
    }

    /** Signs in with a key and its secret. */
    public void signIn(String key, String secret) throws IOException {
        send(frame(
                0,
                "public/auth",
                "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}"
                        .formatted(key, secret)));
        String answer = read();
        if (answer.contains("\"error\"")) {
            throw new IOException("sign-in failed: " + answer);
        }
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (char next = (char) in.readByte(); next != '\n'; next = (char) in.readByte()) {
            line.append(next);
        }
        return line.toString().strip();
    }

    /** The bytes of a request's frame. */
    public static byte[] frame(int id, String method, String params) {
        byte[] text = ("{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":" + params
                        + "}")
                .getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(HEAD + text.length)
                .put((byte) FINAL_TEXT)
                .put((byte) (MASKED | TWO_BYTES))
                .putShort((short) text.length)
                .putInt(NO_MASK)
                .put(text)
                .array();
    }

    public void send(byte[] frames) throws IOException {
        out.write(frames);
    }

    /** Whether a message has begun to arrive. */
    boolean hasInput() throws IOException {
        return in.available() > 0;
    }

    /** The next message. @throws IOException if the gateway has closed */
    public String read() throws IOException {
        int kind = in.readByte() & 0xF;
        int length = in.readByte();
        if (length == TWO_BYTES) {
            length = in.readUnsignedShort();
        } else if (length == EIGHT_BYTES) {
            length = Math.toIntExact(in.readLong());
        }
        byte[] payload = in.readNBytes(length);
        if (kind == CLOSE) {
            throw new IOException("closed: " + new String(payload, 2, length - 2, StandardCharsets.UTF_8));
        }
        return new String(payload, StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
