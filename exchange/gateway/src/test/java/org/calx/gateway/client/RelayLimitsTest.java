package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.testkit.venue.SmallVenue.KEY;
import static org.calx.testkit.venue.SmallVenue.SECRET;
import static org.calx.testkit.venue.SmallVenue.SYMBOL;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.CloseHelper;
import org.calx.gateway.auth.IpRanges;
import org.calx.gateway.internal.fanout.RelayServer;
import org.calx.gateway.internal.fanout.RelaySettings;
import org.calx.gateway.web.Exposure;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a relay passes on to its gateway, over a line that can lose answers. */
class RelayLimitsTest {
    private static final InetAddress LOCAL = InetAddress.getLoopbackAddress();
    private static final int READ_TIMEOUT_MS = 60_000;

    /** The gateway's connections, and also the waiting sockets of a small relay. */
    private static final int PLACES = 64;

    private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();
    private final GatewayVenue venue =
            keep(new GatewayVenue(config -> config.withExposure(new Exposure(IpRanges.parse("127.0.0.1"), true))
                    .withLimits(config.limits().withMaxConnections(PLACES / 2))));
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger endedConnections = new AtomicInteger();
    private volatile boolean losesHttpAnswers;
    private RelayServer relay;
    private int linePort;

    @TempDir
    private Path folder;

    @BeforeEach
    void start() throws IOException {
        keep(threads::shutdownNow);
        ServerSocket line = keep(new ServerSocket(0, 0, LOCAL));
        threads.submit(() -> connectAll(line));
        linePort = line.getLocalPort();
        startRelay(4);
    }

    private void startRelay(int webSockets) throws IOException {
        String text =
                "follow = [\"http://127.0.0.1:%d\"], http = \"127.0.0.1:0\", web-sockets = %d, trusted-proxies = [\"127.0.0.1\"]";
        Path file = Files.writeString(folder.resolve("relay.conf"), text.formatted(linePort, webSockets));
        relay = keep(new RelayServer(RelaySettings.read(file)));
        Poll.until("the relay is ready", relay::isReady);
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(opened.reversed());
    }

    @Test
    void anOrderWhoseAnswerIsLostIsNotSentAgain() throws IOException {
        TestClient trader = keep(new TestClient(venue));
        String order = "GET /api/v2/private/buy?amount=1&price=2.5&instrument_name=" + SYMBOL;
        String authorization = "Authorization: Bearer " + token(trader, KEY);
        losesHttpAnswers = true;

        assertThat(answer(request(order, authorization))).startsWith("HTTP/1.1 502");
        assertThat(trader.result("private/get_open_orders", "{}")).hasSize(1);
    }

    @Test
    void anAddressHasOnlyItsShareOfOpenRequests() throws IOException {
        request("POST /api/v2", "Content-Length: 9");
        request("POST /api/v2", "Content-Length: 9");
        Poll.until("both wait at the gateway, beside the relay's WebSocket", () -> connections.get() == 3);

        assertThat(answer(request("GET /api/v2/public/test", "Accept: */*"))).startsWith("HTTP/1.1 503");
        assertThat(answer(request("GET /api/v2/public/test", "X-Forwarded-For: 192.0.2.7")))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void idleAndHalfSentConnectionsMakeRoomForNewOnes() throws IOException {
        String body = "{\"id\":1,\"method\":\"public/test\"" + " ".repeat(50_000) + "}";
        TestClient subscriber = keep(new TestClient("http://127.0.0.1:" + relay.port()));
        subscriber.result("public/test", "{}");
        Socket busy = request("POST /api/v2", "Content-Length: " + body.length());
        Poll.until("it waits at the gateway", () -> connections.get() == 2);
        Socket neighbour = connect(InetAddress.ofLiteral("127.0.0.2"));
        Socket silent = connect(LOCAL);
        List<Socket> answered =
                List.of(request("GET /livez", "Accept: */*"), request("GET /livez", "Content-Length: 9"));
        for (Socket each : answered) {
            assertThat(answer(each)).isEqualTo("HTTP/1.1 200");
        }

        for (int i = 0; i < PLACES; i++) {
            send(connect(LOCAL), "GET / HTTP/1.1\r\nHo");
        }

        assertThat(silent.getInputStream().read()).isEqualTo(-1);
        for (Socket each : answered) {
            assertThat(each.getInputStream().readAllBytes())
                    .as("the rest, up to the close")
                    .isNotEmpty();
        }
        assertThat(answer(request("GET /readyz", "Accept: */*"))).isEqualTo("HTTP/1.1 200");
        assertThat(answer(send(neighbour, "GET /livez HTTP/1.1\r\nHost: localhost\r\n\r\n")))
                .isEqualTo("HTTP/1.1 200");
        assertThat(answer(send(busy, body))).isEqualTo("HTTP/1.1 200");
        subscriber.result("public/test", "{}");
    }

    @Test
    void allRelaysTogetherLeaveHalfOfAGatewaysConnections() throws IOException {
        for (int relays = 0; relays < 2; relays++) {
            startRelay(PLACES);
            for (int i = 0; i < PLACES / 2; i++) {
                request("POST /api/v2", "Content-Length: 9");
            }
        }
        Poll.until("the gateway has rejected half", () -> endedConnections.get() >= PLACES / 2);

        keep(new TestClient(venue)).result("public/test", "{}");
        startRelay(PLACES);
    }

    @Test
    void theWebSocketsMustFitTheOpenFiles() throws IOException {
        String text = "follow = [\"" + venue.url() + "\"], http = \"127.0.0.1:0\"";
        Path file = Files.writeString(folder.resolve("other.conf"), text);
        assertThat(RelaySettings.read(file, 65_536).limits().maxConnections()).isEqualTo(19_000);
        assertThat(RelaySettings.read(file, 4_000).limits().maxConnections()).isEqualTo(1_500);

        Files.writeString(file, text + ", web-sockets = 1501");
        assertThatThrownBy(() -> RelaySettings.read(file, 4_000)).hasMessageContaining("needs 4001 open files");
    }

    @Test
    void aTokenInTheParametersDecidesTheUnitOfAmounts() {
        String book = "book." + SYMBOL + ".raw";
        TestClient direct = keep(new TestClient(venue));
        TestClient relayed = keep(new TestClient("http://127.0.0.1:" + relay.port()));
        String params =
                "{\"channels\":[\"%s\"],\"access_token\":\"%s\"}".formatted(book, token(direct, KEY + "+units"));
        direct.result("private/subscribe", params);
        relayed.result("private/subscribe", params);

        assertThat(relayed.next(book).get("bids"))
                .isNotEmpty()
                .isEqualTo(direct.next(book).get("bids"));
    }

    private static String token(TestClient client, String key) {
        String login = "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}";
        return client.result("public/auth", login.formatted(key, SECRET))
                .get("access_token")
                .asString();
    }

    /** By hand, since the JDK's client repeats requests. */
    private Socket request(String methodAndPath, String header) throws IOException {
        return send(connect(LOCAL), methodAndPath + " HTTP/1.1\r\nHost: localhost\r\n" + header + "\r\n\r\n");
    }

    private Socket connect(InetAddress from) throws IOException {
        Socket socket = keep(new Socket(LOCAL, relay.port(), from, 0));
        socket.setSoTimeout(READ_TIMEOUT_MS);
        return socket;
    }

    private static Socket send(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String answer(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), StandardCharsets.US_ASCII);
    }

    private Void connectAll(ServerSocket line) throws IOException {
        while (true) {
            Socket near = line.accept();
            Socket far = new Socket(LOCAL, venue.gateway.port());
            boolean isLossy = losesHttpAnswers;
            connections.incrementAndGet();
            threads.submit(() -> near.getInputStream().transferTo(far.getOutputStream()));
            threads.submit(() -> {
                try (near;
                        far) {
                    return isLossy
                            ? far.getInputStream().read()
                            : far.getInputStream().transferTo(near.getOutputStream());
                } finally {
                    endedConnections.incrementAndGet();
                }
            });
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.add(resource);
        return resource;
    }
}
