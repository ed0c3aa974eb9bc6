package org.calx.gateway.internal.json;

import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes into a tree, for callers that go on to read or change it. */
public record TreeFields(ObjectNode node) implements Fields {
    @Override
    public Fields put(String name, String value) {
        node.put(name, value);
        return this;
    }

    @Override
    public Fields put(String name, int value) {
        node.put(name, value);
        return this;
    }

    @Override
    public Fields put(String name, long value) {
        node.put(name, value);
        return this;
    }

    @Override
    public Fields put(String name, boolean value) {
        node.put(name, value);
        return this;
    }

    @Override
    public Fields putMicros(String name, long micros) {
        node.put(name, Json.micros(micros));
        return this;
    }

    @Override
    public Fields set(String name, JsonNode value) {
        node.set(name, value);
        return this;
    }
}
