package org.calx.lab.chaos;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client's WebSocket at a gateway. It answers pings by itself; thread-safe. */
final class TraderSocket implements AutoCloseable, WebSocket.Listener {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final int TOO_MANY_REQUESTS = 10_028;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PATIENCE_SECONDS = 180;

    private final Map<Long, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final StringBuilder text = new StringBuilder();
    private final WebSocket socket;

    /** Connects. @param url the gateway's, {@code http://host:port} */
    TraderSocket(HttpClient http, String url) {
        socket = http.newWebSocketBuilder()
                .buildAsync(URI.create(url.replaceFirst("^http", "ws") + "/ws/api/v2"), this)
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Signs in with a key. */
    public void signIn(String keyId, String secret) {
        call("public/auth", Map.of("grant_type", "client_credentials", "client_id", keyId, "client_secret", secret));
    }

    /**
     * Calls a method, again for as long as the gateway says that there are too many requests.
     *
     * @return its result
     * @throws IllegalStateException if the answer is an error
     */
    public JsonNode call(String method, Map<String, ?> parameters) {
        return resultOf(method, answerTo(method, parameters));
    }

    /** Calls a method as {@link #call} does, and returns empty if it is rejected with the error of this name. */
    Optional<JsonNode> callUnless(String error, String method, Map<String, ?> parameters) {
        JsonNode answer = answerTo(method, parameters);
        return error.equals(answer.at("/error/message").asString(""))
                ? Optional.empty()
                : Optional.of(resultOf(method, answer));
    }

    private JsonNode answerTo(String method, Map<String, ?> parameters) {
        JsonNode answer = send(method, parameters);
        while (answer.at("/error/code").asInt() == TOO_MANY_REQUESTS) {
            LockSupport.parkNanos(RETRY_NS);
            answer = send(method, parameters);
        }
        return answer;
    }

    private static JsonNode resultOf(String method, JsonNode answer) {
        if (!answer.has("result")) {
            throw new IllegalStateException(method + ": " + answer);
        }
        return answer.get("result");
    }

    /** Whether orders are taken in all markets, and there are some. */
    public boolean isMarketOpen() {
        JsonNode phases = call("public/calx.get_venue", Map.of()).path("phases");
        return !phases.isEmpty()
                && phases.valueStream().allMatch(phase -> phase.asString().equals("open"));
    }

    private JsonNode send(String method, Map<String, ?> parameters) {
        long id = lastId.incrementAndGet();
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        waiting.put(id, answer);
        String request =
                JSON.writeValueAsString(Map.of("jsonrpc", "2.0", "id", id, "method", method, "params", parameters));
        socket.sendText(request, true).join();
        return answer.orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }

    @Override
    public CompletionStage<?> onText(WebSocket webSocket, CharSequence data, boolean last) {
        text.append(data);
        if (last) {
            JsonNode json = JSON.readTree(text.toString());
            text.setLength(0);
            CompletableFuture<JsonNode> answer = waiting.remove(json.path("id").asLong());
            if (answer != null) {
                answer.complete(json);
            }
        }
        webSocket.request(1);
        return null;
    }

    /** Breaks the connection without a word. */
    @Override
    public void close() {
        socket.abort();
    }
}
