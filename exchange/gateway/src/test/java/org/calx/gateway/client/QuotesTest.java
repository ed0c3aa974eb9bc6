package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.FeeTier;
import org.calx.operations.duty.DutyProfiles;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What market makers do, as users of the API see it. Others offer below 2.55. */
class QuotesTest {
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

    @Test
    void aGroupIsSetReachedAndReset() {
        JsonNode config = client.result(
                "private/set_mmp_config",
                "{\"index_name\":\"H100\",\"interval\":60,\"frozen_time\":0,\"quantity_limit\":2,\"delta_limit\":7.5,"
                        + "\"max_quote_quantity\":9}");
        assertThat(config.get("delta_limit").decimalValue()).isEqualByComparingTo("7.5");
        assertThat(client.result("private/get_mmp_config", "{\"index_name\":\"H100\"}"))
                .containsExactly(config);

        JsonNode bid = client.result("private/buy", DEC + ",\"amount\":3,\"price\":2.40,\"mmp\":true}");
        assertThat(bid.at("/order/mmp").asBoolean()).isTrue();
        client.result("private/buy", DEC + ",\"amount\":2,\"price\":2.55,\"mmp\":true}");
        String id = "{\"order_id\":\"" + bid.at("/order/order_id").asString() + "\"}";
        assertThat(client.result("private/get_order_state", id)
                        .get("cancel_reason")
                        .asString())
                .isEqualTo("quote_group_limit");
        assertThat(client.result("private/get_mmp_status", "{}")
                        .at("/0/frozen_until")
                        .asLong(-1))
                .isZero();
        String again = DEC + ",\"amount\":1,\"price\":2.40,\"mmp\":true}";
        assertThat(client.error("private/buy", again).get("message").asString()).isEqualTo("mmp_group_frozen");

        assertThat(client.result("private/reset_mmp", "{\"index_name\":\"H100\"}")
                        .asString())
                .isEqualTo("ok");
        assertThat(client.result("private/get_mmp_status", "{}")).isEmpty();
        client.result("private/buy", again);
    }

    @Test
    void aLimitOnVegaIsKeptUntilTheGroupIsSetWithoutOne() {
        String group = "{\"mmp_group\":\"wings\",\"interval\":60,\"frozen_time\":0,";
        JsonNode config = client.result("private/set_mmp_config", group + "\"vega_limit\":250.5}");
        venue.awaitGateway();
        assertThat(config.get("vega_limit").decimalValue()).isEqualByComparingTo("250.5");
        assertThat(client.result("private/get_mmp_config", "{\"mmp_group\":\"wings\"}"))
                .containsExactly(config);

        client.result("private/set_mmp_config", group + "\"trade_limit\":3}");
        venue.awaitGateway();
        assertThat(client.result("private/get_mmp_config", "{\"mmp_group\":\"wings\"}")
                        .get(0)
                        .has("vega_limit"))
                .isFalse();
        assertThat(client.error("private/set_mmp_config", group + "\"vega_limit\":\"much\"}")
                        .at("/data/param")
                        .asString())
                .isEqualTo("vega_limit");
    }

    @Test
    void aMakerIsToldWhatIsLeftToDo() {
        assertThat(client.result("private/calx.get_duties", "{}")).isEmpty();
        venue.done(venue.operator.setMakerDuty(DutyProfiles.chineseFutures(GatewayVenue.TRADER_ACCOUNT, 1, 1, 20, 0)));
        venue.mark(1, 2_500_000);
        venue.awaitGateway();
        JsonNode duty = client.result("private/calx.get_duties", "{}").get(0);
        assertThat(duty.at("/instruments/0/quoted").asBoolean()).isFalse();
        assertThat(duty.get("time_left").asLong()).isPositive();
        client.result("private/buy", DEC + ",\"amount\":10,\"price\":2.40}");
        client.result("private/sell", DEC + ",\"amount\":10,\"price\":2.60}");
        client.result("private/subscribe", "{\"channels\":[\"user.calx.duties\"]}");
        duty = client.next("user.calx.duties");
        assertThat(duty.at("/instruments/0/quoted").asBoolean()).isTrue();
        assertThat(duty.get("whole_date").asBoolean()).isFalse();
        JsonNode maker = client.result("public/calx.get_market_makers", "{}").get(0);
        assertThat(maker.get("name").asString()).isEqualTo("trader");
        assertThat(maker.get("time_share_owed").decimalValue()).isEqualByComparingTo("0.8");
    }

    @Test
    void anAccountPaysByItsTier() {
        String usd = "{\"currency\":\"USD\",\"extended\":true}";
        assertThat(client.result("private/get_account_summary", usd).get("fees"))
                .isEmpty();
        venue.done(venue.operator.setFeeTier(new FeeTier(1, 3, -250_000, 900_000)));
        venue.done(venue.operator.setAccountFeeTier(GatewayVenue.TRADER_ACCOUNT, 1, 3));
        venue.awaitGateway();
        JsonNode fees =
                client.result("private/get_account_summary", usd).get("fees").get(0);
        assertThat(fees.get("currency").asString()).isEqualTo("H100");
        assertThat(fees.get("tier").asInt()).isEqualTo(3);
        assertThat(fees.get("maker_fee").decimalValue()).isEqualByComparingTo("-0.25");
        assertThat(fees.get("taker_fee").decimalValue()).isEqualByComparingTo("0.9");
        JsonNode buy = client.result("private/buy", DEC + ",\"amount\":2,\"price\":2.51}");
        assertThat(buy.at("/trades/0/fee").decimalValue()).isEqualByComparingTo("1.8");
    }

    @Test
    void oneRequestQuotesInManyInstruments() {
        client.result(
                "private/set_mmp_config",
                "{\"mmp_group\":\"all\",\"interval\":1,\"frozen_time\":0," + "\"quantity_limit\":50}");
        String quotes = "{\"quote_id\":\"1\",\"mmp_group\":\"all\",\"detailed\":true,\"quotes\":["
                + "{\"instrument_name\":\"H100-31DEC26\",\"bid\":{\"price\":2.40,\"amount\":3},"
                + "\"ask\":{\"price\":2.60,\"amount\":3}},"
                + "{\"instrument_name\":\"H100-29JAN27\",\"bid\":{\"price\":2.40,\"amount\":3},"
                + "\"ask\":{\"price\":2.60,\"amount\":501}}]}";
        JsonNode answer = client.result("private/mass_quote", quotes);
        assertThat(answer.get("orders")).hasSize(3);
        assertThat(answer.at("/orders/0/mmp").asBoolean()).isTrue();
        assertThat(answer.get("errors")).hasSize(1);
        assertThat(answer.at("/errors/0/side").asString()).isEqualTo("ask");
        assertThat(answer.at("/errors/0/instrument_name").asString()).isEqualTo("H100-29JAN27");
        assertThat(answer.at("/errors/0/error/message").asString()).isEqualTo("quantity_too_large");

        JsonNode replaced = client.result(
                "private/mass_quote",
                "{\"mmp_group\":\"all\",\"quotes\":[{\"instrument_name\":\"H100-31DEC26\","
                        + "\"bid\":{\"price\":2.55,\"amount\":1},\"ask\":{\"amount\":0}}]}");
        assertThat(replaced.get("errors_count").asInt()).isZero();
        assertThat(replaced.at("/orders/0/order_id")).isEqualTo(answer.at("/orders/0/order_id"));
        assertThat(replaced.at("/orders/0/order_state").asString()).isEqualTo("filled");
        assertThat(replaced.get("trades")).hasSize(1);
        assertThat(replaced.at("/orders/1/order_state").asString()).isEqualTo("cancelled");
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(1);
    }
}
