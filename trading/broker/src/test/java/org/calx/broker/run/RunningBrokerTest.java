package org.calx.broker.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.http.Json;
import org.calx.broker.journal.JournalReader;
import org.calx.broker.journal.Replay;
import org.calx.broker.sim.Rig;
import org.calx.service.method.ApiJson;
import org.calx.testkit.client.SelfSigned;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The broker as a process runs it: from a file, over HTTP and WebSocket, with its journal on disk. */
class RunningBrokerTest {
    private static final String ANN = "ann:the secret of ann";
    private static final String OPERATOR = "operator:the secret of the staff";
    private static final String ORDER =
            "{\"client_order_id\":\"a/1 +\",\"instrument\":\"H100.EU\",\"side\":\"buy\",\"lots\":120}";
    private static final String PATH = "orders/a%2F1%20+";
    private static final String CONFIG = """
            http = "127.0.0.1:0", operator-secret = "the secret of the staff"
            instruments."H100.EU" { units-per-lot = 730, tick = 0.01, margin = 200 }
            venues.a { type = simulated, prices."H100.EU" = 2.50, taker-fee = 1.50, listings."H100.EU" {} }
            venues.b { type = simulated, prices."H100.EU" = 2.50, taker-fee = 3, listings."H100.EU" {} }
            clients.ann { secret = "the secret of ann", credit-line = 1000000, commission-per-lot = 2 }
            rate-limit = 1000000
            clients.bob { secret = "the secret of bob" }
            """;

    @TempDir
    private Path folder;

    private HttpClient http = HttpClient.newHttpClient();
    private final AtomicLong skippedNs = new AtomicLong();
    private String scheme = "http";
    private RunningBroker broker;

    private Optional<RunningBroker> start(String config, Runnable onStandby) {
        try {
            Path file = Files.writeString(folder.resolve("broker.conf"), config);
            long originNs = Rig.START_NS - System.nanoTime();
            return RunningBroker.start(
                    BrokerConfig.read(file),
                    Optional.empty(),
                    () -> false,
                    onStandby,
                    () -> originNs + System.nanoTime() + skippedNs.get());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void start() {
        broker = start(CONFIG, () -> {}).orElseThrow();
        Poll.until("both venues are ready", () -> broker.read(Reports::routes).join().stream()
                .allMatch(route -> "ready".equals(route.status())
                        && "open".equals(route.listings().getFirst().status())));
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        broker.close();
    }

    private JsonNode call(String key, String method, String path, String body, int status) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:"
                        + broker.addresses().get(scheme).port() + "/api/" + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Authorization", "Bearer " + key)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return ApiJson.MAPPER.readTree(response.body());
    }

    private JsonNode fill() {
        call(ANN, "POST", "orders", ORDER, 200);
        Poll.until("the order fills", () -> "filled"
                .equals(call(ANN, "GET", PATH, "", 200).at("/order/status").asString()));
        return call(ANN, "GET", PATH, "", 200);
    }

    @Test
    void anOrderSplitsAndItsDecisionsReplay() throws IOException {
        JsonNode detail = fill();
        assertThat(detail.path("children").findValuesAsString("venue")).contains("a", "b");
        assertThat(detail.at("/order/commission").asInt()).isEqualTo(240);
        broker.close();
        Replay replay =
                Replay.of(JournalReader.files(folder.resolve("broker-data")).getFirst(), _ -> true);
        assertThat(ApiJson.MAPPER.readTree(Json.write(replay)).at("/orders/0/decisions/0"))
                .isEqualTo(detail.at("/decisions/0"));
    }

    @Test
    void clientsSeeOnlyTheirOwnAndMistakesAreNamed() {
        fill();
        call("ann:wrong", "GET", "account", "", 401);
        call("house:", "GET", "account", "", 401);
        call("bob:the secret of bob", "GET", PATH, "", 404);
        call("bob:the secret of bob", "GET", PATH + "?client=ann", "", 403);
        call("bob:the secret of bob", "POST", "orders", ORDER, 422);
        String payment = "{\"client\":\"ann\",\"currency\":\"USD\",\"amount\":1000.25,\"reference\":\"wire 1\"}";
        call(ANN, "POST", "payments", payment, 403);
        call(OPERATOR, "POST", "payments", payment, 200);
        assertThat(call(ANN, "GET", "account", "", 200).path("cash").decimalValue())
                .isEqualByComparingTo("760.25");
        assertThat(call(ANN, "POST", "orders", ORDER.replace("}", ",\"price\":2.4}"), 400)
                        .at("/error/message")
                        .asString())
                .startsWith("unknown field price");
        for (String lots : List.of("1.5", "1e999999999", "-1", "[]", "1,\"lots\":2", "")) {
            call(ANN, "POST", "orders", ORDER.replace("a/1", "b").replace("120", lots), 400);
        }
        call(ANN, "DELETE", PATH, "", 409);
    }

    @Test
    void aClientAtItsRateLimitCanStillCancelAndHoldsNobodyElseUp() throws IOException {
        broker.close();
        Path file = Files.writeString(folder.resolve("broker.conf"), CONFIG + "burst = 2");
        broker = RunningBroker.start(
                        BrokerConfig.read(file), Optional.empty(), () -> false, () -> {}, () -> Rig.START_NS)
                .orElseThrow();
        String lurk = ORDER.replace("}", ",\"strategy\":\"lurk\",\"limit_price\":2}");
        call(ANN, "POST", "orders", lurk, 200);
        call(ANN, "POST", "orders", lurk, 200);
        assertThat(call(ANN, "POST", "orders", lurk, 429).at("/error/reason").asString())
                .isEqualTo("rate_limit");
        call("bob:the secret of bob", "POST", "orders", lurk, 422);
        call(ANN, "DELETE", PATH, "", 200);
        Stream.of(200, 200, 429).forEach(status -> call(ANN, "GET", "account", "", status));
    }

    @Test
    void concurrentCallersAreAllAnsweredAndTheJournalReplays() throws IOException {
        try (ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 200)
                    .forEach(i ->
                            callers.execute(() -> broker.request(new Input.Pay("bob", "USD", 1_000_000, "wire " + i))
                                    .join()));
        }
        broker.close();
        Replay.of(JournalReader.files(folder.resolve("broker-data")).getFirst(), _ -> false);
        start();
        assertThat(call(OPERATOR, "GET", "account?client=bob", "", 200)
                        .path("cash")
                        .asInt())
                .isEqualTo(200);
    }

    @Test
    void aPublicAddressNeedsTlsWhoseCertificateIsRenewedInPlace() throws Exception {
        broker.close();
        Path open = Files.writeString(folder.resolve("public.conf"), CONFIG.replace("127.0.0.1", "0.0.0.0"));
        assertThatThrownBy(() -> BrokerConfig.read(open)).hasMessageContaining("would carry secrets unencrypted");
        String config = CONFIG + "tls { certificate = cert.pem, key = key.pem }";
        assertThatThrownBy(() -> start(config, () -> {})).hasMessageContaining("must be readable PEM files");
        trust(SelfSigned.create(folder.resolve("first.p12"), "EC"));
        broker = start(config, () -> {}).orElseThrow();
        scheme = "https";
        call(ANN, "GET", "account", "", 200);
        trust(SelfSigned.create(folder.resolve("second.p12"), "EC"));
        URI socket =
                URI.create("wss://127.0.0.1:" + broker.addresses().get(scheme).port() + "/ws");
        Poll.until("the new certificate is served", () -> http.newWebSocketBuilder()
                .buildAsync(socket, new WebSocket.Listener() {})
                .handle((_, failure) -> failure == null)
                .join());
    }

    private void trust(SelfSigned certificate) throws IOException, GeneralSecurityException {
        certificate.writeCertificate(folder.resolve("cert.pem"));
        certificate.writeKey(folder.resolve("key.pem"));
        http.shutdownNow();
        http = HttpClient.newBuilder().sslContext(certificate.trusted()).build();
    }

    @Test
    void aWebSocketResumesExecutionsBySequence() {
        fill();
        List<JsonNode> received = new CopyOnWriteArrayList<>();
        WebSocket socket = http.newWebSocketBuilder()
                .header("Origin", "https://proxy.example")
                .buildAsync(
                        URI.create("ws://127.0.0.1:"
                                + broker.addresses().get("http").port() + "/ws"),
                        new WebSocket.Listener() {
                            private final StringBuilder text = new StringBuilder();

                            @Override
                            public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
                                text.append(data);
                                if (last) {
                                    received.add(ApiJson.MAPPER.readTree(text.toString()));
                                    text.setLength(0);
                                }
                                from.request(1);
                                return null;
                            }
                        })
                .join();
        socket.sendText("{\"id\":1,\"method\":\"account\"}", true).join();
        socket.sendText(
                        "{\"id\":2,\"method\":\"login\",\"params\":{\"name\":\"ann\",\"secret\":\"the secret of ann\"}}",
                        true)
                .join();
        socket.sendText("{\"id\":3,\"method\":\"subscribe\",\"params\":{\"channel\":\"executions\",\"after\":1}}", true)
                .join();
        Poll.until(
                "all fills arrive",
                () -> received.stream()
                                .mapToLong(message -> message.at("/data/lots").asLong(0))
                                .sum()
                        == 120);
        assertThat(received.getFirst().at("/error/reason").asString()).isEqualTo("unauthorized");
        assertThat(received).filteredOn(message -> message.has("data")).allMatch(message -> "fill"
                .equals(message.at("/data/type").asString()));
    }

    @Test
    void theStandbyTakesOverWithTheOpenOrdersAndTheNextDayStartsAFile() throws Exception {
        fill();
        call(
                ANN,
                "POST",
                "orders",
                ORDER.replace("a/1 +", "hidden").replace("}", ",\"strategy\":\"lurk\",\"limit_price\":2}"),
                200);
        CountDownLatch waiting = new CountDownLatch(1);
        CompletableFuture<Optional<RunningBroker>> standby =
                CompletableFuture.supplyAsync(() -> start(CONFIG, waiting::countDown), Thread::startVirtualThread);
        waiting.await();
        broker.close();
        broker = standby.join().orElseThrow();
        assertThat(call(ANN, "DELETE", "orders/hidden", "", 200).path("status").asString())
                .isEqualTo("cancelled");
        skippedNs.set(TimeUnit.DAYS.toNanos(1));
        Poll.until("the day ends", () -> call(ANN, "GET", "statements", "", 200).size() == 2);
        assertThat(call(ANN, "GET", "account", "", 200)
                        .at("/positions/H100.EU/lots")
                        .asInt())
                .isEqualTo(120);
        assertThat(JournalReader.files(folder.resolve("broker-data"))).hasSize(2);
        assertThat(call(ANN, "POST", "orders", ORDER, 200).path("status").asString())
                .isEqualTo("filled");
        Poll.until("the venues are ready again", () -> broker.read(Reports::routes).join().stream()
                .allMatch(route -> "ready".equals(route.status())));
    }

    @Test
    void aTornEndIsCutOffButDamageAndAnUnfitConfigurationAreReported() throws IOException {
        fill();
        broker.close();
        assertThatThrownBy(() -> start(CONFIG.replace("730", "1"), () -> {}))
                .hasMessageContaining("H100.EU has positions or orders");
        assertThatThrownBy(() -> start(CONFIG.replace("credit-line", "credit"), () -> {}))
                .hasMessageContaining("broker.conf:5: clients.ann.credit is not a key");
        Path file = JournalReader.files(folder.resolve("broker-data")).getFirst();
        byte[] whole = Files.readAllBytes(file);
        long inputs = Replay.of(file, _ -> false).inputs();
        Path copy = folder.resolve("copy");
        assertThat(Replay.of(Files.write(copy, Arrays.copyOf(whole, whole.length - 3)), _ -> false)
                        .inputs())
                .isEqualTo(inputs - 1);
        assertThat(Replay.of(Files.write(copy, Arrays.copyOf(whole, whole.length + 99)), _ -> false)
                        .inputs())
                .isEqualTo(inputs);
        for (int at = 0; at < whole.length / 2; at += 37) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            assertThatThrownBy(() -> Replay.of(Files.write(copy, damaged), _ -> false))
                    .isInstanceOf(IOException.class);
        }
        Files.write(
                JournalReader.files(folder.resolve("broker-data")).getLast(),
                new byte[] {0, 0, 1},
                StandardOpenOption.APPEND);
        start();
        assertThat(call(ANN, "GET", PATH, "", 200).at("/order/filled_lots").asInt())
                .isEqualTo(120);
    }
}
