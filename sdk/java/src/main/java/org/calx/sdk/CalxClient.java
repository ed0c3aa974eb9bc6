package org.calx.sdk;

import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client of one gateway. It is thread-safe, and its calls block.
 *
 * <p>Every call throws {@link RejectedException} if the venue rejects it, {@link OutcomeUnknownException} if it got no answer, and
 * {@link CalxException} if the gateway cannot be reached. A request that was not executed, as at a rate limit, is sent again with
 * backoff. After a lost answer only queries and idempotent requests are.
 */
public final class CalxClient implements AutoCloseable {
    private static final Pattern QUERY = Pattern.compile("\\w+/(\\w+\\.)?(get|list)_\\w+");

    private final HttpTransport transport;

    /** A client of the public methods, for a gateway such as {@code https://HOST:PORT}. */
    public CalxClient(String url) {
        this(builder(url));
    }

    /** A client that signs with an API key. The clock must be within 60 s of the gateway's. */
    public CalxClient(String url, String clientId, String clientSecret) {
        this(builder(url).credentials(Credentials.secret(clientId, clientSecret)));
    }

    private CalxClient(Builder builder) {
        HttpClient http = builder.http != null
                ? builder.http
                : HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(Duration.ofSeconds(10))
                        .build();
        transport = new HttpTransport(http, builder.gateway, builder.credentials, builder.retryFor);
    }

    /** @throws IllegalArgumentException unless the URL is like {@code https://HOST:PORT} */
    public static Builder builder(String url) {
        return new Builder(url);
    }

    /**
     * Calls any method and returns its JSON result.
     *
     * @param params a record, a map or a JSON object, or null; names become snake case, and absent values are left out
     */
    public JsonNode call(String method, Object params) {
        ObjectNode tree = Json.params(params);
        return transport.call(method, tree, QUERY.matcher(method).matches() || tree.hasNonNull("client_order_id"));
    }

    /** Calls any method and reads its result as a record of the caller's. Fields that the record lacks are skipped. */
    public <R> R call(String method, Object params, Class<R> result) {
        return Json.MAPPER.treeToValue(call(method, params), result);
    }

    /** Calls a method whose result is a list. */
    public <R> List<R> callList(String method, Object params, Class<R> element) {
        return Json.MAPPER.readerForListOf(element).readValue(call(method, params));
    }

    /** Calls a method that is safe to repeat, such as one that takes an id of the caller's. A lost answer is retried too. */
    public <R> R callIdempotent(String method, Object params, Class<R> result) {
        return Json.MAPPER.treeToValue(transport.call(method, Json.params(params), true), result);
    }

    @Override
    public void close() {
        // HTTP connections close when they are idle.
    }

    /** The settings of a client. */
    public static final class Builder {
        private final URI gateway;
        private Credentials credentials;
        private Duration retryFor = Duration.ofSeconds(30);
        private HttpClient http;

        private Builder(String url) {
            gateway = URI.create(url);
            if (gateway.getHost() == null || !List.of("http", "https").contains(String.valueOf(gateway.getScheme()))) {
                throw new IllegalArgumentException("the URL must be like https://HOST:PORT, not " + url);
            }
        }

        public Builder credentials(Credentials key) {
            credentials = key;
            return this;
        }

        /** How long a call is retried; 30 s by default. Zero sends each request once. */
        public Builder retryFor(Duration duration) {
            retryFor = duration;
            return this;
        }

        /** An HTTP client of the caller's, for a proxy or a private certificate authority. */
        public Builder httpClient(HttpClient client) {
            http = client;
            return this;
        }

        public CalxClient build() {
            return new CalxClient(this);
        }
    }
}
