package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.api.client.OrderRequest;
import org.calx.model.Currency;
import org.calx.model.CurvePrice;
import org.calx.model.OrderType;
import org.calx.model.PriceRule;
import org.calx.model.PriceStatus;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Price evidence and stress margin as a customer sees them. The trader has 100,000 USD, a lot has 730 units, and the fee is 1.50. */
class ThinMarketTest {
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

    @Test
    void pricesNameTheirEvidence() {
        CurvePrice mark = new CurvePrice(
                2_600_000, PriceRule.BID, PriceStatus.UNDER_REVIEW, 7, 5_000_000, 2_500_000, 2, 3_000_000);
        venue.done(venue.operator.setCurveMark(1, mark, CurvePrice.of(2_550_000, PriceRule.TRADES)));
        venue.endDay();
        venue.settle();
        venue.awaitGateway();

        JsonNode ticker = ask("public/ticker", "");
        assertThat(ticker.at("/mark_evidence/rule").asString()).isEqualTo("bid");
        assertThat(ticker.at("/mark_evidence/status").asString()).isEqualTo("under_review");
        assertThat(ticker.at("/mark_evidence/proposed_price").decimalValue()).isEqualByComparingTo("3");
        assertThat(ticker.at("/settlement_price").decimalValue()).isEqualByComparingTo("2.55");
        assertThat(ask("private/get_position", "").get("mark_evidence")).isEqualTo(ticker.get("mark_evidence"));
        assertThat(ask("public/get_last_settlements_by_instrument", "")
                        .at("/settlements/0/settlement_evidence/rule")
                        .asString())
                .isEqualTo("trades");
    }

    @Test
    void stressMarginIsKnownBeforeTheOrder() {
        venue.done(venue.operator.setStressMargin(1, 3_500, 3_500, 0));
        venue.awaitGateway();

        // A lot needs 730 x 2.50 x 35 % + 1.50 = 640.25, so the cash covers 156.
        assertThat(ask("private/get_margins", order(156)).get("buy").decimalValue())
                .isEqualByComparingTo("99879");
        assertThat(isAccepted(156)).isTrue();
        assertThat(isAccepted(157)).isFalse();
        assertThat(client.call("private/buy", params(order(157)))
                        .at("/error/data/stress_margin")
                        .decimalValue())
                .isEqualByComparingTo("100519.25");

        ask("private/buy", order(156));
        JsonNode summary = client.call("private/get_account_summary", "{\"currency\":\"USD\"}")
                .get("result");
        assertThat(summary.get("initial_margin").decimalValue()).isEqualByComparingTo("99879");
        assertThat(summary.get("stress_margin").decimalValue()).isEqualByComparingTo("99879");
        assertThat(summary.get("available_funds").decimalValue()).isEqualByComparingTo("121");
        assertThat(summary.get("available_withdrawal_funds").decimalValue()).isEqualByComparingTo("121");
    }

    /** A lot is stressed by 730 x 2.50 x 35 % = 638.75, and its risk array loses at most 219. */
    @ParameterizedTest
    @CsvSource({"5, 3193.75, 1095, 96798.75", "200, 127750, 43800, -28050"})
    void theInitialMarginIsWhatIsWithheld(int lots, String initial, String maintenance, String available) {
        venue.makerOrder(Side.BUY, 250, lots);
        ask("private/sell", order(lots));
        venue.done(venue.operator.setStressMargin(1, 3_500, 3_500, 0));
        venue.awaitGateway();

        JsonNode summary = client.result("private/get_account_summary", "{\"currency\":\"USD\"}");
        JsonNode simulated = client.result("private/simulate_portfolio", "{\"currency\":\"USD\"}");
        JsonNode whatIf = client.result("private/calx.what_if", "{}").at("/currencies/0");
        for (JsonNode shown : List.of(summary, simulated, ask("private/get_position", ""))) {
            assertThat(shown.get("initial_margin").decimalValue()).isEqualByComparingTo(initial);
            assertThat(shown.get("maintenance_margin").decimalValue()).isEqualByComparingTo(maintenance);
        }
        for (JsonNode shown : List.of(summary, simulated, whatIf)) {
            assertThat(shown.get("available_funds").decimalValue()).isEqualByComparingTo(available);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPositionClosesBesideItsTakeProfit(boolean isReduceOnly) {
        venue.makerOrder(Side.BUY, 250, 200);
        ask("private/sell", order(200));
        ask("private/buy", ",\"amount\":200,\"price\":2.40,\"reduce_only\":" + isReduceOnly);
        // The cash covers 156 lots.
        venue.done(venue.operator.setStressMargin(1, 3_500, 3_500, 0));
        venue.awaitGateway();

        String close = params(order(200) + ",\"direction\":\"buy\",\"reduce_only\":true");
        assertThat(isAccepted(200)).isFalse();
        assertThat(client.result("private/calx.what_if", "{\"orders\":[" + close + "]}")
                        .at("/currencies/0/accepted")
                        .asBoolean())
                .isTrue();
        ask("private/close_position", ",\"type\":\"limit\",\"price\":2.50");
        assertThat(ask("private/get_open_orders_by_instrument", "")).hasSize(isReduceOnly ? 2 : 1);

        venue.makerOrder(Side.SELL, 250, 200);
        venue.awaitGateway();
        assertThat(ask("private/get_position", "").get("size").asInt()).isZero();
    }

    @Test
    void aFixingAfterTheMarkRaisesStressMargin() {
        venue.done(venue.operator.setStressMargin(1, 3_500, 3_500, 0));
        mark(2_500_000);
        venue.fix(4_000_000);
        venue.awaitGateway();

        // 730 x (4.00 x 1.35 - 2.50) + 1.50
        assertThat(ask("private/get_margins", order(1)).get("sell").decimalValue())
                .isEqualByComparingTo("2118.5");
        mark(2_500_000);
        assertThat(ask("private/get_margins", order(1)).get("sell").decimalValue())
                .isEqualByComparingTo("640.25");
    }

    @Test
    void unpaidGainsAreNotShownAsWithdrawable() {
        int sellerId = 13;
        venue.done(venue.operator.setStressMargin(1, 3_500, 3_500, 0));
        venue.done(venue.operator.openAccount(sellerId, "seller"));
        venue.done(venue.operator.deposit(sellerId, Currency.USD, 700 * Currency.MICROS));
        ask("private/buy", order(1));
        venue.done(venue.operator.submitOrder(new OrderRequest(
                sellerId, 1, Side.SELL, OrderType.LIMIT, TimeInForce.IMMEDIATE_OR_CANCEL, false, 250, 1, "", "")));
        mark(4_000_000);
        venue.endDay();
        venue.settle();

        // The seller owes 730 x 1.50 + 1.50 - 700 = 396.50, and the lot needs 730 x 4.00 x 35 % = 1,022.
        long freeMicros = summaryMicros("available_withdrawal_funds");
        assertThat(summaryMicros("balance") - freeMicros).isEqualTo(1_418_500_000);
        venue.done(venue.operator.withdraw(GatewayVenue.TRADER_ACCOUNT, Currency.USD, freeMicros));
        venue.done(venue.operator.deposit(sellerId, Currency.USD, 400 * Currency.MICROS));
        assertThat(summaryMicros("available_withdrawal_funds")).isEqualTo(396_500_000);
    }

    private long summaryMicros(String field) {
        venue.awaitGateway();
        return client.call("private/get_account_summary", "{\"currency\":\"USD\"}")
                .get("result")
                .get(field)
                .decimalValue()
                .movePointRight(6)
                .longValueExact();
    }

    private void mark(long priceMicros) {
        CurvePrice price = CurvePrice.of(priceMicros, PriceRule.INDEX);
        venue.done(venue.operator.setCurveMark(1, price, price));
        venue.awaitGateway();
    }

    private boolean isAccepted(int lots) {
        String orders = "{\"orders\":[%s]}".formatted(params(order(lots) + ",\"direction\":\"buy\""));
        return client.call("private/calx.what_if", orders)
                .at("/result/currencies/0/accepted")
                .booleanValue();
    }

    private static String order(int lots) {
        return ",\"amount\":%d,\"price\":2.5".formatted(lots);
    }

    private static String params(String more) {
        return "{\"instrument_name\":\"%s\"%s}".formatted(GatewayVenue.SYMBOL, more);
    }

    private JsonNode ask(String method, String more) {
        return client.call(method, params(more)).required("result");
    }
}
