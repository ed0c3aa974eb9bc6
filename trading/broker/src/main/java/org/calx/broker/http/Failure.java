package org.calx.broker.http;

import java.util.Locale;
import org.calx.broker.client.BrokerException;

/** An error as the API reports it. */
record Failure(String reason, String message) {
    /** With its HTTP status. */
    record Reported(int status, Failure error) {}

    static Reported of(RuntimeException problem) {
        return switch (problem) {
            case Methods.Denied denied ->
                new Reported(
                        denied.signedIn ? 403 : 401,
                        new Failure(denied.signedIn ? "forbidden" : "unauthorized", denied.getMessage()));
            case BrokerException rejected ->
                new Reported(
                        switch (rejected.reason()) {
                            case INVALID_REQUEST, UNKNOWN_STRATEGY -> 400;
                            case UNKNOWN_CLIENT, UNKNOWN_INSTRUMENT, UNKNOWN_ORDER -> 404;
                            case DUPLICATE_ID, ORDER_CLOSED -> 409;
                            case RATE_LIMIT -> 429;
                            case UNAVAILABLE -> 503;
                            default -> 422;
                        },
                        new Failure(rejected.reason().name().toLowerCase(Locale.ROOT), rejected.getMessage()));
            default ->
                new Reported(
                        500,
                        new Failure("outcome_unknown", "the broker has failed; repeat the request with the same id"));
        };
    }
}
