package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.session.GatewayLimits;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.Test;

/** What one program does does not take the gateway from the others. */
class NeighbourTest {
    private static final Rate FAST = new Rate(10_000_000, 1_000_000);
    private static final String LOGIN =
            "{\"grant_type\":\"client_credentials\",\"client_id\":\"%s\",\"client_secret\":\"%s\"}";

    /** Answers that wait count by their length: so few of them do not reach the number of messages that may wait. */
    @Test
    void answersThatNobodyReadsCutTheConnection() throws IOException {
        int mostRequests = 20_000;
        GatewayLimits limits =
                GatewayLimits.defaults().withQueue(mostRequests, 200_000).withRates(FAST, FAST, FAST);
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                TestClient reader = new TestClient(venue);
                RawClient stalled = new RawClient(venue)) {
            venue.awaitConnections(2);
            askUntilCut(stalled, mostRequests);
            for (int asked = 0; asked < mostRequests && venue.gateway.openConnections() == 2; asked++) {
                reader.result("public/test", "{}");
            }
            assertThat(venue.gateway.openConnections())
                    .as("the one that reads is left")
                    .isEqualTo(1);
            assertThat(reader.result("public/get_instruments", "{}")).hasSize(2);
        }
    }

    private static void askUntilCut(RawClient client, int mostRequests) {
        try {
            for (int sent = 0; sent < mostRequests; sent++) {
                client.send("public/get_instruments", "{}");
            }
        } catch (IOException e) {
            assertThat(e).as("it has been cut").isNotNull();
        }
    }

    /** Two that send without a pause get little more than their rate, and he who does not is answered all the while. */
    @Test
    void whoSendsWithoutAPauseIsReadMoreSlowly() throws IOException {
        int requests = 900;
        AtomicInteger answersOfOthers = new AtomicInteger();
        try (GatewayVenue venue = new GatewayVenue();
                TestClient trader = new TestClient(venue);
                RawClient first = new RawClient(venue);
                RawClient second = new RawClient(venue)) {
            trader.signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
            for (RawClient other : List.of(first, second)) {
                untilClosed(() -> other.send("public/test", "{}"));
                untilClosed(() -> {
                    other.read();
                    answersOfOthers.incrementAndGet();
                });
            }
            for (int request = 0; request < requests; request++) {
                trader.result("private/cancel_all", "{}");
            }
            assertThat(answersOfOthers.get()).isLessThan(10 * requests);
        }
    }

    private static void untilClosed(Step step) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                while (true) {
                    step.run();
                }
            } catch (IOException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Something that is done with a connection again and again. */
    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    @Test
    void aConnectionThatIsClosedIsReadNoMore() throws IOException {
        try (GatewayVenue venue = new GatewayVenue();
                RawClient client = new RawClient(venue)) {
            client.send("public/auth", LOGIN.formatted(GatewayVenue.KEY, GatewayVenue.SECRET));
            client.send("private/logout", "{}");
            assertThatThrownBy(() -> {
                        for (int sent = 0; sent < 5_000_000; sent++) {
                            client.send("public/test", "{}");
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void anAddressHasItsShareOfTheWebSockets() throws IOException {
        GatewayLimits limits = GatewayLimits.defaults().withMaxConnections(4);
        InetAddress other = InetAddress.ofLiteral("127.0.0.2");
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                RawClient first = new RawClient(venue);
                RawClient second = new RawClient(venue)) {
            venue.awaitConnections(2);
            try (RawClient third = new RawClient(venue);
                    RawClient neighbour = new RawClient(venue, other)) {
                assertThat(third.read()).as("one more than half").isEqualTo("1013");
                for (RawClient client : List.of(first, second, neighbour)) {
                    client.send("public/test", "{}");
                    assertThat(client.read()).contains("\"version\"");
                }
            }
        }
    }

    @Test
    void anAddressHasItsShareOfAllConnections() throws IOException {
        GatewayLimits limits = GatewayLimits.defaults().withMaxConnections(1);
        List<RawHttp> connections = new ArrayList<>();
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits))) {
            // One after the other: two that come at the same time are let in in any order.
            for (int i = 0; i < 32; i++) {
                connections.add(new RawHttp(venue, InetAddress.getLoopbackAddress()));
                connections.getLast().ask("/livez");
                assertThat(connections.getLast().status()).isEqualTo(200);
            }
            try (RawHttp beyond = new RawHttp(venue, InetAddress.getLoopbackAddress())) {
                assertThat(beyond.status()).isEqualTo(503);
            }
            connections.add(new RawHttp(venue, InetAddress.ofLiteral("127.0.0.2")));
            connections.getLast().ask("/livez");
            assertThat(connections.getLast().status()).isEqualTo(200);
        } finally {
            for (RawHttp connection : connections) {
                connection.close();
            }
        }
    }

    @Test
    void aKeyHasItsShareOfTheWebSockets() throws IOException {
        GatewayLimits limits = GatewayLimits.defaults().withMaxConnections(6);
        InetAddress other = InetAddress.ofLiteral("127.0.0.2");
        String trader = LOGIN.formatted(GatewayVenue.KEY, GatewayVenue.SECRET);
        try (GatewayVenue venue = new GatewayVenue(config -> config.withLimits(limits));
                RawClient first = new RawClient(venue);
                RawClient second = new RawClient(venue);
                RawClient third = new RawClient(venue);
                RawClient fourth = new RawClient(venue, other)) {
            for (RawClient client : List.of(first, second, third)) {
                client.send("public/auth", trader);
                assertThat(client.read()).contains("access_token");
            }
            fourth.send("public/auth", trader);
            assertThat(fourth.read()).contains("10040", "the key has its share");
            fourth.send("public/auth", LOGIN.formatted(GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET));
            assertThat(fourth.read()).contains("access_token");
        }
    }

    @Test
    void wrongSecretsAreCountedBeforeTheyAreChecked() throws Exception {
        try (GatewayVenue venue = new GatewayVenue();
                HttpClient http = HttpClient.newHttpClient()) {
            int checked = 0;
            for (int guess = 0; guess < 200; guess++) {
                checked +=
                        summary(http, venue, GatewayVenue.KEY, "guess" + guess).contains("13004") ? 1 : 0;
            }
            assertThat(checked).as("guesses that were checked").isBetween(20, 100);
            List<String> answers = new ArrayList<>();
            for (int attempt = 0; attempt < 3; attempt++) {
                answers.add(summary(http, venue, GatewayVenue.KEY, "guess"));
                answers.add(summary(http, venue, GatewayVenue.KEY, GatewayVenue.SECRET));
            }
            assertThat(answers).as("not even the right one is checked").anyMatch(text -> text.contains("10028"));
            assertThat(summary(http, venue, GatewayVenue.READER_KEY, GatewayVenue.READER_SECRET))
                    .as("another key")
                    .contains("\"result\"");
        }
    }

    private static String summary(HttpClient http, GatewayVenue venue, String key, String secret) throws Exception {
        String credentials = Base64.getEncoder().encodeToString((key + ":" + secret).getBytes(StandardCharsets.UTF_8));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(venue.url() + "/api/v2/private/get_account_summary?currency=USD"))
                .header("Authorization", "Basic " + credentials)
                .build();
        return http.send(request, BodyHandlers.ofString()).body();
    }

    @Test
    void aGatewayThatLosesTheExchangeSendsItsClientsAway() throws IOException {
        try (GatewayVenue venue = new GatewayVenue();
                RawClient client = new RawClient(venue)) {
            client.send("public/test", "{}");
            client.read();
            venue.loseExchange();
            assertThat(client.read()).isEqualTo("1001");
        }
    }

    @Test
    void aGatewayThatHasLostTheExchangeSaysSo() throws Exception {
        try (GatewayVenue venue = new GatewayVenue();
                HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest live =
                    HttpRequest.newBuilder(URI.create(venue.url() + "/livez")).build();
            assertThat(http.send(live, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
            venue.loseExchange();
            assertThat(http.send(live, BodyHandlers.ofString()).statusCode()).isEqualTo(503);
        }
    }
}
