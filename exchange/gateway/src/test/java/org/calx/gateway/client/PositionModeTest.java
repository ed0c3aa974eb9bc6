package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.model.MarketPhase;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The maker bids 2.49 and offers 2.51, and the month has 730 units a lot and a mark of 2.50. */
class PositionModeTest {
    private static final String SET = "private/set_position_mode";

    @Test
    void twoOppositeStrategiesEachOpenAndExit() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            assertThat(client.result("private/get_position_mode", "{}")).hasToString("{\"mode\":\"net\"}");
            assertThat(client.error(SET, "{\"mode\":\"hedge\"}")
                            .at("/data/param")
                            .asString())
                    .isEqualTo("mode");
            client.result(SET, "{\"mode\":\"long_short\"}");
            assertThat(client.result("private/get_position_mode", "{}")).hasToString("{\"mode\":\"long_short\"}");

            client.result("private/buy", order(2, "2.51", "open"));
            client.result("private/sell", order(2, "2.49", "open"));
            assertThat(rejection(client, order(5, "2.49", "close"))).isEqualTo("closable_lots_exceeded");
            assertThat(rejection(client, order(1, "2.49", "close_yesterday"))).isEqualTo("older_lots_exceeded");
            assertThat(client.error(SET, "{\"mode\":\"net\"}").get("message").asString())
                    .isEqualTo("position_mode_locked");
            client.result("private/sell", order(1, "2.60", "close_today"));
            assertThat(rejection(client, order(2, "2.49", "close"))).isEqualTo("closable_lots_exceeded");

            JsonNode position = client.result("private/get_positions", "{}").get(0);
            assertThat(position.get("size").asLong()).isZero();
            assertThat(figures(position.at("/sides/0"))).containsExactly(2.0, 2.0, 1.0, 2.51, -14.6);
            assertThat(figures(position.at("/sides/1"))).containsExactly(2.0, 2.0, 0.0, 2.49, -14.6);

            client.result("private/cancel_all", "{}");
            client.result("private/sell", order(2, "2.49", "close"));
            client.result("private/buy", order(2, "2.51", "close_today"));
            assertThat(client.result("private/get_positions", "{}")).isEmpty();
            client.result(SET, "{\"mode\":\"net\"}");
        }
    }

    @Test
    void olderLotsStayOlderWhenTheOtherSideIsClosed() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            client.result(SET, "{\"mode\":\"long_short\"}");
            client.result("private/buy", order(2, "2.51", "open"));
            client.result("private/sell", order(2, "2.49", "open"));
            venue.endDay();
            venue.settle();
            venue.done(venue.operator.setMarketPhase(1, GatewayVenue.FIRST_DAY + 1, MarketPhase.OPEN));
            venue.makerOrder(Side.SELL, 251, 2);
            venue.awaitGateway();

            client.result("private/buy", order(2, "2.51", "close_yesterday"));

            JsonNode position = client.result("private/get_positions", "{}").get(0);
            assertThat(position.get("size").asLong()).isEqualTo(2);
            assertThat(position.get("today_size").asLong()).isZero();
        }
    }

    private static String rejection(TestClient client, String order) {
        return client.error("private/sell", order).get("message").asString();
    }

    private static String order(int lots, String price, String effect) {
        return "{\"instrument_name\":\"H100-31DEC26\",\"amount\":%d,\"price\":%s,\"position_effect\":\"%s\"}"
                .formatted(lots, price, effect);
    }

    private static List<Double> figures(JsonNode side) {
        return List.of("size", "today_size", "frozen_size", "average_entry_price", "profit_loss_since_entry").stream()
                .map(field -> side.get(field).asDouble())
                .toList();
    }
}
