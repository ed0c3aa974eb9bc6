package org.calx.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.grid.client.HttpRpc;
import org.calx.service.method.ApiJson;
import org.calx.testkit.process.Launcher;
import org.calx.testkit.process.Script;
import org.calx.testkit.process.ToolCache;
import org.calx.testkit.venue.Calx;
import org.calx.testkit.venue.InProcessVenue;
import org.calx.testkit.venue.InProcessVenue.Customer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Lists the three templates with the manual's own lines, and lives through June 2026. NumPy has the expected prices. */
@Tag("long")
class ProductTemplatesScriptTest {
    private static final Map<String, Integer> LOT_UNITS =
            Map.of("CPU", 730, "H100PEAK", 22 * 12, "GPTOSS120BMTOK", 1_000);
    private static final int LOTS = 10;

    @TempDir
    Path temp;

    private volatile LocalDate today = LocalDate.of(2026, 6, 1);

    @Test
    void eachMonthSettlesAtTheMeanThatNumPyComputes() throws Exception {
        new Script("testing/products/june_by_numpy.py")
                .withTools(ToolCache.python("numpy", List.of("numpy==2.4.6")))
                .run(Duration.ofMinutes(5), temp);
        JsonNode expected = ApiJson.MAPPER.readTree(temp.resolve("expected.json"));
        HttpServer catalogue = serveCatalogue();
        try (InProcessVenue venue =
                        InProcessVenue.createAt(Instant.parse("2026-06-01T12:00:00Z"), temp.resolve("venue"));
                HttpRpc buyer = customer(venue, 1);
                HttpRpc seller = customer(venue, 2)) {
            list(venue, catalogue.getAddress().getPort());
            venue.setTime(Instant.parse(today + "T20:30:00Z"));
            Map<String, BigDecimal> prices = new HashMap<>();
            LOT_UNITS.keySet().forEach(product -> prices.put(product, trade(buyer, seller, product)));
            for (int day = 2; day <= 30; day++) {
                today = today.withDayOfMonth(day);
                venue.setTime(Instant.parse(today + "T20:30:00Z"));
            }
            venue.setTime(Instant.parse("2026-07-01T20:30:00Z"));
            venue.setTime(Instant.parse("2026-07-02T01:00:00Z"));

            prices.forEach((product, price) -> check(buyer, product, price, expected.get(product)));
            Calx.output("index", "verify", venue.folder().resolve("index/out"));
        } finally {
            catalogue.stop(0);
        }
    }

    private HttpServer serveCatalogue() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/api.json", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                Files.copy(temp.resolve(today + ".json"), exchange.getResponseBody());
            }
        });
        server.start();
        return server;
    }

    private void list(InProcessVenue venue, int cataloguePort) throws IOException {
        for (String name : List.of("CPU-lists.csv", "CPU-rentals.csv", "H100-lists.csv", "H100-rentals.csv")) {
            Files.copy(temp.resolve(name), venue.folder().resolve("prices").resolve(name));
        }
        String lines = Pattern.compile("(?s)```hocon(.*?)```")
                .matcher(Files.readString(Launcher.root().resolve("docs/operating/products.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        Files.writeString(
                venue.folder().resolve("venue.conf"),
                lines + "services.index.collectors.tokens.url = \"http://127.0.0.1:" + cataloguePort + "/api.json\"\n",
                StandardOpenOption.APPEND);
        assertThat(Calx.output("venue", "apply", "--dir", venue.folder())).contains(LOT_UNITS.keySet());
    }

    private static HttpRpc customer(InProcessVenue venue, int accountId) {
        Customer customer = venue.openAccount("customer-" + accountId, 50_000, "read,trade");
        return new HttpRpc(venue.url(), customer.clientId(), customer.clientSecret());
    }

    private static BigDecimal trade(HttpRpc buyer, HttpRpc seller, String product) {
        String month = product + "-30JUN26";
        BigDecimal price = call(buyer, "public/ticker", Map.of("instrument_name", month))
                .get("mark_price")
                .decimalValue()
                .setScale("H100PEAK".equals(product) ? 2 : 4, RoundingMode.DOWN);
        Map<String, ?> order = Map.of("instrument_name", month, "price", price, "amount", LOTS);
        call(seller, "private/sell", order);
        assertThat(call(buyer, "private/buy", order).get("trades")).hasSize(1);
        return price;
    }

    private static void check(HttpRpc buyer, String product, BigDecimal tradePrice, JsonNode expected) {
        double[] fixings = call(buyer, "public/calx.get_index_history", Map.of("index_name", product, "count", 40))
                .valueStream()
                .filter(fixing -> fixing.get("date").asString().startsWith("2026-06"))
                .mapToDouble(fixing -> fixing.get("price").asDouble())
                .toArray();
        assertThat(fixings)
                .as(product)
                .containsExactly(
                        expected.get("fixings")
                                .valueStream()
                                .mapToDouble(JsonNode::asDouble)
                                .toArray(),
                        within(1e-6));
        JsonNode settlements = call(
                        buyer,
                        "private/get_settlement_history_by_instrument",
                        Map.of("instrument_name", product + "-30JUN26", "count", 100))
                .get("settlements");
        double mean = expected.get("mean").asDouble();
        assertThat(settlements.valueStream().filter(each -> "delivery"
                        .equals(each.get("type").asString())))
                .as("%s", settlements)
                .extracting(each -> each.get("mark_price").asDouble())
                .containsExactly(mean);
        assertThat(settlements
                        .valueStream()
                        .mapToDouble(each -> each.get("session_profit_loss").asDouble())
                        .sum())
                .isCloseTo((mean - tradePrice.doubleValue()) * LOTS * LOT_UNITS.get(product), within(1e-6));
    }

    private static JsonNode call(HttpRpc customer, String method, Map<String, ?> params) {
        return customer.call(method, ApiJson.MAPPER.<JsonNode>valueToTree(params));
    }
}
