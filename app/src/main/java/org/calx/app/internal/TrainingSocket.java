package org.calx.app.internal;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A signed-in WebSocket to a gateway of this process, for a {@link TrainingRun} or a {@link WarmUp}. Java's own client would give the
 * compiler more work than the gateway does.
 */
final class TrainingSocket implements AutoCloseable {
    private static final String UPGRADE = "GET /ws/api/v2 HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\n"
            + "Connection: Upgrade\r\nSec-WebSocket-Key: Y2FseCB0cmFpbmluZyB3cw==\r\nSec-WebSocket-Version: 13\r\n\r\n";
    private static final int END_OF_HEADERS = 0x0D0A0D0A;
    private static final int TWO_BYTE_LENGTH = 126;
    private static final short FINAL_MASKED_TEXT = (short) (0x8180 | TWO_BYTE_LENGTH);
    private static final int HEADER_BYTES = 8;
    private static final int TIMEOUT_MS = 30_000;

    private final Socket socket = new Socket(Proxy.NO_PROXY);
    private final DataInputStream in;
    private int id;
    private int answeredId;

    TrainingSocket(int port, String keyId, String secret) throws IOException {
        socket.connect(new InetSocketAddress("127.0.0.1", port));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        socket.getOutputStream().write(UPGRADE.getBytes(StandardCharsets.US_ASCII));
        int lastBytes = 0;
        while (lastBytes != END_OF_HEADERS) {
            lastBytes = lastBytes << Byte.SIZE | in.readUnsignedByte();
        }
        send(
                "public/auth",
                "\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\""
                        .formatted(keyId, secret));
        awaitAnswers();
    }

    /**
     * Waits for the answers to all requests.
     *
     * @return how many orders were filled at once
     */
    int awaitAnswers() throws IOException {
        int filled = 0;
        for (; answeredId < id; answeredId++) {
            filled += read().contains("\"filled\"") ? 1 : 0;
        }
        return filled;
    }

    /** Sends a request whose parameters are the members of a JSON object. */
    void send(String method, String params) throws IOException {
        id++;
        String request =
                "{\"jsonrpc\":\"2.0\",\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":{" + params + "}}";
        // Padded, so that one form of the header fits all. The mask is zero.
        byte[] text = (request + " ".repeat(Math.max(0, TWO_BYTE_LENGTH - request.length())))
                .getBytes(StandardCharsets.UTF_8);
        socket.getOutputStream()
                .write(ByteBuffer.allocate(HEADER_BYTES + text.length)
                        .putShort(FINAL_MASKED_TEXT)
                        .putShort((short) text.length)
                        .putInt(0)
                        .put(text)
                        .array());
    }

    private String read() throws IOException {
        in.readByte();
        int length = in.readUnsignedByte();
        return new String(
                in.readNBytes(length == TWO_BYTE_LENGTH ? in.readUnsignedShort() : length), StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
