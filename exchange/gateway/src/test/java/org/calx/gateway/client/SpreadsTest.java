package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A spread of two months, both marked at 2.50, as users of the API see it. */
class SpreadsTest {
    private static final String SPREAD = "{\"instrument_name\":\"H100-31DEC26_29JAN27\"";
    private static final String DEC = "{\"instrument_name\":\"H100-31DEC26\"";
    private static final String JAN = "{\"instrument_name\":\"H100-29JAN27\"";

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue);

    @BeforeEach
    void signIn() {
        venue.listSpread();
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    private void enter(String way, String instrument, int amount, String price) {
        client.result("private/" + way, instrument + ",\"amount\":" + amount + ",\"price\":" + price + "}");
    }

    @Test
    void isAComboWithLegs() {
        JsonNode instrument = client.result("public/get_instruments", "{\"kind\":\"future_combo\"}")
                .get(0);
        assertThat(instrument.get("instrument_name").asString()).isEqualTo("H100-31DEC26_29JAN27");
        String legs = "[{\"instrument_name\":\"H100-31DEC26\",\"amount\":1},"
                + "{\"instrument_name\":\"H100-29JAN27\",\"amount\":-1}]";
        assertThat(instrument.get("legs")).hasToString(legs);
        assertThat(client.result("public/get_combos", "{\"currency\":\"H100\"}")
                        .get(0)
                        .get("legs"))
                .hasToString(legs);
        assertThat(client.result("public/get_combo_ids", "{}")).hasToString("[\"H100-31DEC26_29JAN27\"]");
        assertThat(client.error("public/get_combo_details", "{\"combo_id\":\"H100-31DEC26\"}")
                        .get("message")
                        .asString())
                .isNotEmpty();
    }

    /** CCXT drops the second future of a base that ends on a day. */
    @Test
    void theRestOfAMonthHasABaseOfItsOwn() {
        venue.listRestOfMonth();
        JsonNode rest = client.result("public/get_instrument", "{\"instrument_name\":\"H100.14DEC-31DEC26\"}");
        assertThat(rest.get("base_currency").asString()).isEqualTo("H100.14DEC");
        assertThat(rest.get("price_index").asString()).isEqualTo("H100");
        assertThat(rest.get("contract_size").asInt()).isEqualTo(444);
    }

    /** Both months lose the same in every scenario: 0.05 above the marks is 36.50 a lot, and two fees are 3.00. */
    @Test
    void marginIsThatOfBothLegsTogether() {
        JsonNode margins = client.result("private/get_margins", SPREAD + ",\"amount\":10,\"price\":0.05}");
        assertThat(margins.get("buy").decimalValue()).isEqualByComparingTo("395");
        enter("buy", SPREAD, 10, "0.05");
        assertThat(client.result("private/get_account_summary", "{\"currency\":\"USD\"}")
                        .get("initial_margin")
                        .decimalValue())
                .isEqualByComparingTo("395");
    }

    /**
     * 5.09 are counted of power's 50.00, so H100 is reserved at 2.49 and power at 49.94: 20 lots that lose 219.00 in the worst case less 7.30 and
     * a fee of 1.50, and 2 that lose 7,440.00, 44.64 and 1.50.
     */
    @Test
    void lotsForLotsNeedWhatEachLegNeeds() {
        venue.listAgainstPower();
        String spread = "{\"instrument_name\":\"H100_BASE-31DEC26\"";
        assertThat(client.result("public/get_instrument", spread + "}").get("legs"))
                .hasToString("[{\"instrument_name\":\"H100-31DEC26\",\"amount\":10},"
                        + "{\"instrument_name\":\"BASE-31DEC26\",\"amount\":-1}]");
        JsonNode margins = client.result("private/get_margins", spread + ",\"amount\":2,\"price\":-2.60}");
        assertThat(margins.get("buy").decimalValue()).isEqualByComparingTo("19236.28");
        enter("buy", spread, 2, "-2.60");
        assertThat(client.result("private/get_account_summary", "{\"currency\":\"USD\"}")
                        .get("initial_margin")
                        .decimalValue())
                .isEqualByComparingTo("19236.28");
    }

    /** December bid at 2.50 and January offered at 2.56 bid -0.06 for the spread. */
    @Test
    void tradesWithItsLegs() {
        enter("buy", DEC, 3, "2.50");
        enter("sell", JAN, 2, "2.56");
        JsonNode ticker = client.result("public/ticker", SPREAD + "}");
        assertThat(ticker.get("implied_bid_price").decimalValue()).isEqualByComparingTo("-0.06");
        assertThat(ticker.get("implied_bid_amount").asInt()).isEqualTo(2);
        assertThat(ticker.get("implied_ask_price").isNull()).isTrue();
        assertThat(ticker.get("best_bid_price").isNull()).isTrue();

        JsonNode sold = client.result("private/sell", SPREAD + ",\"amount\":5,\"price\":-0.07}");
        assertThat(sold.get("order").get("filled_amount").asInt()).isEqualTo(2);
        assertThat(sold.get("order").get("average_price").decimalValue()).isEqualByComparingTo("-0.06");
        assertThat(sold.get("order").get("order_state").asString()).isEqualTo("open");
        assertThat(sold.get("trades")).hasSize(2);
        assertThat(sold.get("trades").get(0).get("direction").asString()).isEqualTo("sell");
        assertThat(sold.get("trades").get(1).get("direction").asString()).isEqualTo("buy");
        assertThat(sold.get("trades").get(0).get("combo_id").asString()).isEqualTo("H100-31DEC26_29JAN27");
        // What is left of it sells December at 2.50 as soon as January is offered.
        enter("sell", JAN, 1, "2.57");
        assertThat(client.result("public/ticker", SPREAD + "}")
                        .get("best_ask_amount")
                        .asInt())
                .isEqualTo(2);
    }
}
