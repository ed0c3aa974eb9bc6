package org.calx.gateway.apidoc;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Moves the records in schemas out to {@code components/schemas}, so that a generated client has one type for each. */
final class NamedTypes {
    static final String REF_PREFIX = "#/components/schemas/";

    private final Map<String, ObjectNode> types = new TreeMap<>();

    /** The schema with a reference in place of each record, itself included. */
    ObjectNode refer(JsonNode schema) {
        ObjectNode type = inline(schema);
        if (!schema.has("title")) {
            return type;
        }
        // These describe the field that holds the record, not the record.
        ObjectNode reference = type.deepCopy().retain("description", "x-unit");
        type.remove(List.of("description", "x-unit"));
        String title = schema.get("title").asString();
        String name = title;
        for (int i = 2; !types.computeIfAbsent(name, unused -> type).equals(type); i++) {
            name = title + i;
        }
        return reference.put("$ref", REF_PREFIX + name);
    }

    /** The schema with a reference in place of each record inside it. */
    ObjectNode inline(JsonNode schema) {
        ObjectNode copy = Json.object();
        for (Map.Entry<String, JsonNode> entry : schema.properties()) {
            String keyword = entry.getKey();
            JsonNode value = entry.getValue();
            switch (keyword) {
                case "properties" -> {
                    ObjectNode properties = copy.putObject(keyword);
                    value.forEachEntry((name, property) -> properties.set(name, refer(property)));
                }
                case "anyOf" -> {
                    ArrayNode choices = copy.putArray(keyword);
                    value.forEach(choice -> choices.add(refer(choice)));
                }
                case "items", "additionalProperties" -> copy.set(keyword, value.isObject() ? refer(value) : value);
                default -> copy.set(keyword, value);
            }
        }
        return copy.without("title");
    }

    /** The records found so far, by name. */
    ObjectNode schemas() {
        return Json.object().setAll(types);
    }
}
