package org.calx.acceptance.sdk.generator;

import java.util.Comparator;
import java.util.List;
import org.calx.gateway.json.Json;
import org.calx.service.method.ChannelDeclaration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Where results and messages hold decimals. JSON writes the price 3 like the count 3, and Python and TypeScript must give each its type.
 *
 * <p>A shape is 1 for a decimal, or an object with a shape for each field that has one; {@code *} stands for every key of a map. A list
 * has the shape of its elements.
 */
final class Shapes {
    private Shapes() {}

    /** {@code methods} by name, and {@code channels} by a regular expression of which the first match counts. */
    static String of(List<Namespace> namespaces) {
        ObjectNode methods = Json.object();
        ObjectNode channels = Json.object();
        for (Namespace namespace : namespaces) {
            namespace.methods().forEach(method -> put(methods, method.name(), method.result()));
            namespace.channels.stream()
                    .sorted(Comparator.comparingInt(
                            channel -> -channel.variables().size()))
                    .forEach(channel -> put(channels, pattern(channel), channel.message()));
        }
        return "{\"methods\": " + Json.write(methods) + ",\n\"channels\": " + Json.write(channels) + "}";
    }

    private static String pattern(ChannelDeclaration channel) {
        return "^"
                + channel.name()
                        .replace(".", "[.]")
                        .replace("{depth}", "([0-9]+|all)")
                        .replace("{group}", "([0-9]+|none)")
                        .replaceAll("\\{\\w+}", ".+")
                + "$";
    }

    private static void put(ObjectNode shapes, String name, JsonNode schema) {
        JsonNode shape = shape(schema);
        if (shape.isNumber() || !shape.isEmpty()) {
            shapes.set(name, shape);
        }
    }

    private static JsonNode shape(JsonNode schema) {
        ObjectNode fields = Json.object();
        switch (Namespace.kind(schema)) {
            case "number" -> {
                return Json.number(1);
            }
            case "array" -> {
                return shape(schema.get("items"));
            }
            case "union" -> {
                for (JsonNode choice : schema.get("anyOf")) {
                    if (!(shape(choice) instanceof ObjectNode more)) {
                        return Json.number(1);
                    }
                    fields.setAll(more);
                }
            }
            case "object" -> put(fields, "*", schema.path("additionalProperties"));
            default -> schema.path("properties").forEachEntry((name, field) -> put(fields, name, field));
        }
        return fields;
    }
}
