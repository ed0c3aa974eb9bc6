package org.calx.maker.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.maker.MakerSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraderPageTest {
    private static final String TOKEN = "a-token-of-this-test";
    private static final String EXCHANGE = "https://calx.example";

    @TempDir
    Path folder;

    private final HttpClient client = HttpClient.newHttpClient();
    private final TraderDesk desk =
            new TraderDesk(MakerSettings.usual(List.of("H100")), List.of(), Optional.empty(), Map::of, _ -> {});
    private TraderPage page;

    @BeforeEach
    void start() throws IOException {
        Files.createDirectories(folder.resolve("maker"));
        page = TraderPage.start("127.0.0.1", 0, TOKEN, Set.of(EXCHANGE), folder, Map.of("", desk));
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        page.close();
    }

    private String ask(String path, String token, String body) throws IOException, InterruptedException {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(page.url() + path)).header("Authorization", "Bearer " + token);
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        HttpResponse<String> answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    @Test
    void aChangeNeedsTheTokenAndIsMadeWholeOrNotAtAll() throws IOException, InterruptedException {
        assertThat(ask("/api/desk", "wrong", null)).startsWith("401");
        assertThat(ask("/api/parameters", "wrong", "{\"lots\": 5}")).startsWith("401");
        assertThat(ask("/api/parameters", TOKEN, "{\"lots\": 5, \"slack-ticks\": -1}"))
                .startsWith("400 slack-ticks must be");
        for (String body : List.of("", "[]", "{", "{\"lots\": null}")) {
            assertThat(ask("/api/parameters", TOKEN, body)).startsWith("400 parameters are one JSON object");
        }
        assertThat(ask("/api/parameters?venue=other", TOKEN, "{\"lots\": 5}")).startsWith("404");
        assertThat(desk.settings().lots()).isEqualTo(10);

        assertThat(ask("/api/parameters", TOKEN, "{\"lots\": 5}"))
                .startsWith("200")
                .contains("set lots = 5");
        assertThat(desk.settings().lots()).isEqualTo(5);
    }

    @Test
    void onlyPagesOfTheGivenOriginsMayAskAndTheyNeedTheTokenToo() throws IOException, InterruptedException {
        assertThat(askFrom(EXCHANGE, "OPTIONS")).isEqualTo("200 " + EXCHANGE);
        assertThat(askFrom(EXCHANGE, "GET")).isEqualTo("401 " + EXCHANGE);
        for (String other : List.of("http://calx.example", EXCHANGE + ":8443", EXCHANGE + ".org", "null")) {
            assertThat(askFrom(other, "OPTIONS")).isEqualTo("405 nobody");
            assertThat(askFrom(other, "GET")).isEqualTo("401 nobody");
        }
    }

    /** The status, and who may read the answer. */
    private String askFrom(String origin, String method) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(page.url() + "/api/desk"))
                .header("Origin", origin)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        HttpResponse<Void> answer = client.send(request, HttpResponse.BodyHandlers.discarding());
        return answer.statusCode() + " "
                + answer.headers().firstValue("Access-Control-Allow-Origin").orElse("nobody");
    }

    @Test
    void onlyThePagesFilesAreServed() throws IOException, InterruptedException {
        assertThat(ask("/", "none", null)).startsWith("404 the web page is not built");
        Files.writeString(folder.resolve("maker/maker.html"), "page");
        Files.writeString(folder.resolve("beside.html"), "other");
        assertThat(ask("/", "none", null)).isEqualTo("200 page");
        assertThat(ask("/%2e%2e/beside.html", "none", null)).startsWith("404");
    }
}
