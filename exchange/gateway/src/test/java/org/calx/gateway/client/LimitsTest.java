package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.session.GatewayLimits;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What happens at the limits of the edge. */
class LimitsTest {

    @Test
    void aKeyThatMayTradeHasMoreThan500Channels() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            String channels = IntStream.rangeClosed(3, 15)
                    .mapToObj(id -> listCall(venue, id))
                    .flatMap(symbol -> Stream.of(1, 2, 5, 10, 25).map(group -> "book." + symbol + "." + group))
                    .flatMap(book -> Stream.of(1, 5, 10, 20).map(depth -> book + "." + depth))
                    .flatMap(book -> Stream.of(book + ".100ms", book + ".agg2"))
                    .collect(Collectors.joining("\",\"", "{\"channels\":[\"", "\"]}"));
            venue.awaitGateway();

            assertThat(client.call("public/subscribe", channels).toString()).contains("too_many_subscriptions");
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            assertThat(client.call("public/subscribe", channels).get("result")).hasSize(13 * 5 * 4 * 2);
        }
    }

    private static String listCall(GatewayVenue venue, int id) {
        long strikeMicros = id * 250_000L;
        int end = (int) LocalDate.of(2026, 12, 31).toEpochDay();
        String symbol = InstrumentNames.option(GatewayVenue.SYMBOL, strikeMicros, OptionType.CALL);
        OptionTerms terms = new OptionTerms(1, OptionType.CALL, strikeMicros);
        venue.done(venue.operator.listInstrument(
                new InstrumentSpec(id, symbol, 1, end - 30, end, end, 730, 200_000, terms)));
        return symbol;
    }

    @Test
    void tooManySubscriptionsAreRefusedWhole() {
        GatewayLimits limits = GatewayLimits.defaults().withMaxSubscriptions(2);
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                TestClient client = new TestClient(venue)) {
            client.result("public/subscribe", "{\"channels\":[\"quote.H100-31DEC26\"]}");
            client.next("quote.H100-31DEC26");
            JsonNode error = client.error(
                    "public/subscribe", "{\"channels\":[\"ticker.H100-31DEC26.raw\",\"book.H100-31DEC26.raw\"]}");
            assertThat(error.get("message").asString()).isEqualTo("too_many_subscriptions");
            JsonNode ended = client.result(
                    "public/unsubscribe", "{\"channels\":[\"ticker.H100-31DEC26.raw\",\"quote.H100-31DEC26\"]}");
            assertThat(ended).hasSize(1);
        }
    }

    @Test
    void queriesAboveTheirRateAreRefusedWhileCancellationsGoOn() {
        Rate few = new Rate(3, 1);
        GatewayLimits limits = GatewayLimits.defaults().withRates(few, few, new Rate(100, 100));
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                TestClient client = new TestClient(venue)) {
            client.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            JsonNode last = null;
            for (int query = 0; query < 10; query++) {
                last = client.call("public/test", "{}");
            }
            assertThat(last.get("error").get("code").asInt()).isEqualTo(10028);
            assertThat(client.result("private/cancel_all", "{}").asInt()).isZero();
        }
    }

    @Test
    void aConnectionAboveTheirNumberIsClosed() {
        GatewayLimits defaults = GatewayLimits.defaults();
        GatewayLimits limits = defaults.withMaxConnections(1);
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                TestClient first = new TestClient(venue)) {
            venue.awaitConnections(1);
            try (TestClient second = new TestClient(venue)) {
                assertThat(second.closeCode()).isIn(1013, -1);
            }
            assertThat(first.result("public/test", "{}").has("version")).isTrue();
        }
    }

    @Test
    void logoutEndsTheTokensAndTheConnection() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue);
                TestClient other = new TestClient(venue)) {
            JsonNode login = client.result(
                    "public/auth",
                    "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}"
                            .formatted(GatewayVenue.KEY, GatewayVenue.SECRET));
            String withToken =
                    "{\"access_token\":\"" + login.get("access_token").asString() + "\"}";
            other.result("private/get_positions", withToken);
            assertThat(client.result("private/logout", "{}").asString()).isEqualTo("ok");
            assertThat(client.closeCode()).isEqualTo(1000);
            assertThat(other.error("private/get_positions", withToken)
                            .get("code")
                            .asInt())
                    .isEqualTo(13009);
        }
    }

    @Test
    void aRefreshTokenServesOnce() {
        try (GatewayVenue venue = new GatewayVenue();
                TestClient client = new TestClient(venue)) {
            JsonNode login = client.result(
                    "public/auth",
                    "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}"
                            .formatted(GatewayVenue.KEY, GatewayVenue.SECRET));
            String refresh = "{\"grant_type\":\"refresh_token\",\"refresh_token\":\"%s\"}"
                    .formatted(login.get("refresh_token").asString());
            assertThat(client.result("public/auth", refresh).has("access_token"))
                    .isTrue();
            assertThat(client.error("public/auth", refresh).get("code").asInt()).isEqualTo(13009);
        }
    }
}
