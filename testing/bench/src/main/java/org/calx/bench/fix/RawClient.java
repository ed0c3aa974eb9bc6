package org.calx.bench.fix;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.calx.fix.message.Frames;

/** A FIX 4.4 client that does as little as possible, so that the acceptor is what gets measured. */
public final class RawClient implements AutoCloseable {
    /** The SenderCompID, the API key and its secret. */
    static final String NAME = "bench";

    private final Socket socket;
    private final InputStream in;
    private int sequence;

    /** Connects and logs on. */
    public RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
        exchange("A", "98=0|108=300|553=" + NAME + "|554=" + NAME, "A");
    }

    /** Enters an order and cancels it. @return nanoseconds from the order to its report */
    public long timeOrderNs() throws IOException {
        String id = "o" + sequence;
        String common = "|55=H100-31DEC26|54=1|38=1|60=" + Frames.timestamp(Instant.now());
        long latencyNs = exchange("D", "11=" + id + "|40=2|44=2.4" + common, "8");
        exchange("F", "11=c" + id + "|41=" + id + common, "8");
        return latencyNs;
    }

    private long exchange(String type, String fields, String answerType) throws IOException {
        String body = "35=" + type + "|34=" + ++sequence + "|49=" + NAME + "|52=" + Frames.timestamp(Instant.now())
                + "|56=CALX|" + fields + "|";
        byte[] bytes = Frames.frame("FIX.4.4", body.replace('|', Frames.SOH)).getBytes(StandardCharsets.ISO_8859_1);
        long startNs = System.nanoTime();
        socket.getOutputStream().write(bytes);
        String answer = Frames.read(in);
        long latencyNs = System.nanoTime() - startNs;
        if (answer == null || !Frames.value(answer, 35).equals(answerType) || "8".equals(Frames.value(answer, 150))) {
            throw new IOException("unexpected answer: " + answer);
        }
        return latencyNs;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
