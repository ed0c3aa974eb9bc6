package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.calx.api.client.ExchangeClient;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.session.GatewayLimits;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The log takes nothing for a while, as when the exchange falls behind, so that the gateway's commands queue up. */
class OverloadTest {
    private static final String BUY = "{\"instrument_name\":\"H100-31DEC26\",\"amount\":1,\"price\":2.40}";
    private static final String QUOTE =
            "{\"mmp_group\":\"main\",\"quotes\":[{\"instrument_name\":\"H100-31DEC26\",\"bid\":{\"price\":2.40,\"amount\":1}}]}";
    private static final String QUEUE_FULL = "matching_engine_queue_full";

    @Test
    void ordersGiveWayFirstThenQuotesAndCancelsStillPass() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient trader = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            trader.result(
                    "private/set_mmp_config",
                    "{\"mmp_group\":\"main\",\"interval\":1,\"frozen_time\":1,\"quantity_limit\":100}");
            trader.result("private/buy", BUY);

            venue.backUpTo(ExchangeClient.MAX_UNANSWERED / 2);
            assertThat(trader.error("private/buy", BUY).get("message").asString())
                    .isEqualTo(QUEUE_FULL);
            send(trader, "quote", "private/mass_quote", QUOTE);
            trader.result("public/test", "{}");

            venue.backUpTo(ExchangeClient.MAX_UNANSWERED * 3 / 4);
            assertThat(trader.error("private/mass_quote", QUOTE).get("message").asString())
                    .isEqualTo(QUEUE_FULL);
            send(trader, "cancel", "private/cancel_all", "{}");
            trader.result("public/test", "{}");

            venue.catchUp();
            assertThat(answer(trader, "quote").has("result")).isTrue();
            assertThat(answer(trader, "cancel").path("result").asInt())
                    .as("the order and the quote")
                    .isEqualTo(2);
            trader.result("private/buy", BUY);
        }
    }

    @Test
    void aFloodingClientIsDisconnectedOnlyDuringOverload() {
        Rate slow = new Rate(2, 5);
        GatewayLimits limits = GatewayLimits.defaults().withRates(slow, slow, slow);
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                TestClient trader = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
                TestClient flooder = new TestClient(venue)) {
            flood(flooder, 60);
            assertThat(answer(flooder, "flood 59")).isNotNull();

            venue.backUpTo(ExchangeClient.MAX_UNANSWERED / 2);
            try {
                flood(flooder, 200);
            } catch (CompletionException e) {
                assertThat(e).as("the connection ended under the flood").hasCauseInstanceOf(IOException.class);
            }

            assertThat(flooder.closeCode())
                    .as("1008, unless the close frame was lost to unread input")
                    .isIn(1008, 1006, -1);
            trader.result("public/test", "{}");
            venue.catchUp();
        }
    }

    @Test
    void theOrderBeyondAConnectionsLimitIsRejectedUnderItsId() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient trader = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            venue.backUpTo(1);
            for (int i = 0; i < GatewayLimits.defaults().maxUnanswered(); i++) {
                send(trader, "order " + i, "private/buy", BUY);
            }
            // It is read once the wait for a cold gateway is over.
            send(trader, "one more", "private/buy", BUY);
            assertThat(answer(trader, "one more").at("/error/message").asString())
                    .isEqualTo(QUEUE_FULL);
            venue.catchUp();
        }
    }

    private static void flood(TestClient client, int requests) {
        for (int i = 0; i < requests; i++) {
            send(client, "flood " + i, "public/test", "{}");
        }
    }

    private static void send(TestClient client, String id, String method, String params) {
        client.send(
                "{\"jsonrpc\":\"2.0\",\"id\":\"%s\",\"method\":\"%s\",\"params\":%s}".formatted(id, method, params));
    }

    private static JsonNode answer(TestClient client, String id) {
        return client.await(message -> message.path("id").asString("").equals(id));
    }
}
