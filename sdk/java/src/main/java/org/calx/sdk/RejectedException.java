package org.calx.sdk;

import tools.jackson.databind.JsonNode;

/** The venue answered a request with an error. */
public final class RejectedException extends CalxException {
    private final int code;
    private final String name;
    private final transient JsonNode data;

    RejectedException(JsonNode error) {
        super(error.path("message").asString("") + (error.hasNonNull("data") ? ": " + error.get("data") : ""), null);
        code = error.path("code").asInt(0);
        name = error.path("message").asString("");
        data = error.path("data");
    }

    /** The error's number, such as 10043. */
    public int code() {
        return code;
    }

    /** The error's name, such as {@code price_wrong_tick}. */
    public String name() {
        return name;
    }

    /** The details, such as {@code reason} and {@code param}; a missing node if there are none. */
    public JsonNode data() {
        return data;
    }
}
