package org.calx.sdk;

import tools.jackson.databind.JsonNode;

/** A request got no answer, so it may or may not have been executed. */
public final class OutcomeUnknownException extends CalxException {
    private final String method;
    private final transient JsonNode params;

    OutcomeUnknownException(String method, JsonNode params, Throwable cause) {
        super(method + " got no answer: " + cause, cause);
        this.method = method;
        this.params = params;
    }

    public String method() {
        return method;
    }

    /** What was sent. An order has its {@code client_order_id} here, so sending this again is safe. */
    public JsonNode params() {
        return params;
    }
}
