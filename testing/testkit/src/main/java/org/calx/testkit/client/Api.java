package org.calx.testkit.client;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The API over HTTP for one key. */
public final class Api implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final HttpClient http;
    private final String url;
    private final String authorization;

    /** @param key {@code NAME CLIENT_ID CLIENT_SECRET}, as the demo prints it */
    public Api(String url, String key) {
        this(url, key, HttpClient.newHttpClient());
    }

    /** The same through a client of the test's own, such as one that trusts its certificate. */
    public Api(String url, String key, HttpClient http) {
        this.http = http;
        this.url = url;
        String[] parts = key.split(" ");
        String credentials = parts[1] + ":" + parts[2];
        authorization = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
    }

    /** The result of a method, which must succeed. */
    public JsonNode result(String methodAndQuery) {
        JsonNode answer = call(methodAndQuery);
        if (!answer.has("result")) {
            throw new AssertionError(methodAndQuery + " failed: " + answer);
        }
        return answer.get("result");
    }

    /** The whole answer, with a result or an error. */
    public JsonNode call(String methodAndQuery) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/v2/" + methodAndQuery))
                .header("Authorization", authorization)
                .build();
        String body = http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
        return JSON.readTree(body);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
