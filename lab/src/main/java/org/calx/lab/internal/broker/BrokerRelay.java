package org.calx.lab.internal.broker;

import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.calx.gateway.internal.demo.DemoTour.BrokerAnswer;
import org.calx.gateway.internal.demo.DemoTour.BrokerCall;
import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the HTTP API of the demo's broker with its operator's key, which never reaches the page. */
public final class BrokerRelay implements AutoCloseable {
    private static final Set<String> METHODS = Set.of("GET", "POST", "PUT", "DELETE");

    /** A resource or one order, with an optional query. No segment is only dots, so it cannot leave {@code /api/}. */
    private static final Pattern PATH =
            Pattern.compile("([a-z-]+|orders/(?!\\.+(\\?|$))[\\w.~!*'()%-]+)(\\?[\\w.=&%-]*)?");

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String url;
    private final String key;

    /**
     * Creates a relay.
     *
     * @param url the broker's address, without a path
     * @param key the operator's {@code name:secret}
     */
    public BrokerRelay(String url, String key) {
        this.url = url;
        this.key = key;
    }

    /**
     * Passes a call on. An answer that is not JSON, such as a statement in CSV, becomes a string.
     *
     * @throws IllegalArgumentException if the method or the path cannot be one of the broker's API
     */
    public CompletableFuture<BrokerAnswer> relay(BrokerCall call) {
        if (!METHODS.contains(call.method()) || !PATH.matcher(call.path()).matches()) {
            throw new IllegalArgumentException(
                    "must be a path of the broker's API, such as desk, with the method GET, POST, PUT or DELETE");
        }
        return send(call.method(), call.path(), call.body().orElse(Map.of()));
    }

    BrokerRelay as(String otherKey) {
        return new BrokerRelay(url, otherKey);
    }

    JsonNode get(String path) {
        return result(send("GET", path, Map.of()));
    }

    JsonNode post(String path, Map<String, ?> body) {
        return result(send("POST", path, body));
    }

    private CompletableFuture<BrokerAnswer> send(String method, String path, Map<String, ?> body) {
        String text = body.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(body);
        HttpRequest request = HttpRequest.newBuilder(URI.create(url + "/api/" + path))
                .header("Authorization", "Bearer " + key)
                .timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.ofString(text))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(BrokerRelay::answer);
    }

    private static BrokerAnswer answer(HttpResponse<String> response) {
        boolean isJson = response.headers().allValues("Content-Type").contains("application/json");
        JsonNode body =
                isJson ? Json.parse(response.body()) : JsonMapper.shared().valueToTree(response.body());
        return new BrokerAnswer(response.statusCode(), body);
    }

    private static JsonNode result(CompletableFuture<BrokerAnswer> call) {
        BrokerAnswer answer = call.join();
        if (answer.status() >= HttpURLConnection.HTTP_BAD_REQUEST) {
            throw new IllegalStateException(answer.body().at("/error/message").asString("the broker has failed"));
        }
        return answer.body();
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
