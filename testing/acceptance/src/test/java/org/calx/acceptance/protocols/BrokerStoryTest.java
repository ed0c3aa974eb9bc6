package org.calx.acceptance.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.calx.app.InProcess;
import org.calx.report.Ports;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The broker's tutorial on two venues of {@code calx up}: three business days, an expiry and a restart. A cent of price is 7.30 a lot. */
class BrokerStoryTest {
    private static final String JANUARY = "H100-31JAN27";
    private static final String FEBRUARY = "H100-28FEB27";
    private static final String CALL = JANUARY + "-2d5-C";
    private static final String AMERICAN = "H100.FEB27-30JAN27-2d4-C";
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    @TempDir
    Path folder;

    private final HttpClient http = HttpClient.newHttpClient();
    private final int port = Ports.block(2);
    private final Map<String, String> logins = new HashMap<>();
    private final Deque<AutoCloseable> parts = new ArrayDeque<>();
    private InProcessVenue alpha;
    private InProcessVenue beta;
    private InProcess broker;
    private int orders;

    @AfterEach
    void close() {
        CloseHelper.closeAll(parts);
        http.close();
    }

    private void open() throws IOException {
        alpha = venue("alpha", "options,records");
        beta = venue("beta", "options");
        for (InProcessVenue venue : List.of(alpha, beta)) {
            venue.operate(
                    "list-options",
                    "--future",
                    FEBRUARY,
                    "--last-trading",
                    "2027-01-30",
                    "--strike",
                    "2.40",
                    "--style",
                    "AMERICAN");
        }
        // The 37 months to January 2030 hold 11 whole quarters and 2 whole years that have not begun.
        assertThat(Calx.output(
                        "broker",
                        "init",
                        folder.resolve("broker"),
                        "--venue",
                        "alpha=" + alpha.url(),
                        "--key",
                        folder.resolve("alpha1.json"),
                        "--venue",
                        "beta=" + beta.url(),
                        "--key",
                        folder.resolve("beta1.json"),
                        "--http",
                        port,
                        "--fix",
                        port + 1))
                .contains("alpha: 50 futures", "100000.00 USD");
        start();
        for (String name : List.of("ann", "bob")) {
            logins.put(
                    name,
                    "Bearer " + name + ":"
                            + JSON.readTree(office(
                                            "client",
                                            name,
                                            "--deposit",
                                            20_000,
                                            "--set",
                                            "commission-per-lot=2",
                                            "--json"))
                                    .path("secret")
                                    .asString());
        }
        logins.put(
                "carol",
                "Bearer carol:"
                        + JSON.readTree(office("staff", "carol", "--json"))
                                .path("secret")
                                .asString());
    }

    @Test
    void statementsClientMoneyAndBothLedgersAgree() throws IOException {
        open();
        firstDay();
        endDay("2027-01-30", "2.60", "2.60");
        Poll.until(
                "the first day has ended",
                () -> Files.exists(folder.resolve("broker/broker-data/statements/2027-01-29/ann.html")));
        stop();
        endDay("2027-01-31", "2.70", "2.76");
        for (InProcessVenue venue : List.of(alpha, beta)) {
            venue.operate("final-settlement", "--instrument", JANUARY, "--fixings", 3);
        }
        start();
        Stream.of(alpha, beta).forEach(venue -> venue.setTime(Instant.parse("2027-02-01T10:00:00Z")));
        Poll.until(
                "the third day has ended",
                () -> Files.exists(folder.resolve("broker/broker-data/statements/2027-01-31/house.html")));
        checkBooks();
    }

    private void firstDay() {
        trade("ann", "buy", alpha, JANUARY, 3, "2.50");
        trade("ann", "buy", beta, JANUARY, 2, "2.51");
        trade("ann", "buy", alpha, CALL, 1, "0.03");
        trade("bob", "sell", alpha, AMERICAN, 2, "0.12");
        atVenue(alpha, 2, "private/calx.exercise?amount=1&instrument_name=" + AMERICAN);
        Poll.until("bob is assigned", () -> positions("bob").equals(Map.of(AMERICAN, -1L, FEBRUARY, -1L)));
        trade("ann", "buy", beta, AMERICAN, 1, "0.11");
        trade("ann", "sell", beta, FEBRUARY, 1, "2.50");
        assertThat(api("ann", "exercises", Map.of("reference", "e", "instrument", AMERICAN, "lots", 1))
                        .findValuesAsString("venue"))
                .containsExactly("beta");
        Poll.until(
                "ann's future has closed her short one",
                () -> positions("ann").keySet().equals(Set.of(JANUARY, CALL)));
        order("bob", "buy", alpha, FEBRUARY, 1, "2.30", "day");
        order("bob", "buy", alpha, FEBRUARY, 1, "2.31", "gtc");
    }

    private void checkBooks() {
        // January ends at 2.60 at alpha, and at 2.62 at beta. Ann: 20,000 + 3 x 73 + 2 x 65.70 + (73 - 21.90) - 6 x 2,
        // and 73 - 80.30 - 2 x 2 from the call that she exercised.
        Poll.until("January has expired", () -> positions("ann").isEmpty());
        assertThat(office("statement", "ann")).contains("closing_cash,,,,,,USD,20378.20");
        assertThat(office("statement", "ann", "--date", "2027-01-29")).contains("variation", "commission", "20000.00");
        assertThat(office("statement", "house", "--date", "2027-01-31", "--format", "html"))
                .contains("expiry at beta");
        assertThat(positions("bob")).isEqualTo(Map.of(FEBRUARY, -2L));
        assertThat(positions("house")).isEmpty();
        assertThat(api("bob", "orders", null)
                        .valueStream()
                        .limit(2)
                        .map(order -> order.path("status").asString() + " "
                                + order.path("reason").asString()))
                .containsExactly("open ", "cancelled end of day");
        Poll.until("the books agree with both venues", () -> api("carol", "routes", null)
                .valueStream()
                .allMatch(route -> route.path("breaks").isEmpty()
                        && route.path("book_equity")
                                        .asDecimal()
                                        .compareTo(atVenue(
                                                        "alpha"
                                                                        .equals(route.path("venue")
                                                                                .asString())
                                                                ? alpha
                                                                : beta,
                                                        1,
                                                        "private/get_account_summary?currency=USD")
                                                .path("equity")
                                                .asDecimal())
                                == 0));
        // 100,000 + 2 x 730 x 0.11 - 2 x 0.75 in fees - 2 x 0.40 at the expiry, and 73 - 80.30 - 2 x 0.75 for that call
        assertThat(atVenue(beta, 1, "private/get_account_summary?currency=USD")
                        .path("balance")
                        .asDecimal())
                .isEqualByComparingTo("100149.50");
        for (JsonNode day :
                api("carol", "segregation", null).valueStream().limit(3).toList()) {
            String date = day.path("date").asString();
            assertThat(day.path("owed").asDecimal())
                    .as(date)
                    .isEqualByComparingTo(equity("ann", date).add(equity("bob", date)));
            assertThat(day.path("excess").asDecimal()).as(date).isEqualByComparingTo(equity("house", date));
        }
        assertThatThrownBy(() -> office("client", "ann", "--deposit", 20_000))
                .hasMessageContaining("needs --reference");
        checkBank();
        office("staff", "carol", "--remove");
        assertThat(api("carol", "routes", null).path("error").path("reason").asString())
                .isEqualTo("unauthorized");
        stop();
        assertThat(Calx.output("broker", "replay", folder.resolve("broker/broker-data")))
                .contains("all identical");
    }

    private void checkBank() {
        assertThatThrownBy(() -> office("status")).hasMessageContaining("statement is due");
        office("client", "house", "--deposit", 500, "--reference", "capital");
        api(
                "carol",
                "approvals",
                Map.of("proposal_id", api("carol", "office", null).findValue("proposal_id")));
        office("reconcile", "--closing", 40_500, "--date", "2027-01-31");
        api(
                "carol",
                "approvals",
                Map.of("proposal_id", api("carol", "office", null).findValue("proposal_id")));
        assertThat(office("status")).contains("2027-02-01: USD", "40500.00 by the statement");
    }

    private BigDecimal equity(String client, String date) {
        return api("carol", "statements?client=" + client + "&date=" + date, null)
                .path(0)
                .path("balances")
                .path(0)
                .path("equity")
                .asDecimal();
    }

    /** Account 1 is the broker's, and account 2 another trader's. */
    private InProcessVenue venue(String name, String services) throws IOException {
        InProcessVenue venue = InProcessVenue.createAt(
                Instant.parse("2027-01-29T10:00:00Z"), folder.resolve(name), "--with", services);
        parts.push(venue);
        venue.operate("fixing", "--product", "H100", "--price", "2.50", "--final");
        for (int account = 1; account <= 2; account++) {
            venue.operate("account", "open", "--name", "firm" + account);
            venue.operate("deposit", "--account", account, "--amount", 100_000);
            JsonNode key = JSON.readTree(Files.writeString(
                    folder.resolve(name + account + ".json"),
                    venue.operate("key", "create", "--account", account, "--json")));
            logins.put(
                    venue.url() + account,
                    "Basic "
                            + Base64.getEncoder()
                                    .encodeToString((key.path("client_id").asString() + ":"
                                                    + key.path("client_secret").asString())
                                            .getBytes(StandardCharsets.UTF_8)));
        }
        venue.awaitDueWork();
        assertThat(atVenue(venue, 1, "private/get_account_summary?currency=USD")
                        .path("balance")
                        .asLong(0))
                .isPositive();
        assertThat(atVenue(venue, 2, "public/get_instruments")).hasSizeGreaterThanOrEqualTo(37 + 28);
        return venue;
    }

    private void endDay(String next, String... fixings) {
        List<InProcessVenue> venues = List.of(alpha, beta);
        venues.forEach(venue -> venue.setTime(Instant.parse(next + "T10:00:00Z")));
        for (int i = 0; i < fixings.length; i++) {
            InProcessVenue venue = venues.get(i);
            assertThat(atVenue(venue, 2, "public/calx.get_venue")
                            .at("/business_dates/COMPUTE")
                            .asString())
                    .isEqualTo(next);
            venue.operate("fixing", "--product", "H100", "--price", fixings[i], "--final");
        }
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

    /** The client's order is the first in the book, and another trader takes it. */
    private void trade(String client, String side, InProcessVenue venue, String symbol, long lots, String price) {
        String id = order(client, side, venue, symbol, lots, price, "day");
        atVenue(
                venue,
                2,
                "private/%s?instrument_name=%s&amount=%d&price=%s"
                        .formatted("buy".equals(side) ? "sell" : "buy", symbol, lots, price));
        Poll.until(symbol + " is filled", () -> "filled"
                .equals(api(client, "orders/" + id, null)
                        .path("order")
                        .path("status")
                        .asString()));
    }

    /** Waits until the order rests at the venue. */
    private String order(
            String client, String side, InProcessVenue venue, String symbol, long lots, String price, String life) {
        String id = "o" + ++orders;
        Map<String, Object> order = Map.of(
                "client_order_id",
                id,
                "instrument",
                symbol,
                "side",
                side,
                "lots",
                lots,
                "limit_price",
                price,
                "strategy",
                "directed",
                "parameters",
                Map.of("venue", venue == alpha ? "alpha" : "beta", "time_in_force", life));
        Poll.until("the broker takes an order in " + symbol, () -> api(client, "orders", order)
                .has("order_id"));
        Poll.until("the order rests", () -> api(client, "orders/" + id, null)
                .path("children")
                .valueStream()
                .anyMatch(child -> "working".equals(child.path("status").asString())));
        return id;
    }

    private Map<String, Long> positions(String client) {
        Map<String, Long> lots = new TreeMap<>();
        api("carol", "account?client=" + client, null)
                .path("positions")
                .forEachEntry(
                        (symbol, held) -> lots.put(symbol, held.path("lots").asLong()));
        return lots;
    }

    private JsonNode api(String user, String path, Object body) {
        return send("http://127.0.0.1:" + port + "/api/" + path, logins.get(user), body);
    }

    private JsonNode atVenue(InProcessVenue venue, int account, String call) {
        return send(venue.url() + "/api/v2/" + call, logins.get(venue.url() + account), null)
                .path("result");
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
