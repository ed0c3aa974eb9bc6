package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.calx.gateway.auth.Signatures;
import org.calx.testkit.client.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A signature serves once. */
class SignedRequestTest {
    private static final String BUY = "/api/v2/private/buy?instrument_name=H100-31DEC26&price=2.4&amount=";
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static GatewayVenue venue;
    private TestClient client;

    @BeforeAll
    static void openVenue() {
        venue = new GatewayVenue();
    }

    @AfterAll
    static void closeVenue() {
        venue.close();
        HTTP.shutdownNow();
    }

    @BeforeEach
    void connect() {
        client = new TestClient(venue).signIn(GatewayVenue.KEY, GatewayVenue.SECRET);
    }

    @AfterEach
    void disconnect() {
        client.result("private/cancel_all", "{}");
        client.close();
    }

    private static String get(String uri, String authorization) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(venue.url() + uri))
                .header("Authorization", authorization)
                .build();
        return HTTP.send(request, BodyHandlers.ofString()).body();
    }

    private static String signed(String uri, long timestampMs, String nonce) {
        String signature = Signatures.sign(GatewayVenue.SECRET, timestampMs + "\n" + nonce + "\nGET\n" + uri + "\n\n");
        return "deri-hmac-sha256 id=%s,ts=%d,sig=%s,nonce=%s"
                .formatted(GatewayVenue.KEY, timestampMs, signature, nonce);
    }

    @Test
    void aSignedOrderThatIsSentThreeTimesIsEnteredOnce() throws Exception {
        long now = System.currentTimeMillis();
        String authorization = signed(BUY + 1, now, "once");
        assertThat(get(BUY + 1, authorization)).contains("\"result\"");
        assertThat(get(BUY + 1, authorization)).contains("\"code\":13004").contains("served already");
        assertThat(get(BUY + 1, authorization)).contains("\"code\":13004");
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(1);
    }

    @Test
    void requestsThatDifferInAnythingAreDifferent() throws Exception {
        long now = System.currentTimeMillis();
        assertThat(get(BUY + 1, signed(BUY + 1, now, "a"))).contains("\"result\"");
        assertThat(get(BUY + 1, signed(BUY + 1, now, "b"))).contains("\"result\"");
        assertThat(get(BUY + 1, signed(BUY + 1, now + 1, "a"))).contains("\"result\"");
        assertThat(get(BUY + 2, signed(BUY + 2, now, "a"))).contains("\"result\"");
        assertThat(client.result("private/get_open_orders", "{}")).hasSize(4);
    }

    @Test
    void aSignedLoginServesOnceToo() {
        long now = System.currentTimeMillis();
        String login =
                "{\"grant_type\":\"client_signature\",\"client_id\":\"%s\",\"timestamp\":%d,\"nonce\":\"n\",\"signature\":\"%s\"}"
                        .formatted(GatewayVenue.KEY, now, Signatures.sign(GatewayVenue.SECRET, now + "\nn\n"));
        assertThat(client.result("public/auth", login).has("access_token")).isTrue();
        assertThat(client.error("public/auth", login).get("code").asInt()).isEqualTo(13_004);
    }
}
