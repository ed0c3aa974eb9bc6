package org.calx.gateway.internal.relay;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.spi.ServerConnection;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.calx.api.internal.env.Environment;
import org.calx.gateway.internal.io.AcceptedSocket;

/**
 * Passes a TLS connection to the compute market's relay if its first request is for that, and otherwise to the web server. The relay
 * has no TLS, and a gateway that has needs no proxy in front.
 */
public final class RelayConnection implements ServerConnection, InterruptableTask<Void> {
    private static final Pattern RELAY_PATH = Pattern.compile("[A-Z]+ /relay/");
    private static final Pattern JOB_HOST = Pattern.compile("(?i)\r\nHost: *[a-z0-9-]{1,46}-[0-9a-f]{16}\\.");
    private static final Pattern UPGRADE = Pattern.compile("(?i)\r\nUpgrade:");
    private static final int MAX_HEAD_READS = 16;
    private static final int CONNECT_MS = 5_000;
    private static final int BUFFER_BYTES = 16 * 1_024;
    private static final Duration LINGER = Duration.ofSeconds(5);

    /** The relay lets a stream be silent for so long. */
    private static final Duration SILENCE = Duration.ofHours(1);

    private final AcceptedSocket client;
    private final ServerConnection web;
    private final Supplier<Optional<InetSocketAddress>> relayAddress;
    private final Thread owner = Thread.currentThread();
    private volatile long idleFromNs = Environment.nanoTime();
    private volatile boolean isForWeb;

    /**
     * Must be made on the virtual thread that handles it.
     *
     * @param relayAddress empty at a venue without a relay
     */
    public RelayConnection(
            AcceptedSocket client, ServerConnection web, Supplier<Optional<InetSocketAddress>> relayAddress) {
        this.client = client;
        this.web = web;
        this.relayAddress = relayAddress;
    }

    @Override
    public void handle(Limit limit) throws InterruptedException {
        String head = peekHead();
        boolean hasJobHost = JOB_HOST.matcher(head).find();
        Optional<InetSocketAddress> address =
                hasJobHost || RELAY_PATH.matcher(head).lookingAt() ? relayAddress.get() : Optional.empty();
        if (address.isEmpty()) {
            isForWeb = true;
            web.handle(limit);
            return;
        }
        try (Socket relay = new Socket()) {
            relay.connect(address.get(), CONNECT_MS);
            relay.setTcpNoDelay(true);
            if (!hasJobHost && !UPGRADE.matcher(head).find()) {
                // At the venue's own host, the next request may be for the web server.
                client.dataReader().skip(head.length());
                relay.getOutputStream().write((head + "\r\nConnection: close").getBytes(StandardCharsets.ISO_8859_1));
            }
            carry(relay);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first request up to its empty line, which stays unread. It is empty if it comes in too many pieces. */
    private String peekHead() {
        DataReader in = client.dataReader();
        for (int reads = 0; reads < MAX_HEAD_READS; reads++) {
            in.pullData();
            String text = new String(in.getBuffer(in.available()).readBytes(), StandardCharsets.ISO_8859_1);
            int end = text.indexOf("\r\n\r\n");
            if (end >= 0) {
                return text.substring(0, end);
            }
        }
        return "";
    }

    private void carry(Socket relay) throws IOException, InterruptedException {
        noteTraffic();
        Thread upward = Environment.start(Thread.ofVirtual().unstarted(() -> carryUp(relay)));
        try {
            byte[] buffer = new byte[BUFFER_BYTES];
            int bytes = relay.getInputStream().read(buffer);
            while (bytes >= 0) {
                client.dataWriter().writeNow(BufferData.createReadOnly(buffer, 0, bytes));
                noteTraffic();
                bytes = relay.getInputStream().read(buffer);
            }
            client.endOutput();
            upward.join(LINGER);
        } finally {
            upward.interrupt();
        }
    }

    private void carryUp(Socket relay) {
        try {
            while (!relay.isClosed()) {
                relay.getOutputStream().write(client.dataReader().readBuffer().readBytes());
                noteTraffic();
            }
        } catch (IOException _) {
            // The relay's answer may still be on its way.
            CloseHelper.quietClose(relay::shutdownOutput);
        } catch (CloseConnectionException e) {
            CloseHelper.quietClose(e.getCause() instanceof EOFException ? relay::shutdownOutput : relay);
        }
    }

    /** It also lets orders go first, since nothing else takes a busy virtual thread off its carrier. */
    private void noteTraffic() {
        idleFromNs = Environment.nanoTime() + SILENCE.toNanos();
        Thread.yield();
    }

    @Override
    public Duration idleTime() {
        return isForWeb ? web.idleTime() : Duration.ofNanos(Math.max(0, Environment.nanoTime() - idleFromNs));
    }

    @Override
    public void close(boolean interrupt) {
        if (isForWeb) {
            web.close(interrupt);
        } else {
            owner.interrupt();
        }
    }

    @Override
    public boolean canInterrupt() {
        return !isForWeb || web instanceof InterruptableTask<?> task && task.canInterrupt();
    }
}
