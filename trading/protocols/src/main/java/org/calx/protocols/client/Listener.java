package org.calx.protocols.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;

/** A listening socket with a virtual thread for each connection. */
public final class Listener implements AutoCloseable {
    /** The keys of a protocol that listens. */
    public static final Set<String> KEYS = Set.of("address", "insecure");
    /** How long a new connection has to say who it is. */
    public static final Duration GREETING = Duration.ofSeconds(10);

    private static final int MAX_CONNECTIONS = 1_024;

    /** Serves one connection, which is closed afterwards. */
    public interface Handler {
        /** @param onGreeted to be called within {@link #GREETING}, or the connection is closed, however slowly its bytes come */
        void serve(Socket socket, Runnable onGreeted) throws IOException, InterruptedException;
    }

    private final ServerSocket server;
    private final Map<Socket, Thread> connections = new ConcurrentHashMap<>();
    private final Worker acceptor;
    private final HostPort address;

    /** Binds and starts to accept. @throws UserError if the address is taken */
    public Listener(String name, InetSocketAddress where, Handler handler) {
        try {
            server = new ServerSocket();
            server.setReuseAddress(true);
            server.bind(where, MAX_CONNECTIONS);
        } catch (IOException e) {
            throw cannotListen(name, where, e);
        }
        address = new HostPort(where.getHostString(), server.getLocalPort());
        acceptor = new Worker(name, () -> {
            while (true) {
                Socket socket = server.accept();
                if (connections.size() >= MAX_CONNECTIONS) {
                    socket.close();
                } else {
                    Thread thread = Thread.ofVirtual().name(name).unstarted(() -> serve(socket, handler));
                    connections.put(socket, thread);
                    thread.start();
                }
            }
        });
    }

    /** Reads {@code address}. @param carriesSecrets whether secrets would travel unencrypted, which off this machine needs {@code insecure} */
    public static InetSocketAddress address(ConfigFile config, String section, boolean carriesSecrets) {
        HostPort address = config.address(section + ".address");
        InetSocketAddress resolved = new InetSocketAddress(address.host(), address.port());
        if (resolved.isUnresolved()) {
            throw config.wrong(section + ".address", "names an unknown host");
        }
        if (carriesSecrets && !resolved.getAddress().isLoopbackAddress() && !config.yes(section + ".insecure", false)) {
            throw config.wrong(
                    section + ".address",
                    "is public and would carry secrets unencrypted; use protocols.detect with a certificate, or insecure = true");
        }
        return resolved;
    }

    public static UserError cannotListen(String name, InetSocketAddress where, IOException cause) {
        return new UserError(
                ExitCode.CONFLICT,
                name + " cannot listen at " + where.getHostString() + ":" + where.getPort() + ": " + cause.getMessage(),
                cause);
    }

    private void serve(Socket socket, Handler handler) {
        CompletableFuture<Void> greeted = new CompletableFuture<>();
        greeted.orTimeout(GREETING.toMillis(), TimeUnit.MILLISECONDS).exceptionally(_ -> {
            close(socket);
            return null;
        });
        try (socket) {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            handler.serve(socket, () -> greeted.complete(null));
        } catch (IOException | InterruptedException _) {
            // The peer has gone or does not speak the protocol.
        } finally {
            greeted.complete(null);
            connections.remove(socket);
        }
    }

    /** The address with the port that was bound. */
    public HostPort address() {
        return address;
    }

    /** Closes a socket whose failure to close concerns nobody. */
    public static void close(java.io.Closeable socket) {
        try {
            socket.close();
        } catch (IOException _) {
            // It is unusable either way.
        }
    }

    @Override
    public void close() {
        acceptor.close();
        close(server);
        List<Thread> threads = List.copyOf(connections.values());
        connections.keySet().forEach(Listener::close);
        try {
            for (Thread thread : threads) {
                thread.join(GREETING);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
