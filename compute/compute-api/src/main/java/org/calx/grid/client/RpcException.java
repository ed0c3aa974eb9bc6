package org.calx.grid.client;

import java.util.Locale;
import java.util.Set;

/** A call that was rejected or got no answer. The message is one line for the user. */
public final class RpcException extends RuntimeException {
    /** The {@link #error} of a call that got no answer, and may or may not have had its effect. */
    public static final String NO_ANSWER = "no_answer";

    private static final long serialVersionUID = 1L;
    private static final Set<String> TRANSIENT =
            Set.of(NO_ANSWER, "service_unavailable", "system_maintenance", "retry", "too_many_requests", "timed_out");

    private final String error;

    /** @param error the API's name of the error, such as {@code invalid_params} */
    public RpcException(String error, String message) {
        super(message);
        this.error = error;
    }

    public String error() {
        return error;
    }

    /** Whether the same call may succeed later. */
    public boolean isTransient() {
        return TRANSIENT.contains(error);
    }

    /** Whether the venue has no such method, as one of an earlier release. */
    public boolean isUnknownMethod() {
        return error().toLowerCase(Locale.ROOT).matches("method.not.found");
    }
}
