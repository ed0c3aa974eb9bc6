package org.calx.connect.rpc;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.calx.maker.port.Link;

/** One WebSocket. Other threads put what comes into a queue. */
final class WebSocketLink implements Link {
    private static final Duration CONNECT_PATIENCE = Duration.ofSeconds(10);

    private final Queue<Told> inbox = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<WebSocket> opened;
    private CompletableFuture<WebSocket> sending;

    /** Begins to connect. */
    WebSocketLink(HttpClient http, URI url) {
        opened = http.newWebSocketBuilder().connectTimeout(CONNECT_PATIENCE).buildAsync(url, new Listener());
        sending = opened;
        watch();
    }

    private void watch() {
        sending.whenComplete((_, error) -> {
            if (error != null) {
                inbox.add(Told.lost(error));
            }
        });
    }

    @Override
    public Told poll() {
        return inbox.poll();
    }

    /** A WebSocket takes one message after the other. */
    @Override
    public void send(String message) {
        sending = sending.thenCompose(open -> open.sendText(message, true));
        watch();
    }

    /** Closes in order, so that the venue knows that nobody comes back. */
    @Override
    public void close() {
        sending.thenCompose(open -> open.sendClose(WebSocket.NORMAL_CLOSURE, ""))
                .exceptionally(_ -> null)
                .join();
    }

    @Override
    public void abort() {
        opened.thenAccept(WebSocket::abort);
    }

    private final class Listener implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void onOpen(WebSocket from) {
            inbox.add(Told.OPENED);
            from.request(1);
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence data, boolean last) {
            text.append(data);
            if (last) {
                inbox.add(Told.heard(text.toString()));
                text.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            inbox.add(Told.lost("closed by the venue with " + code));
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            inbox.add(Told.lost(error));
        }
    }
}
