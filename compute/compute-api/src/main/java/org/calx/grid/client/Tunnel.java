package org.calx.grid.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.grid.protocol.internal.Duplex;
import org.calx.grid.state.Texts;

/**
 * One end of a byte stream through the venue. {@code PUT tunnel/OFFSET} writes, {@code GET tunnel/OFFSET} waits for bytes, and
 * {@code PUT tunnel/end} closes a direction with a reason, which its reader then gets with status 404.
 */
public record Tunnel(DataLink link, String ticket) implements Duplex {
    /** The most that one request writes. */
    public static final int MAX_WRITE_BYTES = 1 << 20;

    private static final int MAX_TRIES = 60;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Sends a stream until it or the tunnel ends. */
    @Override
    public void send(InputStream in) {
        try (ReadAhead ahead = new ReadAhead(in, MAX_WRITE_BYTES)) {
            long offset = 0;
            for (byte[] block = ahead.take(); block.length > 0; block = ahead.take()) {
                if (exchange("tunnel/" + offset, block).status() != HttpURLConnection.HTTP_OK) {
                    return;
                }
                offset += block.length;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Says that nothing more is sent. @param reason empty for an ordinary end */
    @Override
    public void end(String reason) {
        exchange("tunnel/end", reason.getBytes(UTF_8));
    }

    /** Passes on what arrives, until the tunnel or the stream ends. @return why; empty for an ordinary end */
    @Override
    public String receive(OutputStream out) {
        for (long offset = 0; ; ) {
            DataLink.Answer answer = exchange("tunnel/" + offset, null);
            if (answer.status() != HttpURLConnection.HTTP_OK) {
                return Texts.line(new String(answer.body(), UTF_8));
            }
            try {
                out.write(answer.body());
                out.flush();
            } catch (IOException closed) {
                return "";
            }
            offset += answer.body().length;
        }
    }

    private DataLink.Answer exchange(String path, byte[] body) {
        for (int tries = 1; ; tries++) {
            DataLink.Answer answer;
            try {
                answer = link.exchange(path, ticket, body);
            } catch (RpcException e) {
                answer = new DataLink.Answer(
                        HttpURLConnection.HTTP_UNAVAILABLE, e.getMessage().getBytes(UTF_8));
            }
            if (answer.status() < HttpURLConnection.HTTP_BAD_GATEWAY
                    || tries == MAX_TRIES
                    || Thread.currentThread().isInterrupted()) {
                return answer;
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }
}
