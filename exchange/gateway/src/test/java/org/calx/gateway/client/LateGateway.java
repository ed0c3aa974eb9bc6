package org.calx.gateway.client;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import org.calx.api.client.ExchangeClient;
import org.calx.gateway.GatewayServer;

/** A gateway that began in the middle. */
record LateGateway(GatewayServer gateway, ExchangeClient client) implements AutoCloseable {

    String url() {
        return "http://127.0.0.1:" + gateway.port();
    }

    void awaitReady() {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest ready =
                    HttpRequest.newBuilder(URI.create(url() + "/readyz")).build();
            for (int tries = 0; tries < 10_000; tries++) {
                if (http.send(ready, BodyHandlers.discarding()).statusCode() == 200) {
                    return;
                }
            }
            throw new AssertionError("not ready");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        gateway.close();
        client.close();
    }
}
