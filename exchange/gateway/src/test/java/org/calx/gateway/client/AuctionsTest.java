package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.MarketPhase;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Auctions as users of the API see them. The maker's best offer is below 2.55. */
class AuctionsTest {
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

    @Test
    void theIndicativePriceIsThatOfTheAuction() {
        JsonNode before = ticker();
        assertThat(before.get("indicative_price").isNull()).isTrue();
        venue.phase(MarketPhase.AUCTION);
        assertThat(client.result("public/calx.get_venue", "{}")
                        .at("/phases/COMPUTE")
                        .asString())
                .isEqualTo("auction");
        JsonNode order = client.result("private/buy", DEC + ",\"amount\":3,\"price\":2.55}");
        assertThat(order.get("trades")).isEmpty();
        assertThat(order.at("/order/order_state").asString()).isEqualTo("open");

        JsonNode call = ticker();
        assertThat(call.get("indicative_amount").asInt()).isEqualTo(3);
        assertThat(call.get("best_bid_price").decimalValue())
                .isGreaterThan(call.get("best_ask_price").decimalValue());
        venue.phase(MarketPhase.OPEN);

        String id = "{\"order_id\":\"" + order.at("/order/order_id").asString() + "\"}";
        JsonNode filled = client.result("private/get_order_state", id);
        assertThat(filled.get("order_state").asString()).isEqualTo("filled");
        assertThat(filled.get("average_price").decimalValue())
                .isEqualByComparingTo(call.get("indicative_price").decimalValue());
        assertThat(ticker().get("indicative_price").isNull()).isTrue();
    }
}
