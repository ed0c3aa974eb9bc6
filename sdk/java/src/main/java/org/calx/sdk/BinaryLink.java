package org.calx.sdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.calx.sdk.binary.FrameSink;
import org.calx.sdk.binary.Heartbeat;
import org.calx.sdk.binary.internal.Wire;

/** A connection to one of the gateways, with heartbeats. When it is lost, the next gateway is tried. */
final class BinaryLink {
    private static final int SILENT_INTERVALS = 3;
    private static final long MAX_WAIT_MS = 100;

    /** The client that uses a link. */
    interface Owner {
        /** Writes a connection's first message. */
        void onConnected(FrameSink out);

        void onFrame(ByteBuffer buffer, int frame) throws IOException;

        void onLost(String reason);
    }

    private final BinaryEndpoint endpoint;
    private final long heartbeatNs;
    private final Owner owner;
    private final Backoff backoff = new Backoff();
    private final Heartbeat heartbeat = new Heartbeat();
    private final Selector selector;
    private SocketChannel channel;
    private SelectionKey key;
    private Wire wire;
    private int gateway;
    private long connectAtNs = System.nanoTime();
    private long heardNs;
    private long wroteNs;

    BinaryLink(BinaryEndpoint endpoint, int heartbeatSeconds, Owner owner) {
        this.endpoint = endpoint;
        this.owner = owner;
        heartbeatNs = TimeUnit.SECONDS.toNanos(heartbeatSeconds);
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Selector selector() {
        return selector;
    }

    /** Where to write; null without a connection. */
    FrameSink out() {
        return wire == null ? null : wire.out();
    }

    /** The connection has proved to work, so the next attempt need not wait long. */
    void onEstablished() {
        backoff.reset();
    }

    /** Connects, writes and reads, without waiting. @return frames read */
    int poll() {
        if (!selector.isOpen()) {
            throw new IllegalStateException("the client is closed");
        }
        long nowNs = System.nanoTime();
        try {
            if (wire == null) {
                connect(nowNs);
            }
            int frames = wire == null ? 0 : exchange(nowNs);
            if (channel != null && nowNs - heardNs > SILENT_INTERVALS * heartbeatNs) {
                lose("the gateway is silent");
            }
            return frames;
        } catch (IOException | UnresolvedAddressException e) {
            lose(e.getMessage() == null ? e.toString() : e.getMessage());
            return 0;
        }
    }

    private void connect(long nowNs) throws IOException {
        InetSocketAddress address = endpoint.gateways().get(gateway);
        if (channel == null && nowNs - connectAtNs >= 0) {
            heardNs = nowNs;
            channel = SocketChannel.open();
            key = channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
            channel.connect(new InetSocketAddress(address.getHostString(), address.getPort()));
        }
        if (channel != null && channel.finishConnect()) {
            wire = new Wire(channel, endpoint.tls().isEmpty() ? null : engine(address));
            wroteNs = nowNs;
            owner.onConnected(wire.out());
        }
    }

    private SSLEngine engine(InetSocketAddress address) {
        SSLEngine engine = endpoint.tls().orElseThrow().createSSLEngine(address.getHostString(), address.getPort());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        return engine;
    }

    private int exchange(long nowNs) throws IOException {
        Wire current = wire;
        if (nowNs - wroteNs >= heartbeatNs && current.unwritten() == 0) {
            heartbeat.append(current.out());
        }
        flush();
        if (current.peek() == Wire.NONE && current.read() > 0) {
            heardNs = nowNs;
        }
        int frames = 0;
        for (int frame = current.peek(); frame != Wire.NONE && wire == current; frame = current.peek()) {
            current.skip();
            frames++;
            owner.onFrame(current.in(), frame);
        }
        flush();
        return frames;
    }

    /** Writes what the socket takes. A failure shows in the next read, after the gateway's last words. */
    void flush() {
        try {
            if (wire != null && wire.flush() > 0) {
                wroteNs = System.nanoTime();
            }
        } catch (IOException e) {
            System.getLogger(BinaryLink.class.getName()).log(System.Logger.Level.DEBUG, "cannot write", e);
        }
    }

    /** Waits until there may be something to do, or for at most this long. */
    void await(Duration timeout) {
        if (wire != null) {
            if (wire.hasUndecrypted()) {
                return;
            }
            key.interestOps(SelectionKey.OP_READ);
        }
        long maxMs = wire != null && wire.unwritten() > 0 ? 1 : MAX_WAIT_MS;
        try {
            selector.select(ready -> {}, Math.max(1, Math.min(timeout.toMillis(), maxMs)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives the connection up. */
    void lose(String reason) {
        InetSocketAddress address = endpoint.gateways().get(gateway);
        disconnect();
        gateway = (gateway + 1) % endpoint.gateways().size();
        connectAtNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoff.nextMs());
        owner.onLost(address.getHostString() + ":" + address.getPort() + ": " + reason);
    }

    private void disconnect() {
        try {
            if (channel != null) {
                channel.close();
                selector.selectNow(ready -> {});
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            channel = null;
            wire = null;
        }
    }

    /** Writes what is left and waits for the gateway to close, because closing with unread input could reset the connection. */
    void finish(Duration timeout) {
        long endNs = System.nanoTime() + timeout.toNanos();
        try {
            while (wire != null && System.nanoTime() - endNs < 0) {
                wire.flush();
                while (wire.peek() != Wire.NONE) {
                    wire.skip();
                }
                if (wire.read() == 0) {
                    await(timeout);
                }
            }
        } catch (IOException closed) {
            disconnect();
        }
    }

    void close() {
        disconnect();
        try {
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
