package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A perpetual at 2.52 on an index of 2.50 as users of the API see it: the trader is long 1,000 GPU-hours and pays 0.5 % of the index for each. */
class PerpetualTest {
    private static final String PERPETUAL = "{\"instrument_name\":\"H100-PERPETUAL\"";
    private static final String ALWAYS = PERPETUAL + ",\"start_timestamp\":0,\"end_timestamp\":9999999999999}";

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue);
    private ListedPerpetual perpetual;

    @BeforeEach
    void signIn() {
        perpetual = new ListedPerpetual(venue);
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    @Test
    void isAFutureOnTheIndexOfItsCommodity() {
        JsonNode listed = client.result("public/get_instrument", PERPETUAL + "}");
        assertThat(listed.get("kind").asString()).isEqualTo("future");
        assertThat(listed.get("settlement_period").asString()).isEqualTo("perpetual");
        assertThat(listed.get("base_currency").asString()).isEqualTo("H100");
        assertThat(listed.get("price_index").asString()).isEqualTo("H100");
        assertThat(client.result("public/get_index_price_names", "{}")).hasToString("[\"H100\"]");
        assertThat(client.result("public/get_instruments", "{\"currency\":\"H100\"}"))
                .hasSize(3);
        assertThat(client.error("public/get_funding_rate_value", ALWAYS.replace("PERPETUAL", "31DEC26"))
                        .get("data")
                        .get("param")
                        .asString())
                .isEqualTo("instrument_name");
    }

    @Test
    void itsHoldersSeeWhatTheyHavePaid() {
        client.result("private/buy", PERPETUAL + ",\"amount\":1000,\"price\":2.52}");
        assertThat(client.result("public/ticker", PERPETUAL + "}")
                        .get("funding_8h")
                        .isNull())
                .isTrue();
        perpetual.fund();

        JsonNode ticker = client.result("public/ticker", PERPETUAL + "}");
        assertThat(ticker.get("funding_8h").decimalValue()).isEqualByComparingTo("0.005");
        assertThat(ticker.get("current_funding").decimalValue()).isEqualByComparingTo("0.005");
        assertThat(client.result("public/get_funding_rate_value", ALWAYS).decimalValue())
                .isEqualByComparingTo("0.005");
        JsonNode row = client.result("public/get_funding_rate_history", ALWAYS).get(0);
        assertThat(row.get("interest_8h").decimalValue()).isEqualByComparingTo("0.005");
        assertThat(row.get("index_price").decimalValue()).isEqualByComparingTo("2.5");
        assertThat(row.get("mean_mark_price").decimalValue()).isEqualByComparingTo("2.52");
        assertThat(client.result("private/get_position", PERPETUAL + "}")
                        .get("realized_funding")
                        .decimalValue())
                .isEqualByComparingTo("-12.5");
        JsonNode paid = client.result("private/get_transaction_log", "{\"query\":\"funding\"}")
                .get("logs")
                .get(0);
        assertThat(paid.get("interest_pl").decimalValue()).isEqualByComparingTo("-12.5");
        assertThat(paid.get("change").decimalValue()).isEqualByComparingTo("-12.5");
        assertThat(paid.get("price").decimalValue()).isEqualByComparingTo("0.0125");
        assertThat(paid.get("position").asInt()).isEqualTo(1_000);
    }

    /** Orders are cancelled by the same words by which instruments are found. */
    @Test
    void isCancelledWithItsCommodity() {
        client.result("private/buy", PERPETUAL + ",\"amount\":1,\"price\":2.5}");
        client.result("private/buy", "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":2.4}");
        assertThat(client.result("private/cancel_all_by_currency", "{\"currency\":\"H100\"}")
                        .asInt())
                .isEqualTo(2);
    }
}
