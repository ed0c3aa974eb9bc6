package org.calx.bench;

import io.helidon.webserver.WebServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.calx.broker.run.BrokerConfig;
import org.calx.broker.run.RunningBroker;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.VenueBook;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueListener;
import org.calx.broker.venue.VenuePort;
import org.calx.broker.venue.VenueState;

/**
 * From a client's write of an HTTP order until a venue's socket has the child. The relay is the same web server with a
 * handler that forwards the bytes unread. Orders alternate between the two.
 */
final class BrokerLatency implements VenuePort {
    private static final String SECRET = "a secret for the benchmark";
    private static final String CONFIG = """
            sync = %s, http = "127.0.0.1:0", operator-secret = "%s"
            instruments.H100 { units-per-lot = 730, tick = 0.01, margin = 200 }
            venues.a { type = simulated, prices.H100 = 2.50, listings.H100 {} }
            clients.c { secret = "%2$s", credit-line = 1000000 }
            rate-limit = 1000000, burst = 1000000
            policy.stale-after = 1h
            """;
    private static final int MESSAGE_BYTES = 64;
    private static final VenueBook BOOK = new VenueBook("H100", levels(2_490_000, -10_000), levels(2_500_000, 10_000));

    private final OutputStream venue;
    private VenueListener listener;

    private BrokerLatency(OutputStream venue) {
        this.venue = venue;
    }

    private static List<VenueBook.Level> levels(long bestMicros, long stepMicros) {
        return LongStream.range(0, 10)
                .mapToObj(level -> new VenueBook.Level(bestMicros + level * stepMicros, 1_000_000))
                .toList();
    }

    /** @param syncs whether the journal waits for the disk; the relay then writes and syncs the order too */
    static void compare(int orders, boolean syncs) throws IOException {
        Path folder = Files.createTempDirectory("calx-broker");
        BrokerConfig config =
                BrokerConfig.read(Files.writeString(folder.resolve("broker.conf"), CONFIG.formatted(syncs, SECRET)));
        try (ServerSocket acceptor = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket toVenue = connect(acceptor.getLocalPort());
                Socket atVenue = acceptor.accept();
                FileChannel log = FileChannel.open(
                        folder.resolve("relay.log"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            config.ports().put("a", new BrokerLatency(toVenue.getOutputStream()));
            WebServer relay = relay(toVenue.getOutputStream(), syncs ? log : null);
            try (RunningBroker broker = RunningBroker.start(config, Optional.empty(), () -> true, () -> {})
                            .orElseThrow();
                    Socket toBroker = connect(broker.addresses().get("http").port());
                    Socket toRelay = connect(relay.port())) {
                long[][] nanos = new long[2][orders];
                for (int i = -orders; i < orders; i++) {
                    nanos[0][Math.max(0, i)] = send(toBroker, atVenue, i);
                    nanos[1][Math.max(0, i)] = send(toRelay, atVenue, i);
                }
                Stream.of(nanos).forEach(Arrays::sort);
                double own = nanos[0][orders / 2] / 1e3;
                double bare = nanos[1][orders / 2] / 1e3;
                System.out.printf(
                        Locale.ROOT,
                        "order in to child out, sync %s: p50 %.0f us, relay %.0f us, %.2f times%n",
                        syncs ? "on" : "off",
                        own,
                        bare,
                        own / bare);
            } finally {
                relay.stop();
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
    }

    private static WebServer relay(OutputStream venue, FileChannel log) {
        return WebServer.builder()
                .host("127.0.0.1")
                .connectionOptions(options -> options.tcpNoDelay(true))
                .routing(routing -> routing.post("/api/orders", (request, response) -> {
                    byte[] order = request.content().as(byte[].class);
                    if (log != null) {
                        log.write(ByteBuffer.wrap(order));
                        log.force(false);
                    }
                    venue.write(order, 0, MESSAGE_BYTES);
                    response.send("{}");
                }))
                .build()
                .start();
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static long send(Socket server, Socket venue, int id) throws IOException {
        String body = "{\"client_order_id\":\"o" + id + "\",\"instrument\":\"H100\",\"side\":\""
                + (id % 2 == 0 ? "buy" : "sell") + "\",\"lots\":1}";
        byte[] request = ("POST /api/orders HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer c:" + SECRET
                        + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(StandardCharsets.US_ASCII);
        venue.setSoTimeout(10_000);
        long startNs = System.nanoTime();
        server.getOutputStream().write(request);
        venue.getInputStream().readNBytes(MESSAGE_BYTES);
        long elapsedNs = System.nanoTime() - startNs;
        byte[] answer = new byte[4_096];
        for (int read = 0; read == 0 || answer[read - 1] != '}'; ) {
            read = server.getInputStream().read(answer);
        }
        return elapsedNs;
    }

    @Override
    public Set<Feature> features() {
        return Set.of();
    }

    @Override
    public void start(Set<String> symbols, VenueListener to) {
        listener = to;
        to.onConnected();
        to.onBook(BOOK);
    }

    @Override
    public void send(ChildOrder order) {
        try {
            venue.write(ByteBuffer.allocate(MESSAGE_BYTES)
                    .putLong(order.id())
                    .putLong(order.lots())
                    .putLong(order.priceMicros())
                    .array());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        listener.onFill(new VenueFill(order.id(), "fill", order.lots(), order.priceMicros(), 0));
    }

    @Override
    public void cancel(ChildOrder order) {
        // Every order fills at once.
    }

    @Override
    public void reconcile(long requestId, List<ChildOrder> orders) {
        listener.onReconciled(requestId, new VenueState(List.of(), List.of(), null));
    }

    @Override
    public void close() {
        // The socket is its creator's.
    }
}
