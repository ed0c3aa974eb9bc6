package org.calx.gateway.forward;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.service.method.ApiJson;
import org.calx.service.method.ServiceDeclaration;
import org.calx.service.method.Wire;
import org.calx.support.tls.HostTls;
import tools.jackson.databind.JsonNode;

/** Follows the stream of a service's active instance, and reconnects until its thread is interrupted. */
final class ServiceStream implements Runnable {
    private static final System.Logger LOG = System.getLogger(ServiceStream.class.getName());
    private static final Duration RETRY_DELAY = Duration.ofMillis(250);
    private static final int MAX_SILENCE_MS = 10_000;

    private final ServiceEndpoint endpoint;
    private final Listener listener;
    private boolean outageLogged;

    /** A service that starts together with the gateway gets five minutes before its absence is logged. */
    private long quietUntilNs = Environment.nanoTime() + TimeUnit.MINUTES.toNanos(5);

    /** Called on the stream's thread. */
    interface Listener {
        void connected(URI url, ServiceDeclaration declaration, Wire.Standing standing) throws InterruptedException;

        void message(Wire.Message message) throws InterruptedException;

        void disconnected();
    }

    ServiceStream(ServiceEndpoint endpoint, Listener listener) {
        this.endpoint = endpoint;
        this.listener = listener;
    }

    @Override
    public void run() {
        Waits.repeat(RETRY_DELAY, this::tryEachInstance);
    }

    private void tryEachInstance() throws InterruptedException {
        StringBuilder problems = new StringBuilder();
        for (URI url : endpoint.urls()) {
            try {
                follow(url);
                problems.append("; ").append(url).append(": it ended the stream");
            } catch (IOException | RuntimeException e) {
                problems.append("; ").append(url).append(": ").append(e.getMessage());
            }
        }
        if (!outageLogged
                && Environment.nanoTime() - quietUntilNs >= 0
                && !Thread.currentThread().isInterrupted()) {
            LOG.log(System.Logger.Level.WARNING, "service " + endpoint.name() + " is unavailable" + problems);
            outageLogged = true;
        }
    }

    private void follow(URI url) throws IOException, InterruptedException {
        // Unlike HttpClient, this has a timeout for each read, which is what notices a frozen service.
        HttpURLConnection http = HostTls.open(url.resolve(Wire.STREAM_PATH));
        http.setRequestProperty("Authorization", "Bearer " + endpoint.token());
        http.setInstanceFollowRedirects(false);
        http.setConnectTimeout((int) Services.CONNECT_TIMEOUT.toMillis());
        http.setReadTimeout(MAX_SILENCE_MS);
        int status = 0;
        try {
            status = http.getResponseCode();
            switch (status) {
                case HttpURLConnection.HTTP_OK ->
                    read(url, new BufferedReader(new InputStreamReader(http.getInputStream(), StandardCharsets.UTF_8)));
                case HttpURLConnection.HTTP_UNAUTHORIZED ->
                    throw new IOException("it rejects the token; give it and the gateway the same one");
                case HttpURLConnection.HTTP_UNAVAILABLE -> throw new IOException("it is starting, or a standby");
                default -> throw new IOException("HTTP status " + status + "; check the URL");
            }
        } finally {
            // A standby is asked again at once, and each new connection to another host costs a TLS handshake.
            if (status != HttpURLConnection.HTTP_UNAVAILABLE || http.getContentLength() != 0) {
                http.disconnect();
            }
        }
    }

    private void read(URI url, BufferedReader lines) throws IOException, InterruptedException {
        String first = lines.readLine();
        if (first == null) {
            return;
        }
        JsonNode declared = ApiJson.MAPPER.readTree(first);
        ServiceDeclaration declaration = ApiJson.MAPPER.treeToValue(declared, ServiceDeclaration.class);
        Wire.Standing standing = declared.optional(Wire.Standing.FIELD)
                .map(field -> ApiJson.MAPPER.treeToValue(field, Wire.Standing.class))
                .orElse(Wire.Standing.ANY);
        if (!declaration.name().equals(endpoint.name())) {
            throw new IOException("it is the service " + declaration.name() + "; check the URL");
        }
        LOG.log(System.Logger.Level.INFO, "service " + endpoint.name() + " is available at " + url);
        outageLogged = false;
        quietUntilNs = Environment.nanoTime();
        try {
            listener.connected(url, declaration, standing);
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isEmpty()) {
                    listener.message(ApiJson.MAPPER.readValue(line, Wire.Message.class));
                }
            }
        } finally {
            listener.disconnected();
        }
    }
}
