package org.calx.federation;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A provider's connection to the {@link Coordinator}. */
public final class CoordinatorClient implements AutoCloseable {
    private static final int MAX_REASON_BYTES = 300;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI url;
    private final Duration timeout;

    /** @param timeout for each step, including the wait for the other providers */
    public CoordinatorClient(URI coordinator, Duration timeout) {
        url = URI.create(coordinator.toString().replaceFirst("/+$", "") + Coordinator.PATH);
        this.timeout = timeout;
    }

    /** Takes a provider through the open step. @throws RoundFailure if the coordinator rejects it or cannot be reached */
    public void step(Party party) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(url)
                .timeout(timeout)
                .POST(HttpRequest.BodyPublishers.ofByteArray(JsonMapper.shared().writeValueAsBytes(party.send())))
                .build();
        try {
            party.receive(read(http.send(request, HttpResponse.BodyHandlers.ofInputStream())));
        } catch (IOException e) {
            String cause = e.getMessage() == null ? "no connection" : e.getMessage();
            throw new RoundFailure("the coordinator at " + url + " did not respond: " + cause, e);
        } catch (JacksonException e) {
            throw new RoundFailure(url + " is not a federation coordinator", e);
        }
    }

    private static List<Message> read(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = response.body()) {
            if (response.statusCode() != 200) {
                String reason = new String(body.readNBytes(MAX_REASON_BYTES), StandardCharsets.UTF_8);
                throw new RoundFailure(
                        "the coordinator answered " + response.statusCode() + ": " + reason.replaceAll("\\p{C}", " "));
            }
            byte[] json = body.readNBytes(Plan.MAX_PROVIDERS * Coordinator.MAX_MESSAGE_BYTES);
            Message[] messages = JsonMapper.shared().readValue(json, Message[].class);
            return messages == null ? List.of() : Arrays.asList(messages);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
