package org.calx.acceptance.simulator.venue;

import java.net.URI;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.grid.client.RpcException;
import org.calx.service.method.ApiJson;
import org.calx.support.transport.HttpTransport;
import tools.jackson.databind.JsonNode;

/** One call over a WebSocket of its own, as operators' methods need. It runs on a simulated thread. */
final class SocketCall implements WebSocket.Listener {
    private static final long TIMEOUT_S = 15;

    private CompletableFuture<JsonNode> reply = new CompletableFuture<>();

    private SocketCall() {}

    /**
     * Signs in with the parameters of {@code public/auth}, if there are any, and calls a method.
     *
     * @throws RpcException if the venue rejects the call or does not answer
     */
    static JsonNode call(String httpUrl, Map<String, String> login, String method, JsonNode params) {
        SocketCall call = new SocketCall();
        WebSocket socket = await(Environment.transport(HttpTransport.class)
                .orElseThrow()
                .client()
                .newWebSocketBuilder()
                .connectTimeout(Duration.ofSeconds(TIMEOUT_S))
                .buildAsync(URI.create(httpUrl.replaceFirst("http", "ws") + "/ws/api/v2"), call));
        try {
            if (!login.isEmpty()) {
                call.send(socket, "public/auth", login);
            }
            return call.send(socket, method, params);
        } finally {
            socket.abort();
        }
    }

    private JsonNode send(WebSocket socket, String method, Object params) {
        reply = new CompletableFuture<>();
        socket.sendText(
                ApiJson.MAPPER.writeValueAsString(
                        Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params)),
                true);
        JsonNode answer = await(reply);
        if (answer.has("error")) {
            throw new RpcException(
                    answer.at("/error/message").asString(),
                    answer.at("/error/data").path("reason").asString(""));
        }
        return answer.get("result");
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
        reply.complete(ApiJson.MAPPER.readTree(text.toString()));
        return null;
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return Waits.get(result, TIMEOUT_S, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new RpcException(RpcException.NO_ANSWER, "the gateway's WebSocket does not answer");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
