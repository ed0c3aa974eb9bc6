package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.ProtocolVersion;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Stops as users of the API see them. The maker offers 60 lots below 2.60. */
class StopsTest {
    private static final String DEC = "H100-31DEC26";
    private static final String STOP = "{\"instrument_name\":\"" + DEC + "\",\"amount\":2,\"price\":2.62,"
            + "\"type\":\"stop_limit\",\"trigger_price\":2.6}";

    private GatewayVenue venue = new GatewayVenue();
    private TestClient client = new TestClient(venue);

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
    void aStopWaitsIsTriggeredAndWorks() {
        JsonNode order = client.result("private/buy", STOP).get("order");
        String orderId = order.get("order_id").asString();
        assertThat(order.get("order_state").asString()).isEqualTo("untriggered");
        assertThat(order.get("order_type").asString()).isEqualTo("stop_limit");
        assertThat(order.get("trigger_price").decimalValue()).isEqualByComparingTo("2.6");
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(1);
        venue.makerOrder(Side.SELL, 260, 1);
        venue.makerOrder(Side.BUY, 260, 61);
        venue.awaitGateway();
        JsonNode triggered = client.result("private/get_order_state", "{\"order_id\":\"" + orderId + "\"}");
        assertThat(triggered.get("order_state").asString()).isEqualTo("open");
        assertThat(triggered.get("triggered").asBoolean()).isTrue();
    }

    /** The product protects 0.20 from the trigger. */
    @Test
    void aStopOfTheMarketIsChangedAndCancelledAsAnyOrder() {
        JsonNode order = client.result(
                        "private/sell",
                        "{\"instrument_name\":\"" + DEC
                                + "\",\"amount\":2,\"type\":\"stop_market\",\"trigger_price\":2.3,\"trigger\":\"last_price\"}")
                .get("order");
        String named = "{\"order_id\":\"" + order.get("order_id").asString() + "\"";
        assertThat(order.get("order_type").asString()).isEqualTo("stop_market");
        assertThat(order.get("price").decimalValue()).isEqualByComparingTo("2.1");
        JsonNode edited =
                client.result("private/edit", named + ",\"amount\":5}").get("order");
        assertThat(edited.get("order_state").asString()).isEqualTo("untriggered");
        assertThat(edited.get("amount").asInt()).isEqualTo(5);
        assertThat(client.result("private/cancel", named + "}")
                        .get("order_state")
                        .asString())
                .isEqualTo("cancelled");
    }

    @Test
    void cancellingATypeTellsStopsFromOthers() {
        client.result("private/buy", STOP);
        client.result("private/buy", "{\"instrument_name\":\"" + DEC + "\",\"amount\":1,\"price\":2.4}");
        assertThat(client.result("private/cancel_all", "{\"type\":\"limit\"}").asInt())
                .isEqualTo(1);
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(1);
        assertThat(client.result("private/cancel_all", "{\"type\":\"stop\"}").asInt())
                .isEqualTo(1);
        assertThat(client.result("private/get_open_orders", "{}")).isEmpty();
    }

    @Test
    void anEarlierVenueHasNone() {
        close();
        venue = new GatewayVenue(ProtocolVersion.POST_ONLY_AMENDMENTS_AND_LONG_LABELS, config -> config);
        client = new TestClient(venue);
        signIn();
        JsonNode error = client.error("private/buy", STOP);
        assertThat(error.get("data").get("param").asString()).isEqualTo("type");
    }
}
