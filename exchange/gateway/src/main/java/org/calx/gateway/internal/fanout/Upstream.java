package org.calx.gateway.internal.fanout;

import io.helidon.websocket.WsCloseCodes;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.calx.api.internal.env.Environment;
import org.calx.gateway.internal.fanout.Packet.Kind;
import org.calx.gateway.internal.io.SocketLoop;
import org.calx.gateway.session.Shares;
import org.calx.gateway.web.WebSocketUpgrade;
import org.calx.model.SessionEnd;

/** One connection of a relay to the gateway or relay that it follows. Its streams belong to the loop's thread. */
final class Upstream implements WebSocket.Listener {
    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);
    private static final int MAX_UNREAD_PACKETS = 1_024;

    final URI url;
    final HttpClient http;
    /** Completes with the first answer to a probe. */
    final CompletableFuture<Void> ready = new CompletableFuture<>();
    /** Completes with the reason why the connection has ended. */
    final CompletableFuture<String> ended = new CompletableFuture<>();

    private final SocketLoop loop;
    private final Map<Long, Consumer<Packet>> streams = new HashMap<>();
    private final Shares queuedBytes = new Shares(2L * Packet.CONGESTED_BYTES);
    private ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private CompletableFuture<WebSocket> sent;
    private long lastStream;
    private volatile long readyNs = Environment.nanoTime();

    Upstream(URI url, HttpClient http, SocketLoop loop) {
        this.url = url;
        this.http = http;
        this.loop = loop;
        streams.put(lastStream, _ -> {
            readyNs = Environment.nanoTime();
            ready.complete(null);
        });
        URI address = URI.create(url.toString().replaceFirst("http", "ws") + RelayServer.PATH);
        sent = http.newWebSocketBuilder()
                .header(WebSocketUpgrade.RELAY_HEADER, "1")
                .buildAsync(address, this);
    }

    /** Asks whether the upstream is ready, and gives up on one that has not been for too long. */
    void probe() {
        send(Packet.of(Kind.PROBE, 0, ""));
        if (Environment.nanoTime() - readyNs > MAX_SILENCE.toNanos()) {
            ended.complete("it was silent or not ready for " + MAX_SILENCE.toSeconds() + " s");
        }
    }

    /** Opens a stream, and returns its number. */
    long open(Kind kind, String name, Consumer<Packet> reader) {
        streams.put(++lastStream, reader);
        send(Packet.of(kind, lastStream, name));
        return lastStream;
    }

    void end(long stream, SessionEnd how) {
        if (streams.remove(stream) != null) {
            send(Packet.of(Kind.END, stream, how));
        }
    }

    /** Queues a packet. The result completes when it is written. Any thread may call it. */
    synchronized CompletableFuture<?> send(Packet packet) {
        byte[] bytes = packet.encode();
        sent = sent.thenCompose(socket -> socket.sendBinary(ByteBuffer.wrap(bytes), true))
                .whenComplete((socket, failure) -> {
                    if (failure != null) {
                        onError(socket, failure.getCause());
                    }
                });
        return sent;
    }

    /** Counts a request in its address's share until the packets ahead of it are written. False if that share is full. */
    synchronized boolean admit(String address, int bytes) {
        boolean hasRoom = queuedBytes.take(address, bytes);
        if (hasRoom) {
            sent = sent.whenComplete((_, _) -> queuedBytes.give(address, bytes));
        }
        return hasRoom;
    }

    @Override
    public void onOpen(WebSocket socket) {
        ended.thenRun(socket::abort);
        socket.request(MAX_UNREAD_PACKETS);
    }

    @Override
    public CompletionStage<?> onBinary(WebSocket socket, ByteBuffer data, boolean isLast) {
        byte[] part = new byte[data.remaining()];
        data.get(part);
        parts.writeBytes(part);
        if (isLast) {
            Packet packet = Packet.decode(parts.toByteArray());
            parts = new ByteArrayOutputStream();
            loop.post(() -> streams.getOrDefault(packet.stream(), _ -> {}).accept(packet));
        }
        loop.post(() -> socket.request(1));
        return null;
    }

    @Override
    public CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        boolean isUntrusted = code == WsCloseCodes.CANNOT_ACCEPT;
        ended.complete(isUntrusted ? "its trusted-proxies must list this relay" : "closed with " + code + " " + reason);
        return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        ended.complete(
                error instanceof WebSocketHandshakeException refused
                        ? "it answers HTTP " + refused.getResponse().statusCode() + "; is this its API's port?"
                        : String.valueOf(error));
    }
}
