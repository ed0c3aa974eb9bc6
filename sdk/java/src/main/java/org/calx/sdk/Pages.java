package org.calx.sdk;

import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.function.UnaryOperator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rows of all pages of a method. The API has three ways to page. */
final class Pages implements Iterator<JsonNode> {
    private final UnaryOperator<JsonNode> fetch;
    private ObjectNode params;
    private Iterator<JsonNode> rows = Collections.emptyIterator();

    Pages(ObjectNode firstParams, UnaryOperator<JsonNode> fetch) {
        this.params = firstParams.deepCopy();
        this.fetch = fetch;
    }

    @Override
    public boolean hasNext() {
        while (!rows.hasNext() && params != null) {
            JsonNode page = fetch.apply(params);
            JsonNode list = page.isArray()
                    ? page
                    : page.valueStream().filter(JsonNode::isArray).findFirst().orElseThrow();
            rows = list.iterator();
            params = following(page, list);
        }
        return rows.hasNext();
    }

    @Override
    public JsonNode next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return rows.next();
    }

    /** The parameters of the next page, or null. */
    private ObjectNode following(JsonNode page, JsonNode list) {
        long offset = params.path("offset").asLong(0);
        if (page.isArray() || page.has("count")) {
            boolean isFull =
                    !list.isEmpty() && list.size() >= params.path("count").asInt(1);
            return isFull ? params.put("offset", offset + list.size()) : null;
        }
        if (page.hasNonNull("continuation")
                && !"none".equals(page.get("continuation").asString())) {
            return params.set("continuation", page.get("continuation"));
        }
        if (!page.path("has_more").asBoolean(false) || list.isEmpty()) {
            return null;
        }
        // Trades go on from the last one's time, so the gateway may forget older ones meanwhile.
        long lastMs = list.get(list.size() - 1).get("timestamp").asLong();
        long atLast = list.valueStream()
                .filter(row -> row.get("timestamp").asLong() == lastMs)
                .count();
        String bound = isAscending() ? "start_timestamp" : "end_timestamp";
        long seen = params.path(bound).asLong(-1) == lastMs ? offset + atLast : atLast;
        return params.put(bound, lastMs).put("offset", seen);
    }

    private boolean isAscending() {
        String sorting = params.path("sorting").asString("");
        boolean hasStart = params.has("start_timestamp") || params.has("start_seq") || params.has("start_id");
        return "asc".equals(sorting) || hasStart && !"desc".equals(sorting);
    }
}
