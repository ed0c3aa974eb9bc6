package org.calx.acceptance.sdk.generator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.contract.Declarations;
import org.calx.service.method.ChannelDeclaration;
import org.calx.service.method.MethodDeclaration;
import org.calx.service.method.ServiceDeclaration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the exchange or one service declares. Each becomes a module of its own, so their names cannot collide. */
final class Namespace {
    static final String EXCHANGE = "exchange";
    static final String NOTICE = "Generated from the API's declarations by GeneratedSdkTest. Do not edit.";

    /** Names that generated code uses for something else. */
    private static final Set<String> RESERVED = Set.of(
            "Any",
            "Boolean",
            "Channels",
            "Decimal",
            "Integer",
            "List",
            "Long",
            "Map",
            "Methods",
            "Object",
            "Record",
            "Request",
            "Price",
            "Mapping",
            "Sequence",
            "Array",
            "String");

    final String name;
    final Map<String, List<MethodDeclaration>> groups;
    final List<ChannelDeclaration> channels;
    /** The schema of each record, by name. */
    final Map<String, JsonNode> types = new TreeMap<>();

    private Namespace(String name, Map<String, List<MethodDeclaration>> groups, List<ChannelDeclaration> channels) {
        this.name = name;
        this.groups = groups;
        this.channels = channels;
        for (MethodDeclaration method : methods()) {
            method.params().get("properties").forEach(this::collect);
            collect(method.result());
        }
        channels.forEach(channel -> collect(channel.message()));
    }

    static List<Namespace> all(List<ServiceDeclaration> services) {
        Contract own = Contract.of(Declarations.names(), List.of());
        List<Namespace> all = new ArrayList<>(List.of(new Namespace(EXCHANGE, own.groups(), own.channels())));
        for (ServiceDeclaration service : services) {
            if (!service.methods().isEmpty()) {
                all.add(new Namespace(service.name(), Map.of(service.name(), service.methods()), service.channels()));
            }
        }
        return all;
    }

    List<MethodDeclaration> methods() {
        return groups.values().stream().flatMap(List::stream).toList();
    }

    private void collect(JsonNode schema) {
        if (schema.has("title")) {
            typeName(schema);
        }
        schema.path("properties").forEach(this::collect);
        schema.path("anyOf").forEach(this::collect);
        for (String keyword : List.of("items", "additionalProperties")) {
            if (schema.path(keyword).isObject()) {
                collect(schema.get(keyword));
            }
        }
    }

    /** The name of a record. Different records of one name are numbered. */
    String typeName(JsonNode schema) {
        JsonNode type = ((ObjectNode) schema.deepCopy()).retain("properties", "required");
        String title = schema.get("title").asString();
        String base = RESERVED.contains(title) ? pascal(name) + title : title;
        String unique = base;
        for (int i = 2; !isSameRecord(unique, types.computeIfAbsent(unique, unused -> type), type); i++) {
            unique = base + i;
        }
        if (type.get("properties").size() > types.get(unique).get("properties").size()) {
            types.put(unique, type);
        }
        return unique;
    }

    /** A record keeps its name where only some methods add an optional field to it. */
    private boolean isSameRecord(String name, JsonNode one, JsonNode other) {
        return one.equals(other) || withoutLaterFields(name, one).equals(withoutLaterFields(name, other));
    }

    private JsonNode withoutLaterFields(String name, JsonNode type) {
        JsonNode copy = type.deepCopy();
        ((ObjectNode) copy.get("properties"))
                .remove(fields(type, false).keySet().stream()
                        .filter(field -> JavaSources.isLaterField(this, name, field))
                        .toList());
        return copy;
    }

    /** A method's name without its scope and namespace. If a public and a private one share it, the public one says so. */
    String functionName(MethodDeclaration method) {
        String bare = bare(method);
        boolean shared =
                methods().stream().filter(other -> bare(other).equals(bare)).count() > 1;
        return shared && method.name().startsWith("public/") ? "public_" + bare : bare;
    }

    private static String bare(MethodDeclaration method) {
        return method.name().replaceFirst("\\w+/(\\w+\\.)?", "").replace('.', '_');
    }

    /** The fields of a record that are, or are not, required. */
    static Map<String, JsonNode> fields(JsonNode schema, boolean required) {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        schema.get("properties").forEachEntry((field, value) -> {
            if (isRequired(schema, field) == required) {
                fields.put(field, value);
            }
        });
        return fields;
    }

    static boolean isRequired(JsonNode schema, String field) {
        return schema.path("required").valueStream().map(JsonNode::asString).anyMatch(field::equals);
    }

    /** {@code record}, {@code union}, {@code any} or the JSON type. */
    static String kind(JsonNode schema) {
        if (schema.has("title")) {
            return "record";
        }
        return schema.has("anyOf") ? "union" : schema.path("type").asString("any");
    }

    static String pascal(String words) {
        return Arrays.stream(words.split("[_ ]+"))
                .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
                .collect(Collectors.joining());
    }
}
