package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.calx.api.client.OrderRequest;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** 3 lots of December are bought at 2.50, where 5 of the same account are offered, in the book or through a spread. */
class OwnOrdersTest {
    private static final String DEC = "H100-31DEC26";
    private static final String JAN = "H100-29JAN27";
    private static final String SPREAD = "H100-31DEC26_29JAN27";
    private static final int JAN_ID = 2;
    private static final int SPREAD_ID = 5;

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue);

    /** The table of {@code docs/rulebook/orders.md}: the states of both orders, and the lots of the resting one that still work. */
    private enum Choice {
        TRADE("filled", "open", 2),
        CANCEL_RESTING("open", "cancelled", 0),
        CANCEL_INCOMING("cancelled", "open", 5),
        CANCEL_BOTH("cancelled", "cancelled", 0),
        DECREMENT("cancelled", "open", 2);

        final String incoming;
        final String resting;
        final int restingLots;

        Choice(String incoming, String resting, int restingLots) {
            this.incoming = incoming;
            this.resting = resting;
            this.restingLots = restingLots;
        }
    }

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

    @ParameterizedTest
    @EnumSource
    void theChoiceHoldsInTheBookAndForEitherOrderThatImplies(Choice choice) {
        meet(choice, offer(DEC, "2.50"));

        long other = offerOfTheMaker(JAN_ID, 256);
        meet(choice, offer(SPREAD, "-0.06"));
        assertThat(offeredLots(JAN)).isEqualTo(choice == Choice.TRADE ? 2 : 5);
        venue.cancel(other);

        offerOfTheMaker(SPREAD_ID, -6);
        meet(choice, offer(JAN, "2.56"));
        assertThat(offeredLots(SPREAD)).isEqualTo(choice == Choice.TRADE ? 2 : 5);
    }

    private void meet(Choice choice, String restingId) {
        JsonNode bought = client.result(
                "private/buy",
                "{\"instrument_name\":\"%s\",\"amount\":3,\"price\":2.50,\"self_match\":\"%s\"}"
                        .formatted(DEC, choice.name().toLowerCase(Locale.ROOT)));
        JsonNode resting = client.result("private/get_order_state", "{\"order_id\":\"" + restingId + "\"}");

        assertThat(bought.get("trades").isEmpty()).isEqualTo(choice != Choice.TRADE);
        assertThat(bought.at("/order/order_state").asString()).isEqualTo(choice.incoming);
        assertThat(resting.get("order_state").asString()).isEqualTo(choice.resting);
        assertThat(shownLots(resting)).isEqualTo(choice.restingLots);
        client.result("private/cancel_all", "{}");
    }

    private String offer(String instrument, String price) {
        return client.result(
                        "private/sell",
                        "{\"instrument_name\":\"%s\",\"amount\":5,\"price\":%s}".formatted(instrument, price))
                .at("/order/order_id")
                .asString();
    }

    private long offerOfTheMaker(int instrumentId, long ticks) {
        OrderRequest order = OrderRequest.limit(GatewayVenue.MAKER_ACCOUNT, instrumentId, Side.SELL, ticks, 5);
        return venue.done(venue.operator.submitOrder(order)).reference();
    }

    private int offeredLots(String instrument) {
        return client.result("public/ticker", "{\"instrument_name\":\"" + instrument + "\"}")
                .get("best_ask_amount")
                .asInt();
    }

    private int shownLots(JsonNode order) {
        return client.result("public/calx.get_orders", "{\"instrument_name\":" + order.get("instrument_name") + "}")
                .get("asks")
                .valueStream()
                .filter(shown -> shown.get("order_id").equals(order.get("order_id")))
                .mapToInt(shown -> shown.get("amount").asInt())
                .sum();
    }
}
