package org.calx.gateway.internal.fanout;

import io.helidon.http.HeaderNames;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.calx.api.internal.env.Environment;
import org.calx.gateway.internal.port.WebPort;
import org.calx.gateway.session.Shares;
import org.calx.gateway.web.WebSocketUpgrade;

/** Passes a relay's HTTP requests upstream: the page, calls and bulk data. */
final class HttpProxy {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /** The headers that each hop sets itself. */
    private static final Pattern OWN_HEADERS = Pattern.compile(
            "(?i)connection|keep-alive|upgrade|expect|host|te|http2-settings|content-length|(accept|transfer)-encoding|x-forwarded-for");

    /** Each open request takes one of the gateway's connections, which its own clients need too. */
    static final int MAX_OPEN_REQUESTS = 512;

    private final Shares places;
    private final WebPort port;

    HttpProxy(int maxClients, WebPort port) {
        this.port = port;
        places = new Shares(Math.min(maxClients, MAX_OPEN_REQUESTS));
    }

    void pass(Upstream upstream, String address, ServerRequest request, ServerResponse response)
            throws IOException, InterruptedException {
        if (!places.take(address, 1)) {
            response.status(Status.SERVICE_UNAVAILABLE_503)
                    .header(HeaderNames.RETRY_AFTER, "1")
                    .send("too many open requests\n");
            return;
        }
        try {
            port.setBusy(true);
            exchange(upstream, address, request, response);
        } finally {
            port.setBusy(false);
            places.give(address, 1);
        }
    }

    private static void exchange(Upstream upstream, String address, ServerRequest request, ServerResponse response)
            throws IOException, InterruptedException {
        HttpResponse<InputStream> answer;
        try {
            answer =
                    upstream.http.send(copy(request, upstream.url, address), HttpResponse.BodyHandlers.ofInputStream());
        } catch (IllegalArgumentException _) {
            response.status(Status.BAD_REQUEST_400).send("the URL or a header is malformed\n");
            return;
        } catch (IOException _) {
            response.status(Status.BAD_GATEWAY_502)
                    .header(HeaderNames.CONNECTION, "close")
                    .send("no answer from the gateway; a command may have taken effect\n");
            throw new CloseConnectionException("another thread may still read the body");
        }
        response.status(answer.statusCode());
        answer.headers().map().forEach((name, values) -> {
            if (!OWN_HEADERS.matcher(name).matches()) {
                response.header(HeaderNames.create(name), values.toArray(String[]::new));
            }
        });
        answer.headers().firstValueAsLong("content-length").ifPresent(response::contentLength);
        try (InputStream body = answer.body()) {
            byte[] start = body.readNBytes(Packet.WINDOW_BYTES);
            if (start.length < Packet.WINDOW_BYTES) {
                response.send(start);
                return;
            }

            // Left open after a failure, so that a part of an answer does not look complete.
            OutputStream out = response.outputStream();
            out.write(start);
            body.transferTo(out);
            out.close();
        }
    }

    private static HttpRequest copy(ServerRequest request, URI upstream, String address) {
        String query = request.prologue().query().rawValue();
        String path = request.prologue().uriPath().rawPath().replaceFirst("^/?", "/");
        HttpRequest.Builder copy =
                HttpRequest.newBuilder(URI.create(upstream + path + (query.isEmpty() ? "" : "?" + query)));
        request.headers().stream()
                .filter(header -> !OWN_HEADERS.matcher(header.name()).matches())
                .forEach(header -> copy.header(header.name(), header.values()));
        copy.method(request.prologue().method().text(), new SingleUseBody(request));
        copy.setHeader(WebSocketUpgrade.RELAY_HEADER, "1");
        return copy.header("X-Forwarded-For", address).timeout(TIMEOUT).build();
    }

    /**
     * The JDK repeats a GET whose answer is lost, but a GET can enter an order. It asks for the length before each attempt, which is the
     * only place to stop the second one.
     */
    private static final class SingleUseBody implements HttpRequest.BodyPublisher {
        private final ServerRequest request;
        private final AtomicBoolean isUsed = new AtomicBoolean();

        SingleUseBody(ServerRequest request) {
            this.request = request;
        }

        @Override
        public long contentLength() {
            if (isUsed.getAndSet(true)) {
                throw new IllegalStateException("the request was sent already");
            }
            return request.content().hasEntity()
                    ? request.headers().contentLength().orElse(-1)
                    : 0;
        }

        /** Reads on its own thread. On the JDK's, a slow body holds back the headers by which the gateway counts the connection. */
        @Override
        public void subscribe(Flow.Subscriber<? super ByteBuffer> subscriber) {
            SubmissionPublisher<ByteBuffer> parts = new SubmissionPublisher<>(Thread::startVirtualThread, 1);
            parts.subscribe(subscriber);
            Environment.start(Thread.ofVirtual().unstarted(() -> publish(parts)));
        }

        private void publish(SubmissionPublisher<ByteBuffer> parts) {
            try {
                InputStream body = request.content().inputStream();
                byte[] part = body.readNBytes(Packet.WINDOW_BYTES);
                while (part.length > 0) {
                    // Reads ahead, so that the body has ended before the answer can come.
                    ByteBuffer full = ByteBuffer.wrap(part);
                    part = body.readNBytes(Packet.WINDOW_BYTES);
                    if (parts.offer(full, TIMEOUT.toSeconds(), TimeUnit.SECONDS, null) < 0) {
                        throw new IOException("the upstream does not read");
                    }
                }
                parts.close();
            } catch (IOException | RuntimeException e) {
                parts.closeExceptionally(e);
            }
        }
    }
}
