package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.auth.IpRanges;
import org.calx.gateway.auth.Peers;
import org.calx.gateway.auth.Signatures;
import org.calx.gateway.json.Json;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.session.GatewayLimits;
import org.calx.gateway.web.Exposure;
import org.calx.model.ApiKey;
import org.calx.testkit.client.Endpoint;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A balancer may send each request to any gateway. */
class SharedTokensTest {
    private static final int UNAUTHORIZED = 13_009;
    private static final String POSITIONS = "private/get_positions";
    private static final String BUY = "private/buy?instrument_name=" + GatewayVenue.SYMBOL + "&amount=1&price=2.4";
    private static final String ORDER =
            "\"instrument_name\":\"" + GatewayVenue.SYMBOL + "\",\"amount\":1,\"price\":2.4";

    private final AtomicReference<Duration> passed = new AtomicReference<>(Duration.ZERO);
    private final List<TestClient> clients = new ArrayList<>();

    @TempDir
    Path folder;

    private GatewayPair pair;

    @BeforeEach
    void open() {
        Rate plenty = new Rate(10_000, 10_000);
        UnaryOperator<GatewayConfig> change =
                config -> config.withLimits(GatewayLimits.defaults().withRates(plenty, plenty, plenty))
                        .withClock(() -> Instant.now().plus(passed.get()));
        pair = new GatewayPair(folder, change, change);
    }

    @AfterEach
    void close() {
        clients.forEach(TestClient::close);
        pair.close();
    }

    private TestClient connect(Endpoint gateway) {
        clients.add(new TestClient(gateway));
        return clients.getLast();
    }

    private JsonNode get(Endpoint gateway, String call, String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(gateway.url() + "/api/v2/" + call));
        try {
            return Json.parse(pair.http
                    .send((headers.length == 0 ? request : request.headers(headers)).build(), BodyHandlers.ofString())
                    .body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private JsonNode login(Endpoint gateway, String query) {
        return get(
                        gateway,
                        "public/auth?grant_type=client_credentials&client_secret=" + GatewayVenue.SECRET + "&client_id="
                                + GatewayVenue.KEY + query)
                .required("result");
    }

    private JsonNode use(Endpoint gateway, String call, JsonNode login) {
        return get(gateway, call, "Authorization", "Bearer " + access(login));
    }

    private JsonNode refresh(Endpoint gateway, JsonNode login, String query) {
        return get(
                gateway,
                "public/auth?grant_type=refresh_token&refresh_token="
                        + login.get("refresh_token").asString() + query);
    }

    private static JsonNode refresh(TestClient client, JsonNode login) {
        return client.result(
                "public/auth",
                "{\"grant_type\":\"refresh_token\",\"refresh_token\":%s}".formatted(login.get("refresh_token")));
    }

    private static String access(JsonNode login) {
        return login.get("access_token").asString();
    }

    private static String with(JsonNode login, String more) {
        return "{\"access_token\":\"" + access(login) + "\"" + (more.isEmpty() ? "" : "," + more) + "}";
    }

    private static void assertUnauthorized(JsonNode answer, String reason) {
        assertThat(answer.at("/error/code").asInt(0)).as("%s", answer).isEqualTo(UNAUTHORIZED);
        assertThat(answer.at("/error/data/reason").asString()).isEqualTo(reason);
    }

    private void assertUnauthorizedEverywhere(JsonNode login, String reason) {
        assertUnauthorized(use(pair.first, POSITIONS, login), reason);
        assertUnauthorized(use(pair.second, POSITIONS, login), reason);
    }

    @Test
    void aTokenTradesAtEitherGatewayAsHeaderAndAsParameter() {
        for (Endpoint issuer : List.of(pair.first, pair.second)) {
            JsonNode login = login(issuer, "");
            for (Endpoint gateway : List.of(pair.first, pair.second)) {
                use(gateway, BUY, login).required("result");
                get(gateway, BUY + "&access_token=" + access(login)).required("result");
                connect(gateway).result("private/buy", with(login, ORDER));

                assertThat(use(gateway, "private/cancel_all", login)
                                .at("/result")
                                .asInt())
                        .isEqualTo(3);
            }
        }
    }

    @Test
    void itsScopeAndLifetimeHoldAtTheOtherGateway() {
        JsonNode login = login(pair.first, "&scope=trade:read,expires:60");
        use(pair.second, POSITIONS, login).required("result");
        assertThat(use(pair.second, BUY, login).at("/error/message").asString()).isEqualTo("forbidden");

        passed.set(Duration.ofSeconds(61));
        assertUnauthorizedEverywhere(login, "token_expired");

        JsonNode next = refresh(pair.second, login, "&scope=trade:read_write,expires:30")
                .required("result");
        assertThat(next.get("scope").asString()).isEqualTo("account:read trade:read");
        assertThat(next.get("expires_in").asInt()).isEqualTo(30);
    }

    @Test
    void aRefreshTokenThatIsSentToBothAtOnceWorksOnce() {
        JsonNode login = login(pair.first, "");
        List<CompletableFuture<JsonNode>> tries = IntStream.range(0, 8)
                .mapToObj(each -> CompletableFuture.supplyAsync(
                        () -> refresh(each % 2 == 0 ? pair.second : pair.first, login, ""), Thread::startVirtualThread))
                .toList();

        List<JsonNode> answers = tries.stream().map(CompletableFuture::join).toList();

        assertThat(answers).filteredOn(answer -> answer.has("result")).hasSize(1);
        answers.stream()
                .filter(answer -> answer.has("error"))
                .forEach(answer -> assertUnauthorized(answer, "invalid_refresh_token"));
    }

    @Test
    void aLogoutAtEitherEndsTheLoginsTokensAndConnectionsAtBothAndNoOthers() {
        for (int leaver = 0; leaver < 2; leaver++) {
            JsonNode login = login(pair.first, "");
            JsonNode another = login(pair.first, "");
            List<TestClient> both = List.of(connect(pair.first), connect(pair.second));
            JsonNode last = refresh(both.get(1), refresh(both.get(0), login));
            TestClient listener = connect(pair.second);
            listener.result("private/subscribe", with(login, "\"channels\":[\"user.orders.any.any.raw\"]"));
            TestClient stays = connect(pair.second);
            refresh(stays, another);
            System.gc();

            both.get(leaver).result("private/logout", "{}");

            assertUnauthorizedEverywhere(login, "invalid_token");
            assertUnauthorizedEverywhere(last, "invalid_token");
            assertUnauthorized(refresh(pair.second, last, ""), "invalid_refresh_token");
            assertThat(List.of(both.get(0), both.get(1), listener)).allMatch(client -> client.closeCode() == 1_000);
            stays.result(POSITIONS, "{}");
            use(pair.second, POSITIONS, another).required("result");
        }
    }

    @Test
    void refreshingElsewhereDoesNotEvadeTheCapOfAThousandLogins() {
        JsonNode oldest = login(pair.first, "");
        JsonNode second = refresh(pair.second, oldest, "").required("result");
        TestClient client = connect(pair.first);
        for (int count = 2; count < 1_000; count++) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        }
        use(pair.second, POSITIONS, oldest).required("result");

        refresh(pair.second, second, "").required("result");

        assertUnauthorizedEverywhere(oldest, "invalid_token");
        use(pair.second, POSITIONS, second).required("result");
    }

    @Test
    void aRevokedKeysTokensAndConnectionsEndEverywhere() {
        JsonNode login = login(pair.first, "");
        TestClient elsewhere = connect(pair.second);
        JsonNode next = refresh(elsewhere, login);

        pair.first.done(
                pair.first.operator.registerApiKey(new ApiKey(GatewayVenue.KEY, GatewayVenue.TRADER_ACCOUNT, 0)));
        pair.first.awaitGateway();

        assertThat(elsewhere.closeCode()).isEqualTo(1_000);
        assertUnauthorizedEverywhere(login, "key_revoked");
        assertUnauthorized(refresh(pair.second, next, ""), "key_revoked");
    }

    @Test
    void aSignedOrderThatIsRepeatedAtTheOtherGatewayIsEnteredOnce() {
        String header = signed("once");

        get(pair.first, BUY, "Authorization", header).required("result");

        assertThat(get(pair.second, BUY, "Authorization", header).toString()).contains("served already");
        assertThat(use(pair.first, "private/get_open_orders", login(pair.first, ""))
                        .required("result"))
                .hasSize(1);
    }

    @Test
    void aSignedOrderThatReachesBothAtOnceIsEnteredAtNeither() {
        String header = signed("race");
        pair.release = new CountDownLatch(1);
        List<CompletableFuture<JsonNode>> tries = List.of(pair.first, pair.second).stream()
                .map(gateway -> CompletableFuture.supplyAsync(
                        () -> get(gateway, BUY, "Authorization", header), Thread::startVirtualThread))
                .toList();
        Poll.until("both ask", () -> pair.questions.get() == 2);

        pair.release.countDown();

        assertThat(tries)
                .allSatisfy(answer -> assertThat(answer.join().toString()).contains("served already"));
    }

    private static String signed(String nonce) {
        long nowMs = System.currentTimeMillis();
        String text = nowMs + "\n" + nonce + "\nGET\n/api/v2/" + BUY + "\n\n";
        return "deri-hmac-sha256 id=%s,ts=%d,sig=%s,nonce=%s"
                .formatted(GatewayVenue.KEY, nowMs, Signatures.sign(GatewayVenue.SECRET, text), nonce);
    }

    @Test
    void aClientThatKeepsSendingALostTokenLocksOutNoOtherTokenOfItsAddress() {
        JsonNode lost = login(pair.first, "");
        JsonNode neighbour = login(pair.second, "");
        pair.isCut = true;

        Poll.until(
                "it is limited",
                () -> use(pair.second, POSITIONS, lost).toString().contains("too_many_requests"));

        use(pair.second, POSITIONS, neighbour).required("result");
    }

    @Test
    void aMadeUpTokenCausesNoQuestion() {
        String real = access(login(pair.first, ""));
        String otherRandom = real.replaceFirst("\\.\\w", ".x");
        String releasedForm = "A".repeat(43);

        for (String token : List.of(otherRandom, "9" + real, real + "0", "2.", ".", releasedForm)) {
            assertUnauthorized(get(pair.second, POSITIONS, "Authorization", "Bearer " + token), "invalid_token");
            assertUnauthorized(get(pair.second, POSITIONS + "?access_token=" + token), "invalid_token");
            assertUnauthorized(
                    get(pair.second, "public/auth?grant_type=refresh_token&refresh_token=" + token),
                    "invalid_refresh_token");
        }

        assertThat(pair.questions).hasValue(0);
    }

    @Test
    void anOrderThatWaitsForItsIssuerDelaysNoOtherConnection() {
        JsonNode login = login(pair.first, "");
        TestClient waits = connect(pair.second).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        TestClient neighbour = connect(pair.second).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
        pair.release = new CountDownLatch(1);
        CompletableFuture<JsonNode> order = CompletableFuture.supplyAsync(
                () -> waits.result("private/buy", with(login, ORDER)), Thread::startVirtualThread);
        Poll.until("it asks", () -> pair.questions.get() == 1);

        neighbour.result("private/buy", "{" + ORDER + "}");
        assertThat(order).isNotDone();
        pair.release.countDown();

        assertThat(order.join().at("/order/order_state").asString()).isEqualTo("open");
    }

    @Test
    void whileTheIssuerIsCutOffClientsSignInAgainAndALogoutIsDeliveredLater() {
        JsonNode login = login(pair.first, "");
        TestClient elsewhere = connect(pair.second);
        JsonNode next = refresh(elsewhere, login);
        pair.isCut = true;

        assertUnauthorized(use(pair.second, POSITIONS, next), "issuer_unavailable");
        assertUnauthorized(refresh(pair.second, next, ""), "issuer_unavailable");
        use(pair.second, POSITIONS, login(pair.second, "")).required("result");
        elsewhere.result(POSITIONS, "{}");
        elsewhere.result("private/logout", "{}");
        use(pair.first, POSITIONS, next).required("result");

        pair.isCut = false;
        Poll.slowlyUntil(
                "the logout arrives", () -> use(pair.first, POSITIONS, next).has("error"));
        assertUnauthorizedEverywhere(next, "invalid_token");
    }

    @Test
    void aGatewayThatHasMissedAQuestionDelaysNoSignedRequest() {
        pair.isCut = true;
        get(pair.second, BUY, "Authorization", signed("first")).required("result");
        pair.release = new CountDownLatch(1);

        get(pair.second, BUY, "Authorization", signed("second")).required("result");
    }

    @Test
    void aReleasedGatewayWithoutTheEndpointIsLikeOneThatIsDown() {
        pair.answers = _ -> "<h1>404 Not Found</h1>No context found for request";
        TestClient client = connect(pair.second).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);

        get(pair.second, BUY, "Authorization", signed("upgrade")).required("result");

        assertThat(client.result("private/logout", "{}").asString()).isEqualTo("ok");
    }

    @Test
    void questionsNeedTheMasterKeyAndAnOldAnswerIsNotTaken() {
        assertThat(pair.post("127.0.0.1:" + pair.firstAdmin.port(), Peers.PATH + "?question=e30=.00"))
                .contains("the question is not signed with the master key\n");

        JsonNode login = login(pair.first, "");
        AtomicReference<String> firstAnswer = new AtomicReference<>();
        pair.answers = answer -> firstAnswer.updateAndGet(earlier -> earlier == null ? answer : earlier);
        use(pair.second, POSITIONS, login).required("result");

        assertUnauthorized(use(pair.second, POSITIONS, login), "issuer_unavailable");
    }

    @Test
    void aGatewayThatAcceptsNoCredentialsAcceptsNoTokenOfAnother() {
        pair.close();
        pair = new GatewayPair(folder, config -> config, config -> GatewayConfig.at("0.0.0.0", 0, config.keys())
                .withExposure(new Exposure(IpRanges.NONE, false)));
        JsonNode login = login(pair.first, "");

        assertThat(use(pair.second, POSITIONS, login).toString()).contains("without TLS");
        assertThat(get(pair.second, POSITIONS + "?access_token=" + access(login))
                        .toString())
                .contains("without TLS");
    }
}
