package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.gateway.json.Json;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Two connections of one key, of which one counts GPU-hours. A lot has 730. */
class UnitAmountsTest {
    private static final String DECEMBER = "'instrument_name':'H100-31DEC26'";

    private final GatewayVenue venue = new GatewayVenue();
    private final TestClient lots = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    private final TestClient units = new TestClient(venue).signIn(GatewayVenue.KEY + "+units", GatewayVenue.SECRET);

    @AfterEach
    void close() {
        lots.close();
        units.close();
        venue.close();
    }

    private static String json(String fields) {
        return "{" + fields.replace('\'', '"') + "}";
    }

    private static String pick(JsonNode node, String... pointers) {
        return Stream.of(pointers).map(pointer -> Json.write(node.at(pointer))).collect(Collectors.joining(" "));
    }

    @Test
    void ordersTradesAndPositionsAreInUnitsAndContractsStayLots() {
        JsonNode bought = units.result("private/buy", json(DECEMBER + ",'amount':2190,'contracts':3,'type':'market'"));
        assertThat(pick(bought, "/order/filled_amount", "/order/contracts", "/trades/0/amount"))
                .isEqualTo("2190 3 2190");
        assertThat(pick(units.result("private/get_position", json(DECEMBER)), "/size"))
                .isEqualTo("2190");
        assertThat(pick(lots.result("private/get_position", json(DECEMBER)), "/size"))
                .isEqualTo("3");

        String id =
                pick(units.result("private/buy", json(DECEMBER + ",'amount':'730','price':2.4")), "/order/order_id");
        units.result("private/edit", json("'order_id':" + id + ",'amount':1460,'price':2.4"));
        assertThat(pick(lots.result("private/get_open_orders", "{}"), "/0/amount"))
                .isEqualTo("2");
        assertThat(units.result("private/calx.what_if", json("'simulated_positions':{'H100-31DEC26':7300}"))
                        .get("currencies"))
                .isEqualTo(lots.result("private/calx.what_if", json("'simulated_positions':{'H100-31DEC26':10}"))
                        .get("currencies"));
    }

    @Test
    void aPartOfALotIsRejected() {
        for (String amount : new String[] {"1", "731", "730.5", "'many'", "1e40"}) {
            JsonNode error = units.error("private/buy", json(DECEMBER + ",'price':2.4,'amount':" + amount));
            assertThat(error.at("/data/reason").asString()).isEqualTo("must be a multiple of the contract size 730");
        }
        assertThat(lots.result("private/get_open_orders", "{}")).isEmpty();
    }

    @Test
    void eachConnectionGetsMarketDataInItsOwnUnit() {
        String book = "book.H100-31DEC26.raw";
        String byOrder = "calx.orders.H100-31DEC26";
        String channels = json("'channels':['%s','%s','quote.H100-31DEC26']".formatted(book, byOrder));
        lots.result("public/subscribe", channels);
        units.result("public/subscribe", channels);
        assertThat(pick(lots.next(book), "/bids/0")).isEqualTo("[\"new\",2.49,10]");
        assertThat(pick(units.next(book), "/bids/0")).isEqualTo("[\"new\",2.49,7300]");
        assertThat(pick(units.next("quote.H100-31DEC26"), "/best_bid_amount")).isEqualTo("7300");
        assertThat(units.next(byOrder)).isEqualTo(lots.next(byOrder));
        assertThat(pick(units.result("public/get_order_book", json(DECEMBER)), "/asks/0"))
                .isEqualTo("[2.51,7300]");
        assertThat(pick(units.result("public/get_instrument", json(DECEMBER)), "/min_trade_amount", "/contract_size"))
                .isEqualTo("730 730");
    }

    @Test
    void aPositionsMarginIsItsWorstScenarioWithoutTheOrders() {
        lots.result("private/buy", json(DECEMBER + ",'amount':3,'type':'market'"));
        lots.result("private/buy", json(DECEMBER + ",'amount':5,'price':2.4"));
        JsonNode position = lots.result("private/get_position", json(DECEMBER));
        BigDecimal worstLoss = new BigDecimal("0.30").multiply(BigDecimal.valueOf(3 * 730));
        assertThat(position.get("initial_margin").decimalValue()).isEqualByComparingTo(worstLoss);
        assertThat(position.get("maintenance_margin").decimalValue()).isEqualByComparingTo(worstLoss);
    }
}
