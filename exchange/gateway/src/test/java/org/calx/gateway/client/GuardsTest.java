package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.MarketGuards;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What protects the market and how it matches, as users of the API see it. Marked at 2.50 with a band of 0.50, at most 500 lots. */
class GuardsTest {
    private static final String DEC = "{\"instrument_name\":\"H100-31DEC26\"";

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue);

    @BeforeEach
    void signIn() {
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    private JsonNode ticker() {
        return client.result("public/ticker", DEC + "}");
    }

    private JsonNode refusal(String way, String terms) {
        JsonNode error = client.error(way, DEC + "," + terms + "}");
        return error.get("data");
    }

    @Test
    void tickersTellThePricesBeyondWhichOrdersAreRefused() {
        assertThat(ticker().get("min_price").decimalValue()).isEqualByComparingTo("2");
        assertThat(ticker().get("max_price").decimalValue()).isEqualByComparingTo("3");
        assertThat(client.result("public/get_order_book", DEC + "}")
                        .get("max_price")
                        .decimalValue())
                .isEqualByComparingTo("3");
        assertThat(refusal("private/buy", "\"amount\":1,\"price\":3.01")
                        .get("reason")
                        .asString())
                .isEqualTo("PRICE_OUT_OF_BAND");
        assertThat(refusal("private/sell", "\"amount\":1,\"price\":1.99")
                        .get("reason")
                        .asString())
                .isEqualTo("PRICE_OUT_OF_BAND");
        client.result("private/sell", DEC + ",\"amount\":1,\"price\":2.00}");
        venue.mark(1, 2_600_000);
        venue.awaitGateway();
        assertThat(ticker().get("max_price").decimalValue()).isEqualByComparingTo("3.1");
    }

    @Test
    void instrumentsTellHowTheirOrdersMatch() {
        JsonNode before = client.result("public/get_instruments", "{}").get(0);
        assertThat(before.get("matching_algorithm").asString()).isEqualTo("price_time");
        assertThat(before.has("minimum_allocation")).isFalse();
        venue.setMatching(new MatchingRules(1, MatchingAlgorithm.PRO_RATA, 2, 100));
        JsonNode after = client.result("public/get_instruments", "{}").get(0);
        assertThat(after.get("matching_algorithm").asString()).isEqualTo("pro_rata");
        assertThat(after.get("minimum_allocation").asInt()).isEqualTo(2);
        assertThat(after.get("top_order_allocation").asInt()).isEqualTo(100);
    }

    @Test
    void tickersTellDailyLimitsAndHalts() {
        assertThat(ticker().get("daily_limits").isNull()).isTrue();
        // From 2.38 to 2.62; the band alone would allow 3.00. The maker offers at 2.51.
        venue.setGuards(MarketGuards.none(1).withDailyLimits(500, 1_000, 3_600_000_000_000L));
        assertThat(ticker().at("/daily_limits/highest").decimalValue()).isEqualByComparingTo("2.62");
        assertThat(ticker().get("max_price").decimalValue()).isEqualByComparingTo("2.62");
        assertThat(ticker().get("min_price").decimalValue()).isEqualByComparingTo("2.38");
        client.result("private/buy", DEC + ",\"amount\":100,\"price\":2.62}");
        assertThat(ticker().at("/daily_limits/halted_until").asLong()).isPositive();
        assertThat(ticker().get("state").asString()).isEqualTo("closed");
        assertThat(refusal("private/buy", "\"amount\":1,\"price\":2.50")
                        .get("reason")
                        .asString())
                .isEqualTo("INSTRUMENT_HALTED");
    }

    @Test
    void ordersAreCountedAgainstTrades() {
        assertThat(client.result("private/calx.get_order_to_trade", "{}")).isEmpty();
        String id = client.result("private/buy", DEC + ",\"amount\":10,\"price\":2.40}")
                .at("/order/order_id")
                .asString();
        client.result("private/edit", "{\"order_id\":\"%s\",\"amount\":8,\"price\":2.40}".formatted(id));
        JsonNode untraded =
                client.result("private/calx.get_order_to_trade", "{}").get(0);
        assertThat(untraded.get("ratio").isNull()).isTrue();
        client.result("private/cancel", "{\"order_id\":\"%s\"}".formatted(id));
        client.result("private/buy", DEC + ",\"amount\":2,\"price\":2.51}");
        JsonNode day = client.result("private/calx.get_order_to_trade", "{}").get(0);
        // Two entries, an amendment and a cancellation; 10, 8 and 2 lots.
        assertThat(day.get("orders").asInt()).isEqualTo(4);
        assertThat(day.get("order_amount").asInt()).isEqualTo(20);
        assertThat(day.get("ratio").decimalValue()).isEqualByComparingTo("3");
        assertThat(day.get("amount_ratio").decimalValue()).isEqualByComparingTo("9");
    }

    @Test
    void refusalsNameTheLimit() {
        JsonNode size = refusal("private/buy", "\"amount\":501,\"price\":2.40");
        assertThat(size.get("reason").asString()).isEqualTo("QUANTITY_TOO_LARGE");
        assertThat(size.get("available").asInt()).isEqualTo(500);

        JsonNode instrument = client.result("public/get_instrument", DEC + "}");
        assertThat(instrument.get("max_order_value").isNull()).isTrue();
        venue.setGuards(MarketGuards.none(1).withMaxOrderValue(10_000_000_000L));
        instrument = client.result("public/get_instrument", DEC + "}");
        assertThat(instrument.get("max_order_value").decimalValue()).isEqualByComparingTo("10000");
        // 6 x 730 x 2.40 = 10,512.00; five lots are 8,760.00.
        JsonNode value = refusal("private/buy", "\"amount\":6,\"price\":2.40");
        assertThat(value.get("reason").asString()).isEqualTo("ORDER_VALUE_LIMIT");
        assertThat(value.get("required").decimalValue()).isEqualByComparingTo("10512");
        assertThat(value.get("available").decimalValue()).isEqualByComparingTo("10000");
        assertThat(value.get("acceptable_amount").asInt()).isEqualTo(5);
        client.result("private/buy", DEC + ",\"amount\":5,\"price\":2.40}");
    }
}
