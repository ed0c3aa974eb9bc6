package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.session.GatewayLimits;
import org.calx.model.ApiKey;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** How long tokens serve, and whom it concerns when they end. */
class SignInTest {
    private static final int MANY = 10_001;

    private final AtomicReference<Duration> passed = new AtomicReference<>(Duration.ZERO);
    private final InstantSource clock = () -> Instant.now().plus(passed.get());
    private GatewayVenue venue;
    private TestClient client;
    private TestClient other;

    @BeforeEach
    void open() {
        Rate plenty = new Rate(10 * MANY, 10 * MANY);
        GatewayLimits limits = GatewayLimits.defaults().withRates(plenty, plenty, plenty);
        venue = new GatewayVenue(config -> config.withLimits(limits).withClock(clock));
        client = new TestClient(venue);
        other = new TestClient(venue);
    }

    @AfterEach
    void close() {
        client.close();
        other.close();
        venue.close();
    }

    private static String login(String key, String secret) {
        return "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}"
                .formatted(key, secret);
    }

    private static JsonNode signIn(TestClient by) {
        return by.result("public/auth", login(GatewayVenue.KEY, GatewayVenue.SECRET));
    }

    private static String refresh(JsonNode login) {
        return "{\"grant_type\":\"refresh_token\",\"refresh_token\":\"%s\"}"
                .formatted(login.get("refresh_token").asString());
    }

    private static String with(JsonNode login) {
        return "{\"access_token\":\"" + login.get("access_token").asString() + "\"}";
    }

    @Test
    void aProgramThatSignsInBeforeEveryCallConcernsItselfAlone() {
        JsonNode reader = other.result("public/auth", login(GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET));
        JsonNode first = signIn(client);
        for (int i = 1; i < MANY; i++) {
            signIn(client);
        }
        JsonNode last = signIn(client);
        try (TestClient third = new TestClient(venue)) {
            third.result("private/get_positions", with(last));
            third.result("private/get_positions", with(reader));
            assertThat(third.error("private/get_positions", with(first))
                            .get("code")
                            .asInt())
                    .isEqualTo(13_009);
            third.signIn(GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET);
        }
    }

    @Test
    void logoutEndsWhatWasRefreshedAndEveryConnection() {
        JsonNode first = signIn(client);
        JsonNode second = other.result("public/auth", refresh(first));
        JsonNode third = client.result("public/auth", refresh(second));
        assertThat(client.result("private/logout", "{}").asString()).isEqualTo("ok");
        assertThat(client.closeCode()).isEqualTo(1_000);
        assertThat(other.closeCode()).isEqualTo(1_000);
        try (TestClient stranger = new TestClient(venue)) {
            for (JsonNode ended : new JsonNode[] {first, second, third}) {
                assertThat(stranger.error("private/get_positions", with(ended))
                                .get("code")
                                .asInt())
                        .isEqualTo(13_009);
                assertThat(stranger.error("public/auth", refresh(ended))
                                .get("code")
                                .asInt())
                        .isEqualTo(13_009);
            }
        }
    }

    @Test
    void revokingAKeyEndsItsTokensAndConnectionsAndNoOthers() {
        JsonNode login = signIn(client);
        other.result("private/subscribe", with(login).replace("}", ",\"channels\":[\"user.orders.any.any.raw\"]}"));
        try (TestClient reader = new TestClient(venue).signIn(GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET)) {
            venue.done(venue.operator.registerApiKey(new ApiKey(GatewayVenue.KEY, GatewayVenue.TRADER_ACCOUNT, 0)));

            assertThat(client.closeCode()).isEqualTo(1_000);
            assertThat(other.closeCode()).isEqualTo(1_000);
            assertThat(reader.result("private/get_positions", "{}")).isEmpty();
            assertThat(reader.error("private/get_positions", with(login)).toString())
                    .contains("key_revoked");
            assertThat(reader.error("public/auth", refresh(login)).toString()).contains("key_revoked");
            assertThat(reader.error("public/auth", login(GatewayVenue.KEY, GatewayVenue.SECRET))
                            .get("code")
                            .asInt())
                    .isEqualTo(13_004);
        }
    }

    @Test
    void logoutEndsWhatListensWithATokenAndNobodyElse() {
        JsonNode login = signIn(client);
        String subscription = with(login).replace("}", ",\"channels\":[\"user.orders.any.any.raw\"]}");
        other.result("private/subscribe", subscription);
        try (TestClient another = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET)) {
            signIn(client);
            client.result("private/logout", "{}");
            assertThat(other.closeCode()).isEqualTo(1_000);
            assertThat(another.result("private/get_positions", "{}")).isEmpty();
            assertThat(another.error("private/get_positions", with(login))
                            .get("code")
                            .asInt())
                    .isEqualTo(13_009);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read",
                "readonly",
                "account",
                "trade:write",
                "Trade:read",
                "session:",
                "expires:soon",
                "tade:none"
            })
    void aScopeThatNobodyKnowsIsRefused(String scope) {
        JsonNode error = client.error("public/auth", scoped("session:bot " + scope));
        assertThat(error.get("code").asInt()).isEqualTo(-32_602);
        assertThat(error.get("data").get("param").asString()).isEqualTo("scope");
        assertThat(client.error("private/get_positions", "{}").get("code").asInt())
                .isEqualTo(10_000);
    }

    private static String scoped(String scope) {
        return login(GatewayVenue.KEY, GatewayVenue.SECRET).replace("}", ",\"scope\":\"" + scope + "\"}");
    }

    @Test
    void aTokenLivesNoLongerThanItWasAskedTo() {
        JsonNode login = client.result("public/auth", scoped("expires:60 trade:read"));
        assertThat(login.get("expires_in").asInt()).isEqualTo(60);
        assertThat(login.get("scope").asString()).isEqualTo("account:read trade:read");
        other.result("private/get_positions", with(login));
        passed.set(Duration.ofSeconds(61));
        assertThat(other.error("private/get_positions", with(login)).get("code").asInt())
                .isEqualTo(13_009);
        assertThat(other.result("public/auth", refresh(login)).get("expires_in").asInt())
                .isEqualTo(60);
        assertThat(client.result("public/auth", scoped("expires:31536000"))
                        .get("expires_in")
                        .asInt())
                .isEqualTo(86_400);
    }
}
