package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The maker has sold 10 lots, and cannot hold them any more when a lot may lose 900,000 dollars. */
class PortfolioAuctionMethodsTest {
    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final long DOLLAR = Currency.MICROS;

    @Test
    void theInvitedSeeThePositionsAndBid() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            client.result(
                    "private/buy",
                    "{\"instrument_name\":\"" + GatewayVenue.SYMBOL + "\",\"amount\":10,\"type\":\"market\"}");
            venue.done(venue.operator.setRiskArray(1, 2, ScenarioArray.ofFuture(900_000 * DOLLAR)));
            venue.done(venue.operator.beginPortfolioAuction(
                    GatewayVenue.MAKER_ACCOUNT, Currency.USD, -5_000 * DOLLAR, HOUR_NS, false));
            venue.awaitGateway();
            assertThat(client.result("private/calx.get_portfolio_auctions", "{}")
                            .size())
                    .isZero();
            assertThat(client.error("private/calx.bid_for_portfolio", "{\"auction_id\":1,\"amount\":-100}")
                            .get("message")
                            .asString())
                    .isEqualTo("not_invited");

            venue.done(venue.operator.cancelPortfolioAuction(GatewayVenue.MAKER_ACCOUNT));
            venue.done(venue.operator.beginPortfolioAuction(
                    GatewayVenue.MAKER_ACCOUNT, Currency.USD, -5_000 * DOLLAR, HOUR_NS, true));
            venue.awaitGateway();
            JsonNode auction =
                    client.result("private/calx.get_portfolio_auctions", "{}").get(0);
            assertThat(auction.get("state").asString()).isEqualTo("running");
            assertThat(auction.get("positions").get(0).get("size").asLong()).isEqualTo(-10);
            JsonNode bid = client.result("private/calx.bid_for_portfolio", "{\"auction_id\":2,\"amount\":-1500.25}");
            assertThat(bid.get("amount").decimalValue()).isEqualByComparingTo("-1500.25");
        }
    }
}
