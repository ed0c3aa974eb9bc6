package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.calx.model.Currency;
import org.calx.testkit.client.TestClient;
import org.calx.view.records.CashStatement;
import org.calx.view.records.StatementReader;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * The trader buys 10 at 2.51 and sells 4 at 2.49; the book's middle is then 2.505, to which the other 6 are settled: (6 × 2.505 − 25.10 +
 * 9.96) × 730 = −80.30. Each lot costs a fee of 1.50.
 */
class TransactionLogTest {
    private static final String ORDER = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":%d,\"price\":%s}";

    @Test
    void tellsWhatMovedMoneyWithTheNumbersOfTheStatement() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            client.result("private/buy", ORDER.formatted(10, "2.51"));
            client.result("private/sell", ORDER.formatted(4, "2.49"));
            venue.endDay();
            venue.settle();

            JsonNode log = client.result("private/get_transaction_log", "{\"currency\":\"USD\"}");
            assertThat(log.get("continuation").isNull()).isTrue();
            JsonNode rows = log.get("logs");
            assertThat(rows.findValuesAsString("type")).containsExactly("settlement", "trade", "trade", "deposit");
            assertThat(rows.findValuesAsString("side")).containsExactly("long", "close sell", "open buy", "-");
            assertThat(decimals(rows, "change")).containsExactly(decimals("-80.3", "-6", "-15", "100000"));
            assertThat(decimals(rows, "commission")).containsExactly(decimals("0", "6", "15", "0"));
            assertThat(decimals(rows, "balance")).containsExactly(decimals("99898.7", "99979", "99985", "100000"));
            assertThat(rows.get(0).get("position").asInt()).isEqualTo(6);

            assertThat(decimals(rows, "change")).isEqualTo(statement(venue).reversed());
            asksOnAndChooses(client, rows);
            settlements(client);
        }
    }

    private static void asksOnAndChooses(TestClient client, JsonNode rows) {
        List<JsonNode> paged = new ArrayList<>();
        JsonNode page = client.result("private/get_transaction_log", "{\"count\":3}");
        page.get("logs").forEach(paged::add);
        assertThat(paged).hasSize(3);
        String next = "{\"count\":3,\"continuation\":%s}".formatted(page.get("continuation"));
        client.result("private/get_transaction_log", next).get("logs").forEach(paged::add);
        assertThat(paged).containsExactlyElementsOf(rows);
        assertThat(log(client, "\"query\":\"taker\"")).hasSize(2);
        assertThat(log(client, "\"query\":\"close\"")).containsExactly(rows.get(1));
        assertThat(log(client, "\"query\":\"maker\"")).isEmpty();
        assertThat(log(client, "\"currency\":\"H100\"")).hasSize(3);
        assertThat(log(client, "\"currency\":\"BTC\"")).isEmpty();
        assertThat(log(
                        client,
                        "\"end_timestamp\":" + (rows.get(3).get("timestamp").asLong() - 1)))
                .isEmpty();
    }

    private static JsonNode log(TestClient client, String parameters) {
        return client.result("private/get_transaction_log", "{" + parameters + "}")
                .get("logs");
    }

    private static void settlements(TestClient client) {
        String instrument = "{\"instrument_name\":\"H100-31DEC26\",\"type\":\"settlement\"}";
        for (String method : List.of("private/get_settlement_history_by_", "public/get_last_settlements_by_")) {
            JsonNode told = client.result(method + "instrument", instrument);
            assertThat(client.result(method + "currency", "{\"currency\":\"USD\"}"))
                    .isEqualTo(told);
            assertThat(told.get("continuation").asString()).isEqualTo("none");
            assertThat(told.get("settlements")).hasSize(1);
            JsonNode settlement = told.get("settlements").get(0);
            assertThat(settlement.get("position").asInt()).isEqualTo(6);
            assertThat(settlement.get("mark_price").decimalValue()).isEqualByComparingTo("2.505");
            assertThat(settlement.get("profit_loss").decimalValue())
                    .isEqualByComparingTo(method.startsWith("private") ? "-80.3" : "0");
            assertThat(client.result(method + "currency", "{\"currency\":\"USD\",\"type\":\"delivery\"}")
                            .get("settlements"))
                    .isEmpty();
        }
    }

    /** The amounts of the account's statement of that day, oldest first. */
    private static List<BigDecimal> statement(GatewayVenue venue) {
        StatementReader reader = new StatementReader("trader", GatewayVenue.FIRST_DAY);
        venue.tell(reader);
        CashStatement cash = reader.finish().cash().getFirst();
        assertThat(cash.currency()).isEqualTo(Currency.USD);
        return cash.lines().stream()
                .map(line -> BigDecimal.valueOf(line.amountMicros(), 6).stripTrailingZeros())
                .toList();
    }

    private static List<BigDecimal> decimals(JsonNode rows, String field) {
        List<BigDecimal> values = new ArrayList<>();
        rows.forEach(row -> values.add(row.get(field).decimalValue().stripTrailingZeros()));
        return values;
    }

    private static BigDecimal[] decimals(String... values) {
        BigDecimal[] decimals = new BigDecimal[values.length];
        for (int i = 0; i < values.length; i++) {
            decimals[i] = new BigDecimal(values[i]).stripTrailingZeros();
        }
        return decimals;
    }
}
