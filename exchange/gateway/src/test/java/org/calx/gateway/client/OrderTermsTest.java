package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.model.MarketPhase;
import org.calx.model.ProtocolVersion;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What clients of Deribit rely on when they trade: where it is not so, they lose money. Bids end at 2.49, offers begin at 2.51. */
class OrderTermsTest {
    private GatewayVenue venue;
    private TestClient client;

    @BeforeEach
    void open() {
        venue = new GatewayVenue();
        client = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    }

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    private JsonNode buy(String terms) {
        return client.result("private/buy", "{\"instrument_name\":\"H100-31DEC26\"," + terms + "}");
    }

    private String restingOrder(String terms) {
        return buy("\"price\":2.40," + terms).get("order").get("order_id").asString();
    }

    @Test
    void contractsCountLotsLikeAmount() {
        assertThat(buy("\"contracts\":3,\"price\":2.4")
                        .get("order")
                        .get("amount")
                        .asInt())
                .isEqualTo(3);
        assertThat(buy("\"amount\":3.0,\"contracts\":3,\"price\":2.4")
                        .get("order")
                        .get("contracts")
                        .asInt())
                .isEqualTo(3);
    }

    @Test
    void aMarketOrderHasAPriceThatIsANumber() {
        JsonNode order = buy("\"amount\":1,\"type\":\"market\"").get("order");
        assertThat(order.get("order_state").asString()).isEqualTo("filled");
        assertThat(order.get("price").isNumber()).isTrue();
        assertThat(order.get("price").decimalValue())
                .isGreaterThanOrEqualTo(order.get("average_price").decimalValue());
    }

    @Test
    void anOrderWhoseMinimumCannotTradeAtOnceEnds() {
        assertThat(buy("\"price\":2.4,\"amount\":2,\"minimum_amount\":1")
                        .get("order")
                        .get("order_state")
                        .asString())
                .isEqualTo("cancelled");
        assertThat(buy("\"price\":2.6,\"amount\":1,\"minimum_amount\":1")
                        .get("order")
                        .get("order_state")
                        .asString())
                .isEqualTo("filled");
    }

    @Test
    void theBookShowsAPortionOfAnIcebergAndItsOwnerSeesAll() {
        JsonNode order = buy("\"price\":2.5,\"amount\":7,\"display_amount\":3").get("order");
        assertThat(order.get("amount").asInt()).isEqualTo(7);
        assertThat(order.get("display_amount").asInt()).isEqualTo(3);
        try (LateGateway late = venue.lateGateway();
                TestClient there = new TestClient(late.url()).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            for (TestClient reader : List.of(client, there)) {
                JsonNode book = reader.result("public/get_order_book", "{\"instrument_name\":\"H100-31DEC26\"}");
                assertThat(book.get("best_bid_amount").asInt()).isEqualTo(3);
            }
            venue.makerOrder(Side.SELL, 250, 4);
            venue.awaitGateway();
            JsonNode open = client.result("private/get_open_orders", "{}").get(0);
            assertThat(open.get("filled_amount").asInt()).isEqualTo(4);
            assertThat(open.get("display_amount").asInt()).isEqualTo(2);
            assertThat(open.get("refresh_amount").asInt()).isEqualTo(3);
        }
    }

    /** The maker offers 10 lots at 2.51, so that two of twelve rest there. */
    @Test
    void aMarketLimitOrderRestsAtTheBestPrice() {
        JsonNode order = buy("\"type\":\"market_limit\",\"amount\":12").get("order");
        assertThat(order.get("filled_amount").asInt()).isEqualTo(10);
        assertThat(order.get("order_state").asString()).isEqualTo("open");
        assertThat(order.get("order_type").asString()).isEqualTo("limit");
        assertThat(order.get("original_order_type").asString()).isEqualTo("market_limit");
        assertThat(order.get("price").decimalValue()).isEqualByComparingTo("2.51");
    }

    /** It waits until the market is called; then it stands in the auction, and not in the book, as it has no limit. */
    @Test
    void anOrderForTheCloseWaitsForItsCall() {
        JsonNode order =
                buy("\"type\":\"market\",\"amount\":3,\"auction\":\"closing\"").get("order");
        assertThat(order.get("order_state").asString()).isEqualTo("untriggered");
        assertThat(order.get("order_type").asString()).isEqualTo("market");
        assertThat(order.get("auction").asString()).isEqualTo("closing");
        venue.phase(MarketPhase.AUCTION);
        venue.awaitGateway();
        JsonNode open = client.result("private/get_open_orders", "{}").get(0);
        assertThat(open.get("order_state").asString()).isEqualTo("open");
        JsonNode ticker = client.result("public/ticker", "{\"instrument_name\":\"H100-31DEC26\"}");
        assertThat(ticker.get("indicative_price").decimalValue()).isEqualByComparingTo("2.51");
        assertThat(ticker.get("indicative_amount").asInt()).isEqualTo(3);
        assertThat(ticker.get("best_bid_price").decimalValue()).isEqualByComparingTo("2.49");
        JsonNode unknown = client.error(
                "private/buy",
                "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.4,\"amount\":1,\"auction\":\"noon\"}");
        assertThat(unknown.toString()).contains("auction");
    }

    @Test
    void aPostOnlyOrderSlidesIfItIsNotToBeRejected() {
        String terms = "\"price\":2.6,\"amount\":1,\"post_only\":true,\"reject_post_only\":";
        JsonNode order = buy(terms + false).get("order");
        assertThat(order.get("price").decimalValue()).isEqualByComparingTo("2.50");
        assertThat(order.get("reject_post_only").asBoolean()).isFalse();
        JsonNode rejected = client.error("private/buy", "{\"instrument_name\":\"H100-31DEC26\"," + terms + true + "}");
        assertThat(rejected.get("code").asInt()).isEqualTo(11_054);
    }

    /** Nothing has traded: the trailing stop begins at the mark. */
    @Test
    void triggersWatchWhatTheyAreToldTo() {
        JsonNode trailing = buy("\"type\":\"trailing_stop\",\"amount\":1,\"trigger_offset\":0.05")
                .get("order");
        assertThat(trailing.get("order_type").asString()).isEqualTo("trailing_stop");
        assertThat(trailing.get("trigger_offset").decimalValue()).isEqualByComparingTo("0.05");
        assertThat(trailing.get("trigger_price").decimalValue()).isEqualByComparingTo("2.55");
        JsonNode take =
                buy("\"type\":\"take_limit\",\"amount\":1,\"price\":2.4,\"trigger_price\":2.4,\"trigger\":\"mark_price\"")
                        .get("order");
        assertThat(take.get("order_type").asString()).isEqualTo("take_limit");
        assertThat(take.get("trigger").asString()).isEqualTo("mark_price");
        assertThat(take.get("order_state").asString()).isEqualTo("untriggered");
        assertThat(client.result("private/cancel_all", "{\"type\":\"take\"}").asInt())
                .isEqualTo(1);
    }

    @Test
    void aPositionIsLeftAtALimitOrAStop() {
        buy("\"price\":2.51,\"amount\":2");
        String sell = "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.6,\"amount\":2,\"reduce_only\":%s,"
                + "\"linked_order_type\":\"one_cancels_other\","
                + "\"otoco_config\":[{\"type\":\"stop_market\",\"trigger_price\":2.45}]}";
        JsonNode order = client.result("private/sell", sell.formatted(true)).get("order");
        assertThat(order.at("/otoco_config/0/trigger_price").decimalValue()).isEqualByComparingTo("2.45");
        assertThat(order.get("order_state").asString()).isEqualTo("open");
        JsonNode refused = client.error("private/sell", sell.formatted(false));
        assertThat(refused.at("/data/param").asString()).isEqualTo("reduce_only");
    }

    @Test
    void reduceOnlyClosesAPositionAndOpensNone() {
        JsonNode refused = client.error(
                "private/sell",
                "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.6,\"amount\":1,\"reduce_only\":true}");
        assertThat(refused.get("data").get("reason").asString()).isEqualTo("NOTHING_TO_REDUCE");
        buy("\"price\":2.51,\"amount\":2");
        JsonNode sold = client.result(
                "private/sell",
                "{\"instrument_name\":\"H100-31DEC26\",\"type\":\"market\",\"amount\":9,\"reduce_only\":true}");
        assertThat(sold.at("/order/filled_amount").asInt()).isEqualTo(2);
        assertThat(sold.at("/order/order_state").asString()).isEqualTo("filled");
        assertThat(sold.at("/order/reduce_only").asBoolean()).isTrue();
        assertThat(client.result("private/get_positions", "{\"currency\":\"USD\"}"))
                .isEmpty();
    }

    /** Trades before and after the lots that an order loses against its own account's are in its answer. */
    @Test
    void ownOrdersAreKeptApartAsTheyAskFor() {
        venue.makerOrder(Side.SELL, 250, 1);
        client.result("private/sell", "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.5,\"amount\":2}");
        JsonNode bought = buy("\"price\":2.52,\"amount\":14,\"self_match\":\"decrement\"");
        assertThat(bought.at("/order/amount").asInt()).isEqualTo(12);
        assertThat(bought.at("/order/filled_amount").asInt()).isEqualTo(12);
        assertThat(bought.get("trades")).hasSize(3);
        assertThat(client.error(
                                "private/buy",
                                "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.4,\"amount\":1,\"self_match\":\"no\"}")
                        .get("data")
                        .get("param")
                        .asString())
                .isEqualTo("self_match");
    }

    @Test
    void anOrderIsGoodTilAVenueTime() {
        long tilMs = 4_000_000_000_000L;
        JsonNode order = buy("\"price\":2.4,\"amount\":1,\"good_til\":" + tilMs).get("order");
        assertThat(order.get("good_til").asLong()).isEqualTo(tilMs);
        JsonNode late = client.error(
                "private/buy", "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.4,\"amount\":1,\"good_til\":1}");
        assertThat(late.get("data").get("reason").asString()).isEqualTo("DATE_PASSED");
    }

    @Test
    void cancellingATypeLeavesTheOthers() {
        restingOrder("\"amount\":1");
        for (String type : new String[] {"trigger_all", "stop", "take", "trailing_stop"}) {
            String named = "{\"instrument_name\":\"H100-31DEC26\",\"currency\":\"USD\",\"type\":\"" + type + "\"}";
            assertThat(client.result("private/cancel_all_by_instrument", named).asInt())
                    .isZero();
            assertThat(client.result("private/cancel_all_by_currency", named).asInt())
                    .isZero();
        }
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(1);
        String limits = "{\"currency\":\"USD\",\"type\":\"limit\"}";
        assertThat(client.result("private/cancel_all_by_currency", limits).asInt())
                .isEqualTo(1);
        String odd = "{\"currency\":\"USD\",\"type\":\"odd\"}";
        assertThat(client.error("private/cancel_all_by_currency", odd)
                        .get("data")
                        .get("param")
                        .asString())
                .isEqualTo("type");
    }

    @Test
    void anEditWithPostOnlyNeverTakes() {
        String orderId = restingOrder("\"amount\":2");
        String edit = "{\"order_id\":\"" + orderId + "\",\"amount\":2,\"price\":%s,\"post_only\":true}";
        JsonNode error = client.error("private/edit", edit.formatted("2.51"));
        assertThat(error.get("code").asInt()).isEqualTo(11_054);
        JsonNode order = client.result("private/get_order_state", "{\"order_id\":\"" + orderId + "\"}");
        assertThat(order.get("price").decimalValue()).isEqualByComparingTo("2.40");
        JsonNode edited = client.result("private/edit", edit.formatted("2.50"));
        assertThat(edited.get("order").get("price").decimalValue()).isEqualByComparingTo("2.50");
        assertThat(edited.get("trades")).isEmpty();
        JsonNode taken = client.result(
                "private/edit", edit.replace(",\"post_only\":true", "").formatted("2.51"));
        assertThat(taken.get("trades")).hasSize(1);
    }

    @Test
    void aVenueThatCannotDoSoYetRefuses() {
        try (GatewayVenue earlier = new GatewayVenue(ProtocolVersion.RETAINED_EVENTS, config -> config);
                TestClient there = new TestClient(earlier).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            String buy = "{\"instrument_name\":\"H100-31DEC26\",\"price\":2.4,\"amount\":1,%s}";
            JsonNode label = there.error("private/buy", buy.formatted("\"label\":\"more than sixteen characters\""));
            assertThat(label.get("data").get("param").asString()).isEqualTo("label");
            assertThat(label.get("data").get("text").asString()).contains("at most 16 characters");
            for (boolean postOnly : new boolean[] {false, true}) {
                String id = there.result("private/buy", buy.formatted("\"label\":\"short\",\"post_only\":" + postOnly))
                        .get("order")
                        .get("order_id")
                        .asString();
                JsonNode edit = there.error(
                        "private/edit", "{\"order_id\":\"" + id + "\",\"amount\":1,\"price\":2.51,\"post_only\":true}");
                assertThat(edit.get("code").asInt()).isEqualTo(postOnly ? 11_054 : 20_070);
            }
            assertThat(there.result("private/get_open_orders", "{}")).hasSize(2);
        }
    }

    @Test
    void anEditKeepsWhatItLeavesOut() {
        String orderId = restingOrder("\"amount\":2");
        JsonNode edited = client.result("private/edit", "{\"order_id\":\"" + orderId + "\",\"price\":2.41}");
        assertThat(edited.get("order").get("amount").asInt()).isEqualTo(2);
        assertThat(edited.get("order").get("price").decimalValue()).isEqualByComparingTo("2.41");
    }

    @Test
    void tradesFromATimeOnComeEarliestFirst() {
        for (int lots = 1; lots <= 3; lots++) {
            buy("\"price\":2.51,\"amount\":" + lots);
        }
        String[] histories = {
            "private/get_user_trades_by_instrument_and_time", "private/get_user_trades_by_currency_and_time",
            "private/get_user_trades_by_instrument", "private/get_user_trades_by_currency",
            "public/get_last_trades_by_instrument_and_time", "public/get_last_trades_by_currency_and_time",
            "public/get_last_trades_by_instrument", "public/get_last_trades_by_currency"
        };
        String named = "{\"instrument_name\":\"H100-31DEC26\",\"currency\":\"USD\",\"count\":2%s}";
        for (String history : histories) {
            assertThat(lots(history, named.formatted(",\"start_timestamp\":0")))
                    .as(history)
                    .isEqualTo("1 2");
            assertThat(lots(history, named.formatted(""))).as(history).isEqualTo("3 2");
            assertThat(lots(history, named.formatted(",\"start_timestamp\":0,\"sorting\":\"desc\"")))
                    .as(history)
                    .isEqualTo("3 2");
            assertThat(lots(history, named.formatted(",\"start_seq\":2")))
                    .as(history)
                    .isEqualTo("2 3");
            assertThat(lots(history, named.formatted(",\"end_seq\":2")))
                    .as(history)
                    .isEqualTo("2 1");
        }
    }

    private String lots(String history, String params) {
        StringBuilder lots = new StringBuilder();
        client.result(history, params).get("trades").forEach(trade -> lots.append(' ')
                .append(trade.get("amount").asInt()));
        return lots.substring(1);
    }

    @Test
    void ordersAreCancelledByTheirWholeLabel() {
        String label = "strategy-7/leg-2/2026-12-18T06:08:40.123456Z/0123456789abcdefghi";
        assertThat(label).hasSize(64);
        restingOrder("\"amount\":1,\"label\":\"" + label + "\"");
        restingOrder("\"amount\":2,\"label\":\"" + label.substring(0, 63) + "\"");
        restingOrder("\"amount\":3,\"label\":\"" + label.substring(0, 16) + "\"");
        JsonNode first = client.result("private/get_open_orders", "{}").get(0);
        assertThat(first.get("label").asString()).isEqualTo(label);
        try (LateGateway late = venue.lateGateway();
                TestClient there = new TestClient(late.url()).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            assertThat(there.result("private/get_open_orders", "{}")
                            .get(0)
                            .get("label")
                            .asString())
                    .isEqualTo(label);
            String cancel = "{\"label\":\"" + label + "\"%s}";
            assertThat(there.result("private/cancel_by_label", cancel.formatted(",\"currency\":\"BTC\""))
                            .asInt())
                    .isZero();
            assertThat(there.result("private/cancel_by_label", cancel.formatted(""))
                            .asInt())
                    .isEqualTo(1);
        }
    }

    @Test
    void anOrderOnItsWayIsCancelledByItsLabelToo() {
        client.send("{\"id\":901,\"method\":\"private/buy\",\"params\":{\"instrument_name\":\"H100-31DEC26\","
                + "\"amount\":1,\"price\":2.4,\"label\":\"mine\"}}");
        assertThat(client.result("private/cancel_by_label", "{\"label\":\"mine\"}")
                        .asInt())
                .isEqualTo(1);
        assertThat(client.error("private/cancel_by_label", "{\"label\":\"\"}")
                        .get("data")
                        .get("param")
                        .asString())
                .isEqualTo("label");
    }
}
