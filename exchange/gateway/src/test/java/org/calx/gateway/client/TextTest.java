package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Text arrives as it was sent, or is refused. */
class TextTest {
    private static final String REQUEST = "{\"id\":\"算力\",\"method\":\"public/test\"}";
    private static final byte NO_UTF_8 = (byte) 0xFF;

    private static GatewayVenue venue;

    @BeforeAll
    static void open() {
        venue = new GatewayVenue();
    }

    @AfterAll
    static void close() {
        venue.close();
    }

    @Test
    void aCharacterThatIsSplitBetweenPartsOfAMessageArrivesWhole() throws IOException {
        byte[] request = REQUEST.getBytes(StandardCharsets.UTF_8);
        try (RawClient client = new RawClient(venue)) {
            for (int split = 1; split < request.length; split++) {
                client.sendTextIn2(request, split);
                assertThat(client.read()).contains("\"id\":\"算力\"", "\"result\"");
            }
        }
    }

    @Test
    void brokenTextClosesAWebSocket() throws IOException {
        byte[] request = REQUEST.getBytes(StandardCharsets.UTF_8);
        request[REQUEST.indexOf('算')] = NO_UTF_8;
        try (RawClient client = new RawClient(venue)) {
            client.sendText(request);
            assertThat(client.read()).isEqualTo("1007");
        }
    }

    @Test
    void brokenTextIsRefusedOverHttp() throws Exception {
        byte[] request = REQUEST.getBytes(StandardCharsets.UTF_8);
        request[REQUEST.indexOf('算')] = NO_UTF_8;
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI api = URI.create(venue.url() + "/api/v2");
            HttpRequest body = HttpRequest.newBuilder(api)
                    .POST(BodyPublishers.ofByteArray(request))
                    .build();
            assertThat(http.send(body, BodyHandlers.ofString()).body()).contains("parse_error", "UTF-8");
            HttpRequest query = HttpRequest.newBuilder(URI.create(api + "/public/ticker?instrument_name=%FF"))
                    .build();
            assertThat(http.send(query, BodyHandlers.ofString()).body()).contains("parse_error", "UTF-8");
        }
    }
}
