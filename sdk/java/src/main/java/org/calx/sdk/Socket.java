package org.calx.sdk;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/** One WebSocket, from its opening to its loss. One thread at a time may call. */
final class Socket implements WebSocket.Listener {
    /** Completes when the connection ends. */
    final CompletableFuture<Void> lost = new CompletableFuture<>();

    private final BiConsumer<String, JsonNode> notifications;
    private final Map<Long, CompletableFuture<JsonNode>> pending = new ConcurrentHashMap<>();
    private final StringBuilder text = new StringBuilder();
    private volatile WebSocket socket;
    private long lastId;

    Socket(BiConsumer<String, JsonNode> notifications) {
        this.notifications = notifications;
    }

    void open(HttpClient http, URI gateway) throws IOException, InterruptedException {
        URI address = URI.create(gateway.resolve("/ws/api/v2").toString().replaceFirst("http", "ws"));
        socket = await(http.newWebSocketBuilder().buildAsync(address, this));
    }

    /** @throws RejectedException if the answer is an error */
    JsonNode call(String method, Object params) throws IOException, InterruptedException {
        CompletableFuture<JsonNode> answer = new CompletableFuture<>();
        long id = ++lastId;
        pending.put(id, answer);
        try {
            await(socket.sendText(Json.request(id, method, Json.params(params)), true));
            if (lost.isDone()) {
                throw new IOException("the connection was lost");
            }
            JsonNode message = await(answer);
            if (message.has("error")) {
                throw new RejectedException(message.get("error"));
            }
            return message.path("result");
        } finally {
            pending.remove(id);
        }
    }

    private static <T> T await(Future<T> future) throws IOException, InterruptedException {
        try {
            return future.get(HttpTransport.ANSWER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(e);
        }
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
        text.append(part);
        if (last) {
            JsonNode message = Json.MAPPER.readTree(text.toString());
            text.setLength(0);
            CompletableFuture<JsonNode> answer = pending.get(message.path("id").asLong(0));
            if (answer != null) {
                answer.complete(message);
            } else if (message.path("params").has("channel") && !lost.isDone()) {
                notifications.accept(message.at("/params/channel").asString(), message.at("/params/data"));
            }
        }
        from.request(1);
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        onError(from, new IOException("closed with code " + code + " " + reason));
        return null;
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        lost.complete(null);
        pending.values().forEach(answer -> answer.completeExceptionally(error));
    }

    void close() {
        onError(socket, new IOException("closed"));
        if (socket != null) {
            socket.abort();
        }
    }
}
