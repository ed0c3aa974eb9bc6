package org.calx.gateway.rpc;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The answer of a request.
 *
 * @param text JSON to send
 * @param isError whether it tells an error
 * @param then what to do once it is queued, before any request that reacts to it
 */
public record Answer(String text, boolean isError, Runnable then) {
    /** The text of an answer to a request, whose field is {@code result} or {@code error}. Not part of the API. */
    public static String textFor(ObjectNode request, String field, JsonNode content) {
        return Envelope.of(request, Envelope.microTime()).write(field, content);
    }
}
