package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What clients written for Deribit do beside trading, without a thought. */
class ForeignHabitsTest {
    private final AtomicReference<Duration> passed = new AtomicReference<>(Duration.ZERO);
    private final InstantSource clock = () -> Instant.now().plus(passed.get());
    private GatewayVenue venue;
    private TestClient client;

    @BeforeEach
    void open() {
        venue = new GatewayVenue(config -> config.withClock(clock));
        client = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    @Test
    void aMethodMayBeginWithASlash() {
        assertThat(client.result("/public/get_contract_size", "{\"instrument_name\":\"H100-31DEC26\"}")
                        .get("contract_size")
                        .asInt())
                .isEqualTo(730);
        assertThat(client.error("//public/test", "{}").get("code").asInt()).isEqualTo(-32_601);
    }

    @Test
    void anotherCurrencySelectsNothing() {
        assertThat(client.result("public/get_instruments", "{\"currency\":\"BTC\"}"))
                .isEmpty();
        assertThat(client.result("private/get_positions", "{\"currency\":\"ETH\"}"))
                .isEmpty();
        assertThat(client.result("public/get_instruments", "{\"currency\":\"usd\"}"))
                .hasSize(2);
    }

    @Test
    void moneyIsToldInItsOwnCurrencyAlone() {
        for (String currency : new String[] {"H100", "BTC"}) {
            JsonNode summary = client.result("private/get_account_summary", "{\"currency\":\"" + currency + "\"}");
            assertThat(summary.get("currency").asString()).isEqualTo(currency);
            assertThat(summary.get("equity").decimalValue()).isZero();
            assertThat(summary.get("available_funds").decimalValue()).isZero();
        }
        assertThat(client.result("private/get_account_summary", "{\"currency\":\"USD\"}")
                        .get("equity")
                        .decimalValue())
                .isEqualByComparingTo("100000");
    }

    @Test
    void instrumentsTellTheirCommissions() {
        JsonNode instrument = client.result("public/get_instrument", "{\"instrument_name\":\"H100-31DEC26\"}");
        // 0.75 and 1.50 USD for a lot of 730 hours at 2.50 USD.
        assertThat(instrument.get("maker_commission").decimalValue()).isEqualByComparingTo("0.00041096");
        assertThat(instrument.get("taker_commission").decimalValue()).isEqualByComparingTo("0.00082192");
    }

    @Test
    void oneUnknownChannelLeavesTheOthers() {
        JsonNode subscribed = client.result(
                "private/subscribe",
                "{\"channels\":[\"book.H100-30DEC26.raw\",\"quote.H100-31DEC26\",\"user.portfolio.btc\",\"deribit_price_index.btc_usd\"]}");
        assertThat(subscribed).hasSize(2);
        assertThat(client.next("quote.H100-31DEC26").get("best_bid_amount").asInt())
                .isEqualTo(10);
        JsonNode portfolio = client.next("user.portfolio.btc");
        assertThat(portfolio.get("currency").asString()).isEqualTo("BTC");
        assertThat(portfolio.get("equity").decimalValue()).isZero();
        assertThat(client.error("public/subscribe", "{\"channels\":[\"book.H100-30DEC26.raw\"]}")
                        .get("code")
                        .asInt())
                .isEqualTo(-32_602);
    }

    @Test
    void betweenTwoDaysTheAnswerIsThatOfASettlement() {
        venue.endDay();
        JsonNode error =
                client.error("private/buy", "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":2.4}");
        assertThat(error.get("code").asInt()).isEqualTo(10_041);
        assertThat(error.get("data").get("reason").asString()).isEqualTo("MARKET_CLOSED");
    }

    @Test
    void aConnectionKeepsItsRightsWhileItIsOpen() {
        String login = "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}"
                .formatted(GatewayVenue.KEY, GatewayVenue.SECRET);
        String token = client.result("public/auth", login).get("access_token").asString();
        String withToken = "{\"access_token\":\"" + token + "\"}";
        passed.set(Duration.ofDays(30));
        assertThat(client.result("private/get_open_orders", "{}")).isEmpty();
        assertThat(client.result("private/get_open_orders", withToken)).isEmpty();
        try (TestClient another = new TestClient(venue)) {
            assertThat(another.error("private/get_open_orders", withToken)
                            .get("data")
                            .get("reason")
                            .asString())
                    .isEqualTo("token_expired");
        }
    }
}
