package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helidon.webserver.Router;
import io.helidon.webserver.websocket.WsConfig;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.calx.gateway.internal.port.WebPort;
import org.calx.gateway.json.Json;
import org.calx.gateway.web.Door;
import org.calx.gateway.web.Entrance;
import org.calx.gateway.web.TlsFiles;
import org.calx.gateway.web.WebSocketUpgrade;
import org.calx.testkit.client.SelfSigned;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Certificates come from the JDK's keytool, and the client trusts one of them at a time. */
class TlsTest {
    private static SelfSigned first;
    private static SelfSigned second;

    @TempDir
    Path folder;

    @BeforeAll
    static void createCertificates(@TempDir Path stores) throws Exception {
        first = SelfSigned.create(stores.resolve("first.p12"), "EC");
        second = SelfSigned.create(stores.resolve("second.p12"), "RSA");
    }

    @Test
    void servesHttpAndWebSocketsAndPicksUpARenewedCertificate() throws Exception {
        TlsFiles files = write(first, first);
        try (GatewayVenue venue = new GatewayVenue(config -> config.withTls(files));
                HttpClient trustsFirst = client(first);
                HttpClient trustsSecond = client(second)) {
            int port = URI.create(venue.url()).getPort();
            assertThat(answers(trustsFirst, "https", port)).isTrue();
            assertThat(answers(trustsSecond, "https", port)).isFalse();
            assertThat(answers(trustsFirst, "http", port)).isFalse();
            CompletableFuture<String> answer = new CompletableFuture<>();
            WebSocket socket = webSocket(trustsFirst, port, answer);

            write(second, second);
            Poll.until("the new certificate is served", () -> answers(trustsSecond, "https", port));

            socket.sendText("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"public/test\"}", true);
            assertThat(answer.get(1, TimeUnit.MINUTES)).contains("\"result\"");
            socket.abort();

            write(first, first);
            Poll.until("a second renewal is served", () -> {
                try (HttpClient fresh = client(first)) {
                    return answers(fresh, "https", port);
                }
            });
            trustsFirst.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void longRequestsAndUnreadAnswersArriveWholeAndOnlyKeysAreRenewed(String protocol) throws Exception {
        TlsFiles files = write(first, first);
        SSLSocket socket = (SSLSocket) first.trusted().getSocketFactory().createSocket();
        socket.setEnabledProtocols(new String[] {protocol});
        try (GatewayVenue venue = new GatewayVenue(config -> config.withTls(files));
                RawClient client = new RawClient(venue, InetAddress.getLoopbackAddress(), socket)) {
            client.send("public/test", "{" + " ".repeat(60_000) + "}");
            assertThat(client.read()).contains("\"version\"");
            for (int i = 0; i < 100; i++) {
                client.send("public/get_instruments", "{}");
            }
            for (int i = 0; i < 100; i++) {
                assertThat(Json.parse(client.read()).get("result")).hasSize(2);
            }

            if ("TLSv1.3".equals(protocol)) {
                assertThat(askAfterHandshake(socket, client)).contains("\"version\"");
            } else {
                assertThatThrownBy(() -> askAfterHandshake(socket, client)).isInstanceOf(IOException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void recordsMayComeByteByByteAndEachKindOfEndFreesOnlyItsConnection(String protocol) throws Exception {
        TlsFiles files = write(first, first);
        InetAddress local = InetAddress.getLoopbackAddress();
        try (GatewayVenue venue = new GatewayVenue(config -> config.withTls(files));
                RawClient neighbour = new RawClient(
                        venue, local, first.trusted().getSocketFactory().createSocket())) {
            for (Ending ending : endings()) {
                try (Socket tcp = new TricklingSocket(venue.gateway.port())) {
                    SSLSocket tls = (SSLSocket)
                            first.trusted().getSocketFactory().createSocket(tcp, "127.0.0.1", tcp.getPort(), false);
                    tls.setEnabledProtocols(new String[] {protocol});
                    RawClient client = new RawClient(venue, local, tls);
                    client.send("public/test", "{}");
                    assertThat(client.read()).contains("\"version\"");
                    ending.apply(tcp, tls);
                    Poll.until("only the neighbour is left", () -> venue.gateway.openConnections() == 1);
                }
                neighbour.send("public/test", "{}");
                assertThat(neighbour.read()).contains("\"version\"");
            }
        }
    }

    /** The closing alert, half a record, an oversized record, a forged one, and a reset. */
    private static List<Ending> endings() {
        HexFormat hex = HexFormat.of();
        return List.of(
                (_, tls) -> tls.shutdownOutput(),
                (tcp, _) -> {
                    tcp.getOutputStream().write(hex.parseHex("170303002000"));
                    tcp.shutdownOutput();
                },
                (tcp, _) -> tcp.getOutputStream().write(hex.parseHex("170303ffff")),
                (tcp, _) -> tcp.getOutputStream().write(hex.parseHex("1703030020" + "00".repeat(32))),
                (tcp, _) -> {
                    tcp.setSoLinger(true, 0);
                    tcp.close();
                });
    }

    private interface Ending {
        void apply(Socket tcp, SSLSocket tls) throws IOException;
    }

    /** Sends each byte by itself. */
    private static final class TricklingSocket extends Socket {
        TricklingSocket(int port) throws IOException {
            super(InetAddress.getLoopbackAddress(), port);
            setTcpNoDelay(true);
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/relay/agent, localhost, Upgrade: calx-relay, false",
        "/lab, web-0123456789abcdef.apps.example:8443, Accept: */*, false",
        "/relay/to/web-0123456789abcdef/v1, localhost, Accept: */*, true"
    })
    void passesAgentsAndTheUrlsOfJobsToTheRelay(String path, String host, String header, boolean closes)
            throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket relay = new ServerSocket(0, 1, loopback)) {
            Door door = new Door(
                    new WebSocketUpgrade(WsConfig.create(), new Entrance(null), 1),
                    1,
                    () -> Optional.of(new InetSocketAddress(loopback, relay.getLocalPort())));
            WebPort port = new WebPort(loopback.getHostAddress(), 0, door, Router.empty(), 1, false);
            port.useTls(write(first, first).files().read().sslContext());
            port.start();
            try (Socket client = first.trusted().getSocketFactory().createSocket(loopback, port.port())) {
                String head = "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n" + header;
                String rest = "\r\n\r\n" + "0123456789".repeat(3_000);
                client.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
                client.getOutputStream().write(rest.getBytes(StandardCharsets.UTF_8));
                String expected = head + (closes ? "\r\nConnection: close" : "") + rest;
                echo(relay, expected.length());
                assertThat(client.getInputStream().readAllBytes()).isEqualTo(expected.getBytes(StandardCharsets.UTF_8));
            } finally {
                port.stop();
            }
        }
    }

    @Test
    void oneUnfinishedHandshakeTooManyClosesTheOldest() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        Door door = new Door(new WebSocketUpgrade(WsConfig.create(), new Entrance(null), 1), 1);
        WebPort port = new WebPort(loopback.getHostAddress(), 0, door, Router.empty(), 1, false);
        port.useTls(write(first, first).files().read().sslContext());
        port.start();
        try (Socket silent = new Socket(loopback, port.port());
                SSLSocket next = (SSLSocket) first.trusted().getSocketFactory().createSocket(loopback, port.port())) {
            next.startHandshake();
            // Shorter than the port's own timeout for a handshake.
            silent.setSoTimeout(20_000);
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        } finally {
            port.stop();
        }
    }

    private static void echo(ServerSocket server, int bytes) throws IOException {
        try (Socket peer = server.accept()) {
            peer.getOutputStream().write(peer.getInputStream().readNBytes(bytes));
        }
    }

    private static String askAfterHandshake(SSLSocket socket, RawClient client) throws IOException {
        socket.startHandshake();
        client.send("public/test", "{}");
        return client.read();
    }

    @Test
    void aKeyOfAnotherCertificateIsRejectedAtStartAndIgnoredLater() throws Exception {
        TlsFiles files = write(first, first);
        files.read();
        write(second, first);
        assertThat(files.changed()).isEmpty();
        assertThatThrownBy(files::read).hasMessageContaining("is not the key of the first certificate");
        Files.writeString(folder.resolve("key.pem"), "no key");
        assertThatThrownBy(files::read).hasMessageContaining("BEGIN PRIVATE KEY");
    }

    private static WebSocket webSocket(HttpClient client, int port, CompletableFuture<String> answer) {
        return client.newWebSocketBuilder()
                .buildAsync(URI.create("wss://127.0.0.1:" + port + "/ws/api/v2"), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                        answer.complete(text.toString());
                        return null;
                    }
                })
                .join();
    }

    private static boolean answers(HttpClient client, String scheme, int port) {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(scheme + "://127.0.0.1:" + port + "/api/v2/public/test"))
                .build();
        return client.sendAsync(request, BodyHandlers.ofString())
                .handle((response, failure) ->
                        failure == null && response.body().contains("\"result\""))
                .join();
    }

    private TlsFiles write(SelfSigned certificate, SelfSigned key) throws IOException, GeneralSecurityException {
        return new TlsFiles(
                certificate.writeCertificate(folder.resolve("cert.pem")), key.writeKey(folder.resolve("key.pem")));
    }

    private static HttpClient client(SelfSigned certificate) {
        return HttpClient.newBuilder().sslContext(certificate.trusted()).build();
    }
}
