package org.calx.acceptance.simulator.venue;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.concurrency.limits.FixedLimit;
import io.helidon.common.socket.PeerInfo;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutorService;
import org.calx.gateway.session.FrameReader;
import org.calx.gateway.session.GatewayLimits;
import org.calx.gateway.web.Entrance;

/** The server's end of a {@link MemoryWebSocket}, which the gateway reads and writes like a socket. */
final class UpgradedExchange implements ConnectionContext, DataWriter {
    static final int SWITCHING_PROTOCOLS = 101;

    private final MemoryExchange exchange;
    private final DataReader reader = DataReader.create(this::nextBytes);

    UpgradedExchange(MemoryExchange exchange) {
        this.exchange = exchange;
    }

    /** Blocks until the connection ends. */
    void serve(Entrance entrance) {
        exchange.sendResponseHeaders(SWITCHING_PROTOCOLS, 0);
        try {
            new FrameReader(
                            this,
                            entrance.inside().connections().get(),
                            GatewayLimits.defaults().maxMessageBytes(),
                            socketId())
                    .handle(FixedLimit.create());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Null at the end, as the reader expects. */
    private byte[] nextBytes() {
        try {
            byte[] bytes = exchange.frames().take();
            return bytes.length == 0 ? null : bytes;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public void writeNow(BufferData buffer) {
        try {
            exchange.getResponseBody().write(buffer.readBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void writeNow(BufferData... buffers) {
        writeNow(BufferData.create(buffers));
    }

    @Override
    public void write(BufferData buffer) {
        writeNow(buffer);
    }

    @Override
    public void write(BufferData... buffers) {
        writeNow(buffers);
    }

    @Override
    public DataWriter dataWriter() {
        return this;
    }

    @Override
    public DataReader dataReader() {
        return reader;
    }

    @Override
    public boolean isSecure() {
        return false;
    }

    @Override
    public String socketId() {
        return exchange.getRemoteAddress().getHostString();
    }

    @Override
    public String childSocketId() {
        return socketId();
    }

    @Override
    public ListenerContext listenerContext() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ExecutorService executor() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Router router() {
        throw new UnsupportedOperationException();
    }

    @Override
    public PeerInfo remotePeer() {
        throw new UnsupportedOperationException();
    }

    @Override
    public PeerInfo localPeer() {
        throw new UnsupportedOperationException();
    }
}
