package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.calx.gateway.apidoc.ApiDocument;
import org.calx.gateway.forward.ServiceEndpoint;
import org.calx.model.AccountStatus;
import org.calx.model.ApiKey;
import org.calx.service.method.Access;
import org.calx.service.method.ApiError;
import org.calx.service.method.ApiServer;
import org.calx.service.method.Channel;
import org.calx.service.method.ChannelSpec;
import org.calx.service.method.Field;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.service.method.Wire;
import org.calx.testkit.client.Api;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A real gateway in front of two instances of a service, of which at most one is active. */
class ServiceForwardingTest {
    private static final String TOKEN = "0123456789abcdef";
    private static final int NONE = -1;
    private static final ApiError TOO_HIGH = new ApiError(30_001, "bid_too_high", "The bid is above 10.");
    private static final String BID = "private/grid.bid";

    record Bid(@Field(value = "Price.", min = 0) BigDecimal price) {}

    record Receipt(
            @Field("Bidder.") int accountId,
            @Field("Price.") BigDecimal price,
            @Field("Which instance answered.") int instance) {}

    private final AtomicInteger active = new AtomicInteger(NONE);
    private final AtomicInteger bids = new AtomicInteger();
    private final CompletableFuture<String> slowAnswer = new CompletableFuture<>();
    private final List<ApiServer> servers = List.of(instance(0), instance(1));
    private final GatewayVenue venue = new GatewayVenue(config -> config.withServices(List.of(endpoint())));
    private final TestClient client = new TestClient(venue);

    ServiceForwardingTest() throws IOException {}

    private ApiServer instance(int number) throws IOException {
        ServiceApi api = new ServiceApi("grid");
        Channel<Receipt> own = api.channel(new ChannelSpec<>("user.grid.bids", "The account's bids.", Receipt.class));
        Channel<BigDecimal> prices = api.channel(new ChannelSpec<>("grid.prices.{model}", "Prices.", BigDecimal.class));
        MethodSpec<Bid, Receipt> bid = MethodSpec.command(BID, Access.TRADE, "Bids <b>once.")
                .params(Bid.class)
                .returns(Receipt.class)
                .errors(TOO_HIGH)
                .example(new Bid(BigDecimal.ONE), new Receipt(7, BigDecimal.ONE, 0));
        api.method(bid, (caller, params) -> {
            bids.incrementAndGet();
            if (params.price().compareTo(BigDecimal.TEN) > 0) {
                throw TOO_HIGH.because(params.price() + " is above 10");
            }
            Receipt receipt = new Receipt(caller.accountId(), params.price(), number);
            own.publishTo(caller.accountId(), receipt);
            prices.publish(params.price(), "H100.EU");
            return receipt;
        });
        api.method(
                MethodSpec.query("public/grid.wait", Access.PUBLIC, "Waits.").example(new NoParams(), "done"),
                (caller, params) -> slowAnswer.join());
        api.method(
                MethodSpec.query("private/grid.audit", Access.OPERATOR, "Audits.")
                        .example(new NoParams(), "clean"),
                (caller, params) -> "clean");
        return ApiServer.start(
                api, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), TOKEN, () -> active.get() == number);
    }

    private ServiceEndpoint endpoint() {
        return new ServiceEndpoint(
                "grid",
                servers.stream()
                        .map(server -> URI.create("http://127.0.0.1:" + server.port()))
                        .toList(),
                TOKEN);
    }

    private void activate(int instance) {
        client.result("public/subscribe", "{\"channels\":[\"calx.services\"]}");
        active.set(instance);
        while (client.next("calx.services").at("/0/available").asBoolean() != (instance != NONE)) {
            // Earlier states are skipped.
        }
    }

    private String error(String method, String params) {
        return client.error(method, params).get("message").asString();
    }

    @AfterEach
    void close() {
        slowAnswer.complete("done");
        client.close();
        venue.close();
        servers.forEach(ApiServer::close);
    }

    @Test
    void theServiceGetsTheCallersAccountAndExactDecimals() {
        activate(0);
        JsonNode receipt =
                client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET).result(BID, "{\"price\":2.000000000000000000001}");
        assertThat(receipt.get("account_id").asInt()).isEqualTo(GatewayVenue.TRADER_ACCOUNT);
        assertThat(receipt.get("price").decimalValue()).isEqualByComparingTo("2.000000000000000000001");
        assertThat(client.error(BID, "{\"price\":11}"))
                .hasToString("{\"code\":30001,\"message\":\"bid_too_high\",\"data\":{\"reason\":\"11 is above 10\"}}");
        try (Api http = new Api(venue.url(), "trader " + GatewayVenue.KEY + " " + GatewayVenue.SECRET)) {
            assertThat(http.result(BID + "?price=3").get("price").asInt()).isEqualTo(3);
        }
    }

    @Test
    void whatTheGatewayRejectsNeverReachesTheService() {
        activate(0);
        assertThat(error(BID, "{\"price\":1}")).isEqualTo("authorization_required");
        client.signIn(GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET);
        assertThat(error(BID, "{\"price\":1}")).isEqualTo("forbidden");
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        assertThat(error(BID, "{\"price\":-1}")).isEqualTo("invalid_params");
        assertThat(error(BID, "{\"price\":1,\"account_id\":11}")).isEqualTo("invalid_params");
        assertThat(error("private/grid.audit", "{}")).isEqualTo("authorization_required");
        assertThat(error("private/grid.other", "{}")).isEqualTo("method_not_found");
        assertThat(error("private/loans.borrow", "{}")).isEqualTo("method_not_found");
        assertThat(bids).hasValue(0);
    }

    /** This service has no view of accounts, and checks nothing itself. */
    @Test
    void aFrozenAccountsCommandNeverReachesTheService() {
        activate(0);
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        venue.done(venue.operator.setAccountStatus(GatewayVenue.TRADER_ACCOUNT, AccountStatus.FROZEN));
        venue.awaitGateway();
        assertThat(error(BID, "{\"price\":1}")).isEqualTo("account_restricted");
        assertThat(bids).hasValue(0);

        venue.done(venue.operator.setAccountStatus(GatewayVenue.TRADER_ACCOUNT, AccountStatus.ACTIVE));
        venue.awaitGateway();
        client.result(BID, "{\"price\":1}");
        assertThat(bids).hasValue(1);
    }

    @Test
    void aPrivateChannelReachesItsAccountOnly() {
        activate(0);
        venue.done(venue.operator.registerApiKey(new ApiKey("maker", GatewayVenue.MAKER_ACCOUNT, ApiKey.READ)));
        venue.keys.put("maker", "secret");
        venue.awaitGateway();
        String channels = "{\"channels\":[\"user.grid.bids\",\"grid.prices.H100.EU\"]}";
        assertThat(error("public/subscribe", channels)).isEqualTo("authorization_required");
        try (TestClient other = new TestClient(venue)) {
            other.signIn("maker", "secret").result("private/subscribe", channels);
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET).result("private/subscribe", channels);

            client.result(BID, "{\"price\":4}");

            assertThat(client.next("user.grid.bids").get("price").asInt()).isEqualTo(4);
            // The public message was published second, so the private one would have come by now.
            assertThat(other.next("grid.prices.H100.EU").asInt()).isEqualTo(4);
            assertThat(other.hasUnread("user.grid.bids")).isFalse();
        }
    }

    @Test
    void anAbsentServiceIsReportedAndItsStandbyTakesOver() {
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        assertThat(error(BID, "{\"price\":1}")).isEqualTo("service_unavailable");
        assertThat(client.result("public/calx.get_services", "{}"))
                .hasToString("[{\"name\":\"grid\",\"available\":false}]");
        activate(0);
        client.result("private/subscribe", "{\"channels\":[\"user.grid.bids\"]}");

        servers.getFirst().close();
        activate(NONE);
        assertThat(error(BID, "{\"price\":1}")).isEqualTo("service_unavailable");
        activate(1);

        client.result(BID, "{\"price\":1}");
        assertThat(client.next("user.grid.bids").get("instance").asInt()).isEqualTo(1);
    }

    @Test
    void aServiceThatHangsTimesOutWhileTheConnectionTrades() {
        activate(0);
        client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        client.send("{\"id\":\"slow\",\"method\":\"public/grid.wait\"}");

        JsonNode order = client.result(
                "private/buy",
                "{\"instrument_name\":\"" + GatewayVenue.SYMBOL + "\",\"amount\":1,\"type\":\"market\"}");

        assertThat(order.at("/order/order_state").asString()).isEqualTo("filled");
        JsonNode error = client.await(
                        message -> "slow".equals(message.path("id").asString("")))
                .get("error");
        assertThat(error.get("message").asString()).isEqualTo("timed_out");
        assertThat(error.at("/data/reason").asString()).contains("grid service", "may have taken effect");
    }

    @Test
    void theContractListsAServiceOnceItHasConnected() throws IOException {
        assertThat(page(ApiDocument.OPENAPI)).contains("private/buy").doesNotContain("grid.", "set_demo_clock");
        activate(0);
        for (ApiDocument document : ApiDocument.values()) {
            assertThat(page(document)).contains(document == ApiDocument.ASYNCAPI ? "grid.prices.{model}" : BID);
        }
        assertThat(page(ApiDocument.HTML)).contains("Bids &lt;b&gt;once.", "The bid is above 10.");
    }

    private String page(ApiDocument document) throws IOException {
        try (InputStream in = URI.create(venue.url() + document.path()).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void theServiceAnswersNobodyWithoutTheToken() throws IOException {
        active.set(0);
        for (String path : List.of(Wire.CALL_PATH, Wire.STREAM_PATH)) {
            HttpURLConnection http = (HttpURLConnection)
                    endpoint().urls().getFirst().resolve(path).toURL().openConnection();
            http.setRequestProperty("Authorization", "Bearer " + TOKEN + "0");
            assertThat(http.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_UNAUTHORIZED);
        }
    }
}
