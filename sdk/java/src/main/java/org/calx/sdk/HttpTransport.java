package org.calx.sdk;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Signed JSON-RPC requests over HTTP, with retries that never execute a request twice. */
final class HttpTransport {
    /** The venue has not executed the request, so any request may be sent again. */
    private static final Set<String> NOT_EXECUTED = Set.of(
            "too_many_requests", "matching_engine_queue_full", "retry", "system_maintenance", "service_unavailable");

    private static final Set<String> UNANSWERED = Set.of("timed_out", "internal_server_error");
    private static final String PATH = "/api/v2";
    /** The gateway answers within ten seconds, if only with {@code timed_out}. */
    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);

    /** The venue recognises a repeat for 15 minutes, of which five are left for its way there. */
    private static final Duration MAX_RESEND_AGE = Duration.ofMinutes(10);

    private final HttpClient http;
    private final URI endpoint;
    private final Credentials credentials;
    private final Duration retryFor;

    HttpTransport(HttpClient http, URI gateway, Credentials credentials, Duration retryFor) {
        this.http = http;
        this.endpoint = gateway.resolve(PATH);
        this.credentials = credentials;
        this.retryFor = retryFor;
    }

    /** Whether the same request can succeed later. */
    static boolean isTransient(RejectedException error) {
        return NOT_EXECUTED.contains(error.name()) || isUnanswered(error);
    }

    /** The venue's rejection for a deadline has the name {@code timed_out} too. */
    private static boolean isUnanswered(RejectedException error) {
        return UNANSWERED.contains(error.name())
                && !"DEADLINE_PASSED".equals(error.data().path("reason").asString(""));
    }

    JsonNode call(String method, JsonNode params, boolean idempotent) {
        long deadlineNs = System.nanoTime() + retryFor.toNanos();
        long resendUntilMs = System.currentTimeMillis() + MAX_RESEND_AGE.toMillis();
        Backoff backoff = new Backoff();
        Exception lost = null;
        try {
            while (true) {
                CalxException notExecuted = null;
                try {
                    return post(Json.request(1, method, params));
                } catch (RejectedException e) {
                    if (isUnanswered(e)) {
                        lost = e;
                    } else if (NOT_EXECUTED.contains(e.name())) {
                        notExecuted = e;
                    } else {
                        // The rejection of a repeat, such as for a key revoked meanwhile, says nothing of the first
                        // attempt.
                        throw lost == null || Request.isQuery(method)
                                ? e
                                : new OutcomeUnknownException(method, params, e);
                    }
                } catch (SSLHandshakeException e) {
                    notExecuted = new CalxException("cannot reach " + endpoint + ": " + e.getMessage(), e);
                    deadlineNs = System.nanoTime();
                } catch (ConnectException | HttpConnectTimeoutException e) {
                    notExecuted = new CalxException("cannot reach " + endpoint, e);
                } catch (IOException e) {
                    lost = e;
                }
                long delayMs = backoff.nextMs();
                if (lost != null && !idempotent || System.nanoTime() + delayMs * 1_000_000 - deadlineNs > 0) {
                    throw lost == null ? notExecuted : new OutcomeUnknownException(method, params, lost);
                }
                Thread.sleep(delayMs);
                if (lost != null && Request.isOrder(method) && System.currentTimeMillis() > resendUntilMs) {
                    throw new OutcomeUnknownException(method, params, lost);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutcomeUnknownException(method, params, e);
        }
    }

    private JsonNode post(String body) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(endpoint)
                .timeout(ANSWER_TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body));
        if (credentials != null) {
            request.header("Authorization", credentials.header(PATH, body));
        }
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        JsonNode answer;
        try {
            answer = Json.MAPPER.readTree(response.body());
        } catch (JacksonException e) {
            answer = Json.MAPPER.missingNode();
        }
        if (answer.has("result")) {
            return answer.get("result");
        }
        if (answer.path("error").has("code")) {
            throw new RejectedException(answer.get("error"));
        }
        throw new IOException("HTTP " + response.statusCode() + " without a JSON-RPC answer");
    }
}
