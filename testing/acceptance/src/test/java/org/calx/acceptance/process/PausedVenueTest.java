package org.calx.acceptance.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.report.Seeds;
import org.calx.service.supervisor.Supervisor;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.Running;
import org.calx.testkit.venue.Calx;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A venue of {@code calx up} that the operating system stops for long, or lets run only in moments, while a customer trades. */
@Tag("system")
class PausedVenueTest {
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    Path temp;

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> acknowledged = new ArrayList<>();
    private Path folder;
    private Running up;
    private String url;
    private String credentials;
    private String symbol = "";

    /** Longer than a session of the log and the gateway's watch allow. */
    @Test
    void goesOnAfterAPauseAndThroughStarvation() throws IOException {
        open("one");
        pause(Duration.ofSeconds(12));
        starve(4);
        requireRecovery();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"one", "separate"})
    void goesOnAfterMinutes(String processes) throws IOException {
        open(processes);
        pause(Duration.ofSeconds(150));
        starve(20);
        requireRecovery();
    }

    private void open(String processes) {
        Launcher.assumePackaged();
        folder = temp.resolve("venue");
        Calx.output("init", folder, "--trial", "--hours", "always", "--http", 0, "--processes", processes);
        up = Launcher.start("up", folder.toString());
        url = up.awaitLine("listening ");
        operate("fixing", "--product", "H100", "--price", "2.50");
        JsonNode account = operate("account", "open", "--name", "trader").path("account");
        operate("deposit", "--account", account, "--amount", 1_000_000);
        JsonNode key = operate("key", "create", "--account", account, "--scopes", "read,trade");
        credentials = key.path("client_id").asString() + ":"
                + key.path("client_secret").asString();
        Poll.until("a first order", () -> {
            symbol = call("public/get_instruments?currency=H100&kind=future", ANSWER_TIMEOUT)
                    .join()
                    .at("/result/1/instrument_name")
                    .asString("");
            return note(order(ANSWER_TIMEOUT));
        });
    }

    /** The pause lasts as long as a customer waits in vain. */
    private void pause(Duration length) {
        signal("STOP");
        try {
            assertThatThrownBy(() -> call("public/test", length).join()).hasCauseInstanceOf(HttpTimeoutException.class);
        } finally {
            signal("CONT");
        }
    }

    /** Orders are in flight when it is stopped. */
    private void starve(int rounds) {
        long seed = Seeds.get();
        Random random = new Random(seed);
        List<CompletableFuture<JsonNode>> orders = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            orders.add(order(ANSWER_TIMEOUT));
            pause(Duration.ofMillis(random.nextInt(1_000, rounds * 500 + 1_001)));
        }
        orders.forEach(this::note);
    }

    private void requireRecovery() throws IOException {
        Poll.until("an order afterwards", () -> note(order(ANSWER_TIMEOUT)));
        Poll.until("a healthy venue", () -> Calx.run("status", folder).exitCode() == 0);
        assertThat(call("private/get_open_orders_by_instrument?instrument_name=" + symbol, ANSWER_TIMEOUT)
                        .join()
                        .path("result")
                        .findValuesAsString("order_id"))
                .containsAll(acknowledged);
        assertThat(up.errors()).noneMatch(line -> line.contains(" exited "));
        try (Stream<Path> logs = Files.list(folder.resolve("log"))) {
            assertThat(logs).allSatisfy(log -> assertThat(log).content().doesNotContain("SIGSEGV", "SIGBUS"));
        }
    }

    private CompletableFuture<JsonNode> order(Duration timeout) {
        return call("private/buy?amount=1&price=2.40&instrument_name=" + symbol, timeout);
    }

    /** @return whether the order was acknowledged */
    private boolean note(CompletableFuture<JsonNode> order) {
        JsonNode id = order.exceptionally(_ -> JsonMapper.shared().missingNode())
                .join()
                .at("/result/order/order_id");
        return !id.isMissingNode() && acknowledged.add(id.asString());
    }

    private CompletableFuture<JsonNode> call(String method, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/v2/" + method))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8)))
                .timeout(timeout)
                .build();
        return http.sendAsync(request, BodyHandlers.ofString())
                .thenApply(response -> JsonMapper.shared().readTree(response.body()));
    }

    private JsonNode operate(Object... arguments) {
        return JsonMapper.shared()
                .readTree(Calx.output(
                        Stream.of(Stream.of("operate"), Stream.of(arguments), Stream.of("--json", "--dir", folder))
                                .flatMap(words -> words)
                                .toArray()));
    }

    private void signal(String name) {
        ProcessHandle supervisor = Supervisor.pidFile(folder.resolve("run"), Supervisor.NAME)
                .running()
                .orElseThrow();
        String[] pids = Stream.concat(Stream.of(supervisor), supervisor.descendants())
                .map(process -> Long.toString(process.pid()))
                .toArray(String[]::new);
        try (Running kill = Launcher.shell(Map.of(), "kill -" + name + " \"$@\"", pids)) {
            assertThat(kill.exitCode()).isZero();
        }
        if ("STOP".equals(name)) {
            // On a busy machine, a process goes on answering until one of its threads gets to take the signal.
            Poll.until("the venue is stopped", () -> Stream.of(pids).noneMatch(PausedVenueTest::isAwake));
        }
    }

    private static boolean isAwake(String pid) {
        try {
            return Files.readAllLines(Path.of("/proc", pid, "status")).stream()
                    .anyMatch(line -> line.matches("State:\\s+[RSD].*"));
        } catch (IOException ended) {
            return false;
        }
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        if (up != null) {
            up.terminate();
            assertThat(up.exitCode()).as("%s", up.errors()).isZero();
        }
    }
}
