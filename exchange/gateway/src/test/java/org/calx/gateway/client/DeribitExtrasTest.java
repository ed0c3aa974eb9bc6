package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.calx.model.MarketPhase;
import org.calx.model.Segregation;
import org.calx.model.Side;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Labels, closing, quotes, transfers and the state channels, as Deribit clients use them. */
class DeribitExtrasTest {
    private static final String DEC = "'instrument_name':'H100-31DEC26'";
    private static final String JAN = "'instrument_name':'H100-29JAN27'";

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient client = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    private final ExampleCalls api = new ExampleCalls(venue, client);

    @AfterEach
    void close() {
        client.close();
        venue.close();
    }

    private JsonNode error(String method, String fields) {
        return client.error(method, "{" + fields.replace('\'', '"') + "}");
    }

    private void subscribe(String channel) {
        api.call("private/subscribe", "'channels':['%s']", channel);
        // A round trip through the loop, after which the subscription has begun.
        api.each("public/calx.get_venue");
    }

    @Test
    void aLabelIsEditedOnlyIfItNamesOneOrder() {
        api.call("private/buy", DEC + ",'amount':1,'price':2.40,'label':'a'");
        api.call("private/buy", JAN + ",'amount':1,'price':2.40,'label':'a'");
        api.call("private/buy", DEC + ",'amount':1,'price':2.41,'label':'b'");

        api.call("private/edit_by_label", DEC + ",'label':'a','amount':7");

        assertThat(api.call("private/get_open_orders_by_label", "'label':'a'").findValuesAsString("amount"))
                .containsExactly("7", "1");
        assertThat(error("private/edit_by_label", JAN + ",'label':'b','amount':2")
                        .get("message")
                        .asString())
                .isEqualTo("order_not_found");
        api.call("private/buy", DEC + ",'amount':1,'price':2.42,'label':'b'");
        assertThat(error("private/edit_by_label", DEC + ",'label':'b','amount':2")
                        .toString())
                .contains("but 2 do");
        api.call("private/cancel_by_label", "'label':'b'");
        assertThat(api.call("private/get_order_state_by_label", "'label':'b'").findValuesAsString("order_state"))
                .containsExactly("cancelled", "cancelled");
    }

    @Test
    void aShortPositionIsClosedOnce() {
        api.call("private/sell", DEC + ",'amount':4,'type':'market','time_in_force':'good_til_cancelled'");

        JsonNode order =
                api.call("private/close_position", DEC + ",'type':'market'").get("order");

        assertThat(order.get("direction").asString()).isEqualTo("buy");
        assertThat(order.get("filled_amount").asInt()).isEqualTo(4);
        assertThat(api.call("private/get_positions", "")).isEmpty();
        assertThat(error("private/close_position", DEC + ",'type':'market'")
                        .get("message")
                        .asString())
                .isEqualTo("nothing_to_reduce");
    }

    @Test
    void aPriceBandRejectionGivesAPriceThatIsAccepted() {
        JsonNode band = error("private/buy", DEC + ",'amount':1,'price':9").get("data");
        assertThat(band.get("reason").asString()).isEqualTo("PRICE_OUT_OF_BAND");
        assertThat(api.call("private/buy", DEC + ",'amount':1,'price':%s", band.get("max_price"))
                        .get("trades"))
                .hasSize(1);
    }

    @Test
    void cancellingQuotesLeavesOrdinaryOrdersAndAFreezeIsAnnounced() {
        subscribe("user.mmp_trigger.H100");
        api.call("private/set_mmp_config", "'mmp_group':'g','interval':60,'frozen_time':0,'quantity_limit':1");
        api.call("private/buy", JAN + ",'amount':1,'price':2.40,'label':'plain'");
        String bid = ",'bid':{'price':2.50,'amount':1}}";
        api.call("private/mass_quote", "'mmp_group':'g','quotes':[{" + DEC + bid + ",{" + JAN + bid + "]");

        assertThat(api.call("private/cancel_quotes", "'cancel_type':'instrument'," + JAN)
                        .asInt())
                .isEqualTo(1);
        assertThat(api.call("private/get_open_orders", "").findValuesAsString("label"))
                .containsExactly("plain", "");

        venue.makerOrder(Side.SELL, 250, 1);
        assertThat(client.next("user.mmp_trigger.H100"))
                .hasToString("{\"index_name\":\"all\",\"mmp_group\":\"g\",\"frozen_until\":0}");
    }

    @Test
    void transfersNameTheOtherSide() {
        venue.done(venue.operator.assignAccount(
                GatewayVenue.MAKER_ACCOUNT, GatewayVenue.TRADER_ACCOUNT, Segregation.INDIVIDUAL, 0));
        String transfer = "'currency':'USD','purpose':'margin','amount':%d,'source':%d,'destination':%d";
        api.call("private/submit_transfer_between_subaccounts", transfer, 50, 12, 11);
        api.call("private/submit_transfer_between_subaccounts", transfer, 20, 11, 12);

        JsonNode rows = api.call("private/get_transfers", "'currency':'USD'").get("data");

        assertThat(rows.findValuesAsString("direction")).containsExactly("income", "payment");
        assertThat(rows.findValuesAsString("amount")).containsExactly("20", "50");
        assertThat(rows.findValuesAsString("other_side")).containsExactly("11", "11");
    }

    @Test
    void expirationsAreListedOnceAndInOrder() {
        venue.listOptions();
        new ListedPerpetual(venue);
        assertThat(api.call("public/get_expirations", "'currency':'H100'"))
                .hasToString(
                        "{\"h100\":{\"future\":[\"31DEC26\",\"29JAN27\",\"PERPETUAL\"],\"option\":[\"31DEC26\"]}}");
    }

    @Test
    void aListingAndAHaltAreAnnounced() {
        subscribe("instrument.state.future_combo.any");
        subscribe("platform_state");
        venue.listSpread();
        venue.phase(MarketPhase.HALTED);
        venue.phase(MarketPhase.OPEN);

        assertThat(next("instrument.state.future_combo.any", "state", 4))
                .containsExactly("created", "started", "closed", "started");
        assertThat(next("platform_state", "locked", 3)).containsExactly("false", "true", "false");
    }

    private List<String> next(String channel, String field, int count) {
        List<String> values = new ArrayList<>();
        while (values.size() < count) {
            values.add(client.next(channel).get(field).asString());
        }
        return values;
    }

    @Test
    void theIncrementalTickerAddsUpToTheTicker() {
        String channel = "incremental_ticker.H100-31DEC26";
        subscribe(channel);
        ObjectNode ticker = (ObjectNode) client.next(channel);
        api.call("private/buy", DEC + ",'amount':3,'type':'market'");

        ObjectNode change = (ObjectNode) client.next(channel);

        assertThat(change.has("best_bid_price")).isFalse();
        List<String> framing = List.of("type", "timestamp");
        assertThat(ticker.setAll(change).remove(framing))
                .isEqualTo(((ObjectNode) api.call("public/ticker", DEC)).remove(framing));
    }

    @Test
    void optionMarksComeInFullAndThenAsTheyChange() {
        venue.listOptions();
        subscribe("markprice.options.H100");
        assertThat(client.next("markprice.options.H100")).hasSize(2);
        venue.mark(3, 210_000);
        assertThat(client.next("markprice.options.H100").findValuesAsString("mark_price"))
                .containsExactly("0.21");
    }
}
