package org.calx.app.internal;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import tools.jackson.databind.json.JsonMapper;

/** The WebSocket of a {@link TrainingRun}. It waits for each answer and ignores it. */
final class TrainingSocket implements WebSocket.Listener, AutoCloseable {
    private final HttpClient http =
            HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
    private final WebSocket socket;
    private volatile CompletableFuture<Void> answered = new CompletableFuture<>();

    TrainingSocket(URI url) {
        socket = http.newWebSocketBuilder().buildAsync(url, this).join();
    }

    void call(String method, Map<String, ?> params) {
        answered = new CompletableFuture<>();
        socket.sendText(
                        JsonMapper.shared().writeValueAsString(Map.of("id", 1, "method", method, "params", params)),
                        true)
                .join();
        answered.join();
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean isLast) {
        if (isLast) {
            answered.complete(null);
        }
        return WebSocket.Listener.super.onText(from, text, isLast);
    }

    @Override
    public void onError(WebSocket from, Throwable error) {
        answered.completeExceptionally(error);
    }

    @Override
    public void close() {
        socket.abort();
        http.shutdownNow();
    }
}
