package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.forward.ServiceEndpoint;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.service.method.Access;
import org.calx.service.method.ApiServer;
import org.calx.service.method.Caller;
import org.calx.service.method.MethodDeclaration;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.testkit.client.Api;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.HeldFeed;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Two gateways. The second reads events only while it waits for a command's result, so it is behind unless it catches up. */
class OwnWritesTest extends SmallVenue {
    private static final String TOKEN = "0123456789abcdef";
    private static final String BID = "{\"instrument_name\":\"" + SYMBOL + "\",\"amount\":1,\"price\":2.4}";

    private final MemoryKeyStore keys = new MemoryKeyStore().put(KEY, SECRET);
    private final ApiServer service = serve();
    private final ExchangeClient firstClient = exchange.client(GATEWAY, 1);
    private final ExchangeClient secondClient =
            new SequencedClient(LATE_GATEWAY, 1, exchange, new HeldFeed(exchange.feed(0), this::isHeld));
    private final GatewayServer first = start(firstClient);
    private final GatewayServer second = start(secondClient);
    private final TestClient atFirst = new TestClient(url(first)).signIn(KEY, SECRET);
    private final TestClient atSecond = new TestClient(url(second)).signIn(KEY, SECRET);
    private volatile boolean lags;
    private volatile boolean isCutOff;
    private volatile long eventOfCall;

    OwnWritesTest() throws IOException {
        lags = true;
    }

    @Test
    void aNewKeyWorksAtOnceOverWebSocketAndHttp() {
        newKey("socket");
        atSecond.signIn("socket", SECRET);
        newKey("http");
        try (Api api = new Api(url(second), "trader http " + SECRET)) {
            assertThat(api.result("private/get_open_orders")).isEmpty();
        }
    }

    @Test
    void aRevokedKeyReadsNothingMore() {
        ApiKey key = newKey("leaked");
        try (Api api = new Api(url(second), "trader leaked " + SECRET)) {
            api.result("private/get_open_orders");
            done(operator.registerApiKey(key.revoked()));
            assertThat(api.call("private/get_open_orders").at("/error/message").asString())
                    .isIn("unauthorized", "invalid_credentials");
        }
    }

    @Test
    void aKeyThatWasRevokedElsewhereTradesNothing() {
        done(operator.revokeApiKey(TRADER_ACCOUNT, false, KEY));

        try (Api api = new Api(url(second), "trader " + KEY + " " + SECRET)) {
            assertThat(api.call("private/cancel_all").at("/error/message").asString())
                    .isIn("unknown_api_key", "unauthorized", "invalid_credentials");
        }
    }

    @Test
    void aWithdrawalThatIsRepeatedAtAnotherGatewayIsPaidOnce() {
        String request = "{\"currency\":\"USD\",\"amount\":%d,\"address\":\"bank\",\"request_id\":\"w-1\"}";
        long before = balance();

        JsonNode id = atFirst.result("private/withdraw", request.formatted(250)).get("id");

        assertThat(atSecond.result("private/withdraw", request.formatted(250)).get("id"))
                .isEqualTo(id);
        assertThat(atSecond.error("private/withdraw", request.formatted(9))
                        .at("/data/param")
                        .asString())
                .isEqualTo("request_id");
        assertThat(balance()).isEqualTo(before - 250);
    }

    @Test
    void anOperatorsDepositShowsInTheNextQuery() {
        long before = balance();
        done(operator.deposit(TRADER_ACCOUNT, Currency.USD, 250 * Currency.MICROS));
        assertThat(balance()).isEqualTo(before + 250);
    }

    @Test
    void anOrderOfOneGatewayIsListedAndEditedAtTheOther() {
        atFirst.result("private/buy", BID);
        assertThat(atSecond.result("private/get_open_orders", "{}")).hasSize(1);
        JsonNode orderId = atFirst.result("private/buy", BID).at("/order/order_id");
        JsonNode edited = atSecond.result("private/edit", "{\"order_id\":" + orderId + ",\"amount\":2,\"price\":2.4}");
        assertThat(edited.at("/order/amount").asInt()).isEqualTo(2);
    }

    @Test
    void aNewInstrumentTakesOrdersAtOnce() {
        listSpread();
        JsonNode answer = atSecond.result(
                "private/buy", "{\"instrument_name\":\"H100-31DEC26_29JAN27\",\"amount\":1,\"price\":0.01}");
        assertThat(answer.at("/order/amount").asInt()).isOne();
    }

    @Test
    void aServiceLearnsAnEventThatIncludesEarlierWrites() {
        Poll.until("the gateway has reached the service", () -> atSecond.result("public/calx.get_services", "{}")
                .at("/0/available")
                .asBoolean());
        long deposit = done(operator.deposit(TRADER_ACCOUNT, Currency.USD, 1)).eventSequence();
        atSecond.result("private/shop.look", "{}");
        assertThat(eventOfCall).isGreaterThanOrEqualTo(deposit);
    }

    @Test
    void ordersPublicQueriesAndAGatewayBesideTheNodeSendNoProbe() {
        long before = firstClient.nextSequence() + secondClient.nextSequence();
        atSecond.result("private/buy", BID);
        atSecond.result("private/cancel_all", "{}");
        atSecond.result("public/get_currencies", "{}");
        assertThat(atFirst.result("private/get_open_orders", "{}")).isEmpty();
        assertThat(firstClient.nextSequence() + secondClient.nextSequence()).isEqualTo(before + 2);
    }

    /** The manual promises 50 at once and 10 a second. A slow machine only raises the bound. */
    @Test
    void unknownKeysCauseABoundedNumberOfProbes() {
        long startNs = System.nanoTime();
        long before = secondClient.nextSequence();
        for (int key = 0; key < 35; key++) {
            assertThat(signInError("unknown-" + key)).isEqualTo("invalid_credentials");
        }
        long tenths = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) / 100 + 1;
        assertThat(secondClient.nextSequence() - before).isLessThanOrEqualTo(50 + tenths);
    }

    @Test
    void withoutTheExchangePrivateQueriesAreRefusedAndNoKeyIsCalledWrong() {
        isCutOff = true;
        // Answered between two polls, so none that began earlier is still reading.
        atSecond.result("public/ticker", "{\"instrument_name\":\"" + SYMBOL + "\"}");
        assertThat(atSecond.error("private/get_positions", "{}").get("message").asString())
                .isEqualTo("system_maintenance");
        newKey("new");
        assertThat(signInError("new")).isEqualTo("retry");
        atSecond.signIn(KEY, SECRET);
        assertThat(secondClient.unanswered()).isOne();
    }

    private boolean isHeld() {
        return isCutOff || lags && secondClient.unanswered() == 0;
    }

    private ApiKey newKey(String id) {
        ApiKey key = new ApiKey(id, TRADER_ACCOUNT, ApiKey.READ);
        keys.put(id, SECRET);
        done(operator.registerApiKey(key));
        return key;
    }

    private long balance() {
        return atSecond.result("private/get_account_summary", "{\"currency\":\"USD\"}")
                .get("balance")
                .asLong();
    }

    private String signInError(String keyId) {
        String params = "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}";
        return atSecond.error("public/auth", params.formatted(keyId, SECRET))
                .get("message")
                .asString();
    }

    private GatewayServer start(ExchangeClient client) {
        ServiceEndpoint shop =
                new ServiceEndpoint("shop", List.of(URI.create("http://127.0.0.1:" + service.port())), TOKEN);
        GatewayServer gateway = GatewayServer.start(
                GatewayConfig.local(0, keys).withServices(List.of(shop)), client, lastEventSequence());
        Poll.until("the gateway is ready", gateway::isReady);
        return gateway;
    }

    private static String url(GatewayServer gateway) {
        return "http://127.0.0.1:" + gateway.port();
    }

    private ApiServer serve() throws IOException {
        ServiceApi api = new ServiceApi("shop", new Recorder())
                .method(
                        MethodSpec.query("private/shop.look", Access.READ, "Looks.")
                                .example(new NoParams(), "ok"),
                        (_, _) -> "ok");
        return ApiServer.start(api, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), TOKEN, () -> true);
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(atFirst, atSecond, first, second, firstClient, secondClient, service, this);
    }

    /** Notes the event that a service's runtime would wait for. */
    private final class Recorder implements ServiceApi.GuardedThread, ServiceApi.Guard {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public ServiceApi.Guard guardOf(ServiceApi api) {
            return this;
        }

        @Override
        public JsonNode call(MethodDeclaration method, Caller caller, JsonNode params, Supplier<JsonNode> handler) {
            return handler.get();
        }

        @Override
        public JsonNode after(long afterEvent, MethodDeclaration method, Supplier<JsonNode> call) {
            eventOfCall = afterEvent;
            return call.get();
        }
    }
}
