package org.calx.records.home;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** A customer's webhook server on a free local port. */
final class Receiver implements AutoCloseable {
    final List<Post> posts = new CopyOnWriteArrayList<>();

    /** The status of its answers. A redirect leads to {@code /elsewhere}. */
    volatile int status = 204;

    /** Answers wait for it. */
    volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private final HttpServer server;

    record Post(String path, String id, long timeS, String signature, String body) {
        JsonNode json() {
            return ApiJson.MAPPER.readTree(body);
        }
    }

    Receiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> {
            Headers headers = exchange.getRequestHeaders();
            posts.add(new Post(
                    exchange.getRequestURI().getPath(),
                    headers.getFirst("webhook-id"),
                    Long.parseLong(headers.getFirst("webhook-timestamp")),
                    headers.getFirst("webhook-signature"),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            gate.join();
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
    }

    String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        gate.complete(null);
        server.stop(0);
    }
}
