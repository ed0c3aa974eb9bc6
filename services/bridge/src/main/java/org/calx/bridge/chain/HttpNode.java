package org.calx.bridge.chain;

import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.calx.service.method.ApiJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** A node over HTTP. Messages name only its host and port, since providers put their API keys into the path. */
public final class HttpNode implements Node {
    private static final long MAX_REPLY_BYTES = 16 << 20;
    private static final int MAX_ERROR_CHARS = 200;
    private static final int MAX_PORT = 65_535;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI uri;
    private final Duration timeout;

    /** @param timeout for a whole reply @throws IllegalArgumentException if the URL is not one of HTTP */
    public HttpNode(String url, Duration timeout) {
        uri = parse(url);
        this.timeout = timeout;
    }

    /** The message never quotes the URL, which may hold a key. */
    private static URI parse(String url) {
        String rule = "must be a URL such as http://127.0.0.1:8545";
        try {
            URI uri = new URI(url);
            if (url.matches("https?://[^@/]+(/.*)?") && uri.getHost() != null && uri.getPort() <= MAX_PORT) {
                return uri;
            }
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(rule + ": " + e.getReason());
        }
        throw new IllegalArgumentException(rule);
    }

    @Override
    public JsonNode call(String method, Object... params) {
        JsonNode reply = post(ApiJson.MAPPER.writeValueAsBytes(
                Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params)));
        if (reply.hasNonNull("error")) {
            String cause = reply.get("error").toString();
            throw new ChainException(
                    this + " rejects " + method + ": " + cause.substring(0, Math.min(cause.length(), MAX_ERROR_CHARS)),
                    true);
        }
        if (!reply.has("result")) {
            throw new ChainException(this + " has no result for " + method, false);
        }
        return reply.get("result");
    }

    /** A request's own timeout would end with the headers, and a node can stall in the body. */
    private JsonNode post(byte[] body) {
        var reply = HTTP.sendAsync(
                HttpRequest.newBuilder(uri)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_REPLY_BYTES));
        try {
            return ApiJson.MAPPER.readTree(reply.copy()
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join()
                    .body());
        } catch (CompletionException e) {
            reply.cancel(true);
            throw new ChainException(this + " does not answer", false);
        } catch (JacksonException e) {
            throw new ChainException(this + " does not answer in JSON", false);
        }
    }

    @Override
    public String toString() {
        return "the node " + uri.getRawAuthority();
    }
}
