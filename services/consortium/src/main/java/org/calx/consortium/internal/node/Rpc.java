package org.calx.consortium.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.calx.consortium.LedgerJson;
import org.calx.support.Http;
import tools.jackson.databind.JsonNode;

/** The engine's JSON-RPC. */
public final class Rpc implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long MAX_REPLY_BYTES = 32 << 20;

    private final URI uri;
    private final Http http = new Http(TIMEOUT, MAX_REPLY_BYTES);

    /** The engine has answered with an error. */
    static final class Refused extends IOException {
        private static final long serialVersionUID = 1;

        Refused(String message) {
            super(message);
        }
    }

    /** It connects at the first call. */
    public Rpc(URI uri) {
        this.uri = uri;
    }

    /** The request for a method, whose parameters are all texts. */
    public static Map<String, Object> request(String method, Map<String, String> params) {
        return Map.of("jsonrpc", "2.0", "id", 1, "method", method, "params", params);
    }

    /** The result of a method. */
    public JsonNode call(String method, Map<String, String> params) throws IOException {
        JsonNode reply = post(request(method, params));
        if (!reply.has("result")) {
            throw new Refused("the node at " + uri + " refused " + method + ": "
                    + reply.path("error").path("data").asString(""));
        }
        return reply.get("result");
    }

    /** The whole reply to a request, or to a list of them. */
    public JsonNode post(Object request) throws IOException {
        try {
            return LedgerJson.tree(
                    http.send(Http.postJson(uri, LedgerJson.write(request).getBytes(UTF_8)))
                            .text());
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("no ledger node answers at " + uri, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
