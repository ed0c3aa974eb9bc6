package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.calx.api.client.OrderRequest;
import org.calx.margin.ScenarioArray;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.ExerciseStyle;
import org.calx.model.MarketPhase;
import org.calx.model.OptionType;
import org.calx.model.ProtocolVersion;
import org.calx.model.Segregation;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The trader is a clearing member, and the maker his client. */
class ObligationMethodsTest {
    private static final int TRADER = GatewayVenue.TRADER_ACCOUNT;
    private static final int MAKER = GatewayVenue.MAKER_ACCOUNT;
    private static final int DAY = GatewayVenue.FIRST_DAY;
    private static final String TRANSFER = "private/submit_transfer_between_subaccounts";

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

    private JsonNode call(String method, String params) {
        venue.awaitGateway();
        return client.result(method, params.replace('\'', '"'));
    }

    private String refusal(String method, String params) {
        return client.error(method, params.replace('\'', '"')).get("message").asString();
    }

    private void buy(int id, long ticks) {
        venue.done(venue.operator.setRiskArray(id, 1, ScenarioArray.ofFuture(50_000_000)));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(MAKER, id, Side.SELL, ticks, 3)));
        venue.done(venue.operator.submitOrder(OrderRequest.limit(TRADER, id, Side.BUY, ticks, 3)));
    }

    /** An older venue would ignore the command without an answer. */
    @Test
    void anOlderVenuesGatewayRejectsAnAllowance() {
        try (GatewayVenue older = new GatewayVenue(ProtocolVersion.MEMBERS_AND_DELIVERY, config -> config);
                TestClient trader = new TestClient(older).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            String allowance = "{\"agent_id\":20,\"currency\":\"USD\",\"amount\":500}";
            assertThat(trader.error("private/calx.set_allowance", allowance).toString())
                    .contains("does not do that yet");
        }
    }

    @Test
    void aClientSettlesBeyondItsAdvancesFromVersion15() {
        String payment = "{'currency':'USD','amount':50,'destination':11,'purpose':'settlement'}";
        venue.done(venue.operator.assignAccount(TRADER, MAKER, Segregation.INDIVIDUAL, 0));
        assertThat(refusal(TRANSFER, payment.replace("settlement", "margin"))).isEqualTo("client_money");
        assertThat(call(TRANSFER, payment).get("state").asString()).isEqualTo("confirmed");
        try (GatewayVenue older = new GatewayVenue(ProtocolVersion.KEPT_PROMISES, config -> config);
                TestClient trader = new TestClient(older)) {
            older.keys.put("payer-key", GatewayVenue.SECRET);
            older.done(older.operator.registerApiKey(new ApiKey("payer-key", TRADER, ApiKey.READ | ApiKey.WITHDRAW)));
            older.awaitGateway();
            trader.signIn("payer-key", GatewayVenue.SECRET);
            older.done(older.operator.assignAccount(TRADER, MAKER, Segregation.INDIVIDUAL, 0));
            assertThat(trader.error(TRANSFER, payment.replace('\'', '"')).toString())
                    .contains("client_money");
        }
    }

    @Test
    void aMemberGetsBackWhatHeHasAdvancedAndGivesLotsUp() {
        venue.done(venue.operator.assignAccount(MAKER, TRADER, Segregation.INDIVIDUAL, 0));
        assertThat(call("private/get_subaccounts", "{}").at("/1/segregation").asString())
                .isEqualTo("individual");
        call(TRANSFER, "{'currency':'USD','amount':50,'destination':11,'purpose':'margin'}");
        String back = "{'currency':'USD','amount':%s,'source':11,'destination':12,'purpose':'margin'}";
        assertThat(refusal(TRANSFER, back.formatted("50.01"))).isEqualTo("client_money");
        assertThat(refusal(TRANSFER, back.formatted("50.01").replace("margin", "settlement")))
                .isEqualTo("client_money");
        assertThat(call(TRANSFER, back.formatted("50")).get("state").asString()).isEqualTo("confirmed");

        call("private/buy", "{'instrument_name':'H100-31DEC26','amount':5,'type':'market'}");
        call("private/calx.give_up", "{'instrument_name':'H100-31DEC26','amount':2,'destination':11}");
        assertThat(call("private/calx.get_give_ups", "{}").at("/0/amount").asLong())
                .isEqualTo(2);
        assertThat(refusal("private/calx.take_up", "{'give_up_id':1}")).isEqualTo("unknown_give_up");
        call("private/calx.take_up", "{'give_up_id':1,'accepted':false}");
        assertThat(call("private/calx.get_give_ups", "{}")).isEmpty();

        call("private/calx.set_backstop", "{'product':'H100','amount':20,'discount':0.025}");
        assertThat(call("private/calx.get_backstops", "{}").at("/0/discount").decimalValue())
                .isEqualByComparingTo("0.025");
    }

    @Test
    void anExercisedCallIsAFutureAtTheStrike() {
        venue.done(venue.operator.listFutureOption(
                3, 1, OptionType.CALL, 2_400_000, ExerciseStyle.AMERICAN, DAY + 1, 100_000, "CALL"));
        buy(3, 10);
        call("private/calx.exercise", "{'instrument_name':'CALL','amount':2}");
        JsonNode future = call("private/get_position", "{'instrument_name':'H100-31DEC26'}");
        assertThat(future.get("size").asLong()).isEqualTo(2);
        assertThat(future.get("average_entry_price").decimalValue()).isEqualByComparingTo("2.40");
        call("private/calx.instruct_exercise", "{'instrument_name':'CALL','amount':0}");
        assertThat(call("private/calx.get_exercise_instructions", "{}")).hasSize(1);
        assertThat(call("public/get_instrument", "{'instrument_name':'CALL'}")
                        .get("exercise_style")
                        .asString())
                .isEqualTo("american");
    }

    /** Three GPUs for a day at 2.50 are 180.00: that, and a tenth of it from each side. */
    @Test
    void aForwardThatExpiresIsADelivery() {
        venue.done(venue.operator.listForward(3, 1, DAY + 1, DAY + 1, DAY, 24, 2_500_000, 1_000, 2_000, 2, 0, "DAY"));
        buy(3, 250);
        venue.phase(MarketPhase.CLOSED);
        venue.done(venue.operator.settleInstrument(3, DAY));
        venue.done(venue.operator.expireInstrument(3, DAY));
        JsonNode delivery = call("private/calx.get_deliveries", "{}").get(0);
        assertThat(delivery.get("gpus").asLong()).isEqualTo(3);
        assertThat(delivery.get("escrow").decimalValue()).isEqualByComparingTo("216");
    }

    @Test
    void whatIfLeavesOutCollateralThatDoesNotCountForTheOrder() {
        venue.done(venue.operator.setCollateralKind(
                1, Currency.USD, false, Currency.USD, 0, 10_000, 86_400_000_000_000L, "CHIP"));
        venue.done(venue.operator.setCollateralPrice(1, 1_000_000));
        venue.done(venue.operator.setCollateralExclusion(1, 1, true));
        venue.done(venue.operator.depositCollateral(TRADER, 1, 700_000_000));
        String order = "{'instrument_name':'H100-31DEC26','direction':'buy','amount':1,'price':2.40}";
        assertThat(collateral("")).isEqualByComparingTo("700");
        assertThat(collateral(order)).isZero();
    }

    private BigDecimal collateral(String orders) {
        JsonNode dollars =
                call("private/calx.what_if", "{'orders':[" + orders + "]}").at("/currencies/0");
        return dollars.get("margin_balance")
                .decimalValue()
                .subtract(dollars.get("equity").decimalValue());
    }
}
