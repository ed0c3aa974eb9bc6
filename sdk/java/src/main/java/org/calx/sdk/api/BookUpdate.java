package org.calx.sdk.api;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Generated; the API reference describes its fields. */
public record BookUpdate(
        String type,
        long timestamp,
        String instrumentName,
        long changeId,
        Long prevChangeId,
        List<List<JsonNode>> bids,
        List<List<JsonNode>> asks) {}
