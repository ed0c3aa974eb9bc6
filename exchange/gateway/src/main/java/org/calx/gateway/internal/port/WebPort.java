package org.calx.gateway.internal.port;

import io.helidon.common.SerializationConfig;
import io.helidon.common.concurrency.limits.FixedLimit;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.context.Context;
import io.helidon.common.task.InterruptableTask;
import io.helidon.http.encoding.ContentEncodingContext;
import io.helidon.http.media.MediaContext;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ListenerConfig;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.Router;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.websocket.WsConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.agrona.CloseHelper;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.app.config.CertificateFiles;
import org.calx.gateway.internal.io.AcceptedSocket;
import org.calx.gateway.web.Compression;
import org.calx.gateway.web.Door;

/**
 * A gateway's real port. Helidon speaks HTTP on each connection's virtual thread, but the sockets are accepted here: its own listener
 * has none that a selector can watch.
 */
public final class WebPort implements GatewayPort {
    private static final System.Logger LOG = System.getLogger("org.calx.gateway.GatewayServer");
    private static final int CONNECT_MS = 1_000;
    private static final int BACKLOG = 1_024;
    private static final int IDLE_CHECK_MS = 10_000;
    private static final int STOP_GRACE_MS = 500;
    private static final long HANDSHAKE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final String HTTP_1 = "http/1.1";
    private static final ScopedValue<Socket> CURRENT_SOCKET = ScopedValue.newInstance();

    private final InetSocketAddress address;
    private final Door door;
    private final Router router;
    private final WaitingSockets waiting;
    private final boolean waitsAfterHandshake;
    private final Limit unlimited = FixedLimit.create();
    private final Set<Client> clients = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ListenerContext listener = new Listener(
            Context.create(),
            MediaContext.create(),
            new Compression(),
            DirectHandlers.create(),
            ListenerConfig.builder()
                    .protocolsDiscoverServices(false)
                    .addProtocol(WsConfig.create())
                    .build(),
            threads);
    private ServerSocketChannel server;
    private volatile Thread acceptor;
    private volatile SSLContext tls;

    private record Listener(
            Context context,
            MediaContext mediaContext,
            ContentEncodingContext contentEncodingContext,
            DirectHandlers directHandlers,
            ListenerConfig config,
            ExecutorService executor)
            implements ListenerContext {}

    /**
     * A port that does not listen yet.
     *
     * @param maxWaiting how many {@link WaitingSockets} it keeps
     * @param waitsAfterHandshake whether a connection waits until {@link #setBusy}, and not only until TLS is agreed
     */
    public WebPort(String host, int port, Door door, Router router, int maxWaiting, boolean waitsAfterHandshake) {
        address = new InetSocketAddress(host, Math.max(0, port));
        this.door = door;
        this.router = router;
        this.waitsAfterHandshake = waitsAfterHandshake;
        waiting = new WaitingSockets(maxWaiting);
    }

    /** Sets whether the calling thread's connection counts against another limit, and so is never closed to make room. */
    public void setBusy(boolean isBusy) {
        if (isBusy) {
            waiting.remove(CURRENT_SOCKET.get());
        } else if (!CURRENT_SOCKET.get().isClosed()) {
            waiting.add(CURRENT_SOCKET.get());
        }
    }

    @Override
    public void start() {
        // Forbids Java deserialization in a process that faces the network.
        SerializationConfig.configureRuntime();
        router.beforeStart();
        try {
            server = ServerSocketChannel.open().setOption(StandardSocketOptions.SO_REUSEADDR, true);
            server.socket().bind(address, BACKLOG);
            server.socket().setSoTimeout(IDLE_CHECK_MS);
            acceptor = Environment.start(
                    Thread.ofPlatform().daemon(false).name("gateway-acceptor").unstarted(this::acceptAll));
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "cannot listen on {0}: {1}", address, e.getMessage());
        }
    }

    private void acceptAll() {
        long checkedNs = Environment.nanoTime();
        try {
            while (server.isOpen()) {
                accept();
                if (Environment.nanoTime() - checkedNs >= TimeUnit.MILLISECONDS.toNanos(IDLE_CHECK_MS)) {
                    checkedNs = Environment.nanoTime();
                    clients.forEach(Client::closeIfIdle);
                }
            }
        } finally {
            CloseHelper.quietClose(server);
        }
    }

    private void accept() {
        try {
            Socket socket = server.socket().accept();
            Client client = new Client(socket.getChannel());
            clients.add(client);
            waiting.add(socket);
            threads.execute(() -> ScopedValue.where(CURRENT_SOCKET, socket).run(client));
        } catch (SocketTimeoutException _) {
            LOG.log(System.Logger.Level.TRACE, "no new connection");
        } catch (IOException e) {
            if (server.isOpen()) {
                LOG.log(System.Logger.Level.WARNING, "cannot accept a connection: {0}", e.getMessage());
                Waits.parkNanos(RETRY_NS);
            }
        }
    }

    private SSLEngine engine() {
        if (tls == null) {
            return null;
        }
        SSLEngine engine = tls.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(CertificateFiles.PROTOCOLS.toArray(String[]::new));
        engine.setHandshakeApplicationProtocolSelector((_, offered) -> offered.contains(HTTP_1) ? HTTP_1 : null);
        return engine;
    }

    @Override
    public boolean isRunning() {
        return acceptor != null && server.isOpen();
    }

    @Override
    public boolean isListening() {
        try (Socket self = new Socket()) {
            self.connect(
                    new InetSocketAddress(address.getAddress(), server.socket().getLocalPort()), CONNECT_MS);
            return true;
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "the gateway cannot accept connections", e);
            return false;
        }
    }

    @Override
    public int port() {
        return isRunning() ? server.socket().getLocalPort() : -1;
    }

    @Override
    public void useTls(SSLContext context) {
        tls = context;
    }

    /** Requests that have begun get {@value #STOP_GRACE_MS} ms to end. */
    @Override
    public void stop() {
        CloseHelper.quietClose(server);
        try {
            if (acceptor != null) {
                acceptor.join();
            }
            threads.shutdown();
            clients.forEach(Client::closeAfterRequest);
            threads.awaitTermination(STOP_GRACE_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        threads.shutdownNow();
        clients.forEach(client -> CloseHelper.quietClose(client.channel));
        router.afterStop();
    }

    private final class Client implements Runnable {
        private final SocketChannel channel;
        private final long acceptedNs = Environment.nanoTime();

        /** Null during the TLS handshake. */
        private volatile ServerConnection connection;

        Client(SocketChannel channel) {
            this.channel = channel;
        }

        @Override
        public void run() {
            boolean isDetached = false;
            try (AcceptedSocket socket = new AcceptedSocket(channel, engine(), listener, router)) {
                socket.handshake();
                setBusy(!waitsAfterHandshake);
                connection = door.connection(socket);
                connection.handle(unlimited);
                isDetached = socket.isDetached();
            } catch (IOException | UncheckedIOException | InterruptedException | CloseConnectionException e) {
                LOG.log(System.Logger.Level.TRACE, "a connection ended", e);
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.WARNING, "a connection failed", e);
            } finally {
                clients.remove(this);
                waiting.remove(channel.socket());
                if (!isDetached) {
                    CloseHelper.quietClose(channel);
                }
            }
        }

        void closeIfIdle() {
            if (connection == null
                    ? Environment.nanoTime() - acceptedNs > HANDSHAKE_NS
                    : connection.idleTime().compareTo(Door.IDLE) > 0) {
                closeAfterRequest();
            }
        }

        void closeAfterRequest() {
            if (connection == null) {
                CloseHelper.quietClose(channel);
            } else {
                connection.close(connection instanceof InterruptableTask<?> task && task.canInterrupt());
            }
        }
    }
}
