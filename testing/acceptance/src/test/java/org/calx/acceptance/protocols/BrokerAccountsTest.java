package org.calx.acceptance.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.calx.app.InProcess;
import org.calx.report.Ports;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Clients with accounts of their own on a venue of {@code --preset china}. A cent of price is 7.30 a lot. */
@Tag("long")
class BrokerAccountsTest {
    private static final String FUTURE = "H800-31DEC26";
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = Ports.block(2);
    private final Map<String, String> logins = new HashMap<>();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private InProcessVenue venue;
    private InProcess broker;
    private int orders;

    @AfterEach
    void close() {
        CloseHelper.closeAll(parts);
        http.close();
    }

    private void open() throws IOException {
        venue = InProcessVenue.createAt(
                Instant.parse("2026-12-01T01:05:00Z"), folder.resolve("venue"), "--preset", "china");
        parts.push(venue);
        venue.operate("fixing", "--product", "H800", "--price", "10", "--final");
        for (String name : List.of("broker", "ann", "bob", "maker")) {
            venue.operate("account", "open", "--name", name);
        }
        for (int account : List.of(1, 4)) {
            venue.operate("deposit", "--account", account, "--amount", 500_000, "--currency", "CNY");
        }
        key(4, folder.resolve("maker.json"));
        key(1, folder.resolve("broker.json"));
        Calx.output(
                "broker",
                "init",
                folder.resolve("broker"),
                "--currency",
                "CNY",
                "--product",
                "H800",
                "--venue",
                "sh=" + venue.url(),
                "--key",
                folder.resolve("broker.json"),
                "--http",
                port,
                "--fix",
                port + 1);
        start();
        for (String name : List.of("ann", "bob")) {
            int account = "ann".equals(name) ? 2 : 3;
            office("client", name, "--deposit", 50_000, "--full-name", account == 2 ? "安娜" : "鲍勃");
            venue.operate("member", "assign", "--account", account, "--member", 1, "--as", "INDIVIDUAL");
            key(account, folder.resolve("broker/client-keys/sh/" + name + ".json"));
        }
        // Until a venue has answered, the broker's date is the machine's.
        until("the broker has the venue's date", () -> Calx.run("broker", "status", "--dir", folder.resolve("broker"))
                .out()
                .contains("2026-12-01"));
        office("reconcile", "--closing", 100_000, "--date", "2026-12-01");
        logins.put(
                "carol",
                "Bearer carol:"
                        + JSON.readTree(office("staff", "carol", "--json"))
                                .path("secret")
                                .asString());
        until("both accounts are funded", () -> equity(2) == 50_000 && equity(3) == 50_000);
    }

    private void key(int account, Path file) throws IOException {
        JsonNode key = JSON.readTree(Files.writeString(
                file,
                venue.operate(
                        "key",
                        "create",
                        "--account",
                        account,
                        "--scopes",
                        account == 1 ? "read,trade,withdraw" : "read,trade",
                        "--json")));
        String login = key.path("client_id").asString() + ":"
                + key.path("client_secret").asString();
        logins.put(
                "venue" + account,
                "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void theVenueSeesEachClientAndTheBooksAgree() throws IOException {
        open();
        order("ann", "buy", 3, "10.00", Map.of());
        order("bob", "sell", 3, "10.00", Map.of());
        until("the venue sees both", () -> lots(2) == 3 && lots(3) == -3);
        until(
                "the open interest shows",
                () -> atVenue(4, "public/ticker?instrument_name=" + FUTURE)
                                .path("open_interest")
                                .asLong(0)
                        == 3);
        assertThat(lots(1)).isZero();
        assertThat(office("status")).contains("headroom: ", "sh: default fund 0.00 CNY called, 0.00 paid");

        order("ann", "sell", 2, "9.90", Map.of("trigger_price", "9.95", "position_effect", "close_today"));
        stop();
        start();
        order("bob", "buy", 1, "9.95", Map.of());
        until("Bob's bid rests", () -> atVenue(3, "private/get_open_orders").size() == 1);
        atVenue(4, "private/sell?amount=1&price=9.95&instrument_name=" + FUTURE);
        until("the stop rests", () -> atVenue(2, "private/get_open_orders").size() == 1);
        assertThat(atVenue(2, "private/get_open_orders")
                        .at("/0/position_effect")
                        .asString())
                .isEqualTo("close_today");
        atVenue(4, "private/buy?amount=2&price=9.90&instrument_name=" + FUTURE);
        until("the stop has filled", () -> lots(2) == 1);

        office("client", "bob", "--deposit", -20_000, "--reference", "out");
        api("approvals", Map.of("proposal_id", api("office", null).findValue("proposal_id")));
        until("the advance has come back", () -> equity(3) < 31_000);
        venue.setTime(Instant.parse("2026-12-02T01:05:00Z"));
        until(
                "the day has ended",
                () -> Files.exists(folder.resolve("broker/broker-data/statements/2026-12-01/ann.csv")));
        assertThat(office("statement", "ann", "--date", "2026-12-01", "--format", "zh")
                        .replaceAll(" +", " "))
                .contains("客户名称 安娜", "卖 平今 9.90 2 10.00 -146.00", "其他收支 0.00");
        until("the books agree", () -> {
            JsonNode route = api("routes", null).path(0);
            return route.path("breaks").isEmpty()
                    && route.hasNonNull("reported_equity")
                    && route.path("book_equity")
                                    .asDecimal()
                                    .compareTo(route.path("reported_equity").asDecimal())
                            == 0;
        });
        assertThat(office("status")).contains("CNY");
        stop();
        assertThat(Calx.output("broker", "replay", folder.resolve("broker/broker-data")))
                .contains("all identical");
    }

    private void until(String what, BooleanSupplier condition) {
        try {
            Poll.slowlyUntil(what, condition);
        } catch (AssertionError e) {
            JsonNode route = api("routes", null).path(0);
            throw new AssertionError(what + ": " + ((ObjectNode) route).without("listings") + api("orders", null), e);
        }
    }

    private void order(String client, String side, long lots, String price, Map<String, String> parameters) {
        Map<String, Object> order = Map.of(
                "client",
                client,
                "client_order_id",
                "o" + ++orders,
                "instrument",
                FUTURE,
                "side",
                side,
                "lots",
                lots,
                "limit_price",
                price,
                "parameters",
                parameters);
        until("the broker takes " + order, () -> api("orders", order).has("order_id"));
    }

    private long equity(int account) {
        return atVenue(account, "private/get_account_summary?currency=CNY")
                .path("equity")
                .asDecimal(BigDecimal.ZERO)
                .longValue();
    }

    private long lots(int account) {
        return atVenue(account, "private/get_position?instrument_name=" + FUTURE)
                .path("size")
                .asLong(0);
    }

    private JsonNode api(String path, Object body) {
        return send("http://127.0.0.1:" + port + "/api/" + path, logins.get("carol"), body);
    }

    private JsonNode atVenue(int account, String call) {
        return send(venue.url() + "/api/v2/" + call, logins.get("venue" + account), null)
                .path("result");
    }

    private void start() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        InProcess started = Calx.start(out, out, "broker", "run", folder.resolve("broker"));
        broker = started;
        parts.push(() -> {
            started.stop();
            started.exit().join();
        });
        Poll.until("the broker is active", () -> out.toString(StandardCharsets.UTF_8)
                .contains("active"));
    }

    private void stop() {
        broker.stop();
        assertThat(broker.exit().join()).isZero();
    }

    private String office(Object... arguments) {
        return Calx.output(
                Stream.of(Stream.of("broker"), Stream.of(arguments), Stream.of("--dir", folder.resolve("broker")))
                        .flatMap(words -> words)
                        .toArray());
    }

    private JsonNode send(String url, String login, Object body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).header("Authorization", login);
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
        }
        AtomicReference<String> answer = new AtomicReference<>();
        Poll.until("the rate limit allows " + url, () -> {
            answer.set(http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                    .join()
                    .body());
            return !answer.get().contains("\"rate_limit\"") && !answer.get().contains("too_many_requests");
        });
        return JSON.readTree(answer.get());
    }
}
