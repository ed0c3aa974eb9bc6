package org.calx.testkit.process;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** An S3 server with the one bucket {@code files}, for small objects. It checks no signature. */
public final class MemoryBucket implements AutoCloseable {
    /** By key. */
    public final Map<String, byte[]> objects = new ConcurrentSkipListMap<>();

    private final HttpServer server;
    private volatile String modified = "";
    private volatile Predicate<String> isDenied = _ -> false;

    /** Listens at a free port of this machine. */
    public MemoryBucket() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/files", exchange -> {
            try (exchange) {
                answer(exchange);
            }
        });
        server.start();
    }

    /** Its URL. */
    public String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Rejects the requests that match, each given as {@code VERB KEY}. */
    public void deny(Predicate<String> requests) {
        isDenied = requests;
    }

    /** Lists every object as written at this time. */
    public void dateAll(Instant time) {
        modified = "<LastModified>" + time + "</LastModified>";
    }

    private void answer(HttpExchange exchange) throws IOException {
        String key = exchange.getRequestURI().getPath().replaceFirst("/files/?", "");
        String verb = exchange.getRequestMethod();
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (isDenied.test(verb + " " + key)) {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_FORBIDDEN, -1);
        } else if (key.isEmpty()) {
            send(
                    exchange,
                    HttpURLConnection.HTTP_OK,
                    list(exchange.getRequestURI().getQuery().replaceFirst(".*prefix=", "")));
        } else if ("GET".equals(verb)) {
            byte[] content = objects.get(key);
            send(
                    exchange,
                    content == null ? HttpURLConnection.HTTP_NOT_FOUND : HttpURLConnection.HTTP_PARTIAL,
                    content);
        } else {
            objects.compute(key, (_, _) -> "PUT".equals(verb) ? body : null);
            send(exchange, HttpURLConnection.HTTP_OK, null);
        }
    }

    private byte[] list(String prefix) {
        return objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith(prefix))
                .map(object -> "<Contents><Key>%s</Key><Size>%d</Size>%s</Contents>"
                        .formatted(object.getKey(), object.getValue().length, modified))
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static void send(HttpExchange exchange, int status, byte[] content) throws IOException {
        exchange.sendResponseHeaders(status, content == null ? -1 : content.length);
        exchange.getResponseBody().write(content == null ? new byte[0] : content);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
