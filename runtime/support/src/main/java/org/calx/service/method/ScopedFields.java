package org.calx.service.method;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Withholds from a result each field whose {@link Field#needs} the caller lacks. */
final class ScopedFields {
    /** The keyword of a schema that holds the name of that {@link Access}. */
    static final String KEYWORD = "x-needs";

    private ScopedFields() {}

    /** Removes such a field if it is optional, and otherwise makes it an empty string. */
    static void withhold(JsonNode schema, JsonNode value, Caller caller) {
        schema.path("anyOf").forEach(choice -> withhold(choice, value, caller));
        JsonNode ofElements = schema.path(value.isArray() ? "items" : "additionalProperties");
        if (ofElements.isObject()) {
            value.forEach(element -> withhold(ofElements, element, caller));
        }
        if (!(value instanceof ObjectNode object)) {
            return;
        }
        schema.path("properties").forEachEntry((name, field) -> {
            if (!object.has(name)
                    || !field.has(KEYWORD)
                    || caller.has(Access.valueOf(field.get(KEYWORD).asString()))) {
                withhold(field, object.path(name), caller);
            } else if (schema.path("required").valueStream().anyMatch(required -> name.equals(required.asString()))) {
                object.put(name, "");
            } else {
                object.remove(name);
            }
        });
    }
}
