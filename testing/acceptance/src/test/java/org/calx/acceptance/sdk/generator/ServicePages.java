package org.calx.acceptance.sdk.generator;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.service.method.Access;
import org.calx.service.method.MethodDeclaration;
import tools.jackson.databind.JsonNode;

/** A page of the API reference for each service. */
final class ServicePages {
    static final String FOLDER = "docs/reference/services";

    private static final String INTRODUCTION = """
            Call them like the [exchange's methods](../api-methods.md). A venue's `/api/openapi.json` and the
            [SDKs](../../trading/sdks.md) also have the fields of each type. This page is generated from the declarations.
            """;

    private ServicePages() {}

    /** Each page's text by its file name. */
    static Map<String, String> of(List<Namespace> namespaces) {
        Map<String, String> files = new TreeMap<>();
        StringBuilder index = new StringBuilder("# Methods of the services\n\n" + INTRODUCTION + "\n");
        for (Namespace service : namespaces) {
            if (!Namespace.EXCHANGE.equals(service.name)) {
                files.put(service.name + ".md", page(service));
                index.append("- [%1$s](%1$s.md)\n".formatted(service.name));
            }
        }
        files.put("README.md", index.toString());
        return files;
    }

    private static String page(Namespace service) {
        return service.methods().stream()
                .map(ServicePages::section)
                .collect(Collectors.joining("", "# Methods of " + service.name + "\n\n" + INTRODUCTION, ""));
    }

    private static String section(MethodDeclaration method) {
        String access = method.access() == Access.PUBLIC
                ? "Public."
                : "Scope `" + method.access().scope() + "`.";
        StringBuilder text =
                new StringBuilder("\n## %s\n\n%s %s\n".formatted(method.name(), method.description(), access));
        JsonNode params = method.params();
        if (!params.get("properties").isEmpty()) {
            text.append("\n| Parameter | Type | Meaning |\n| --- | --- | --- |\n");
            params.get("properties")
                    .forEachEntry((name, schema) -> text.append("| `%s` | %s%s | %s |\n"
                            .formatted(
                                    name,
                                    type(schema),
                                    Namespace.isRequired(params, name) ? "" : ", optional",
                                    meaning(schema))));
        }
        text.append("\nResult: ").append(type(method.result())).append('.');
        if (!method.errors().isEmpty()) {
            text.append(method.errors().stream()
                    .map(error -> "`%s` (%d)".formatted(error.message(), error.code()))
                    .collect(Collectors.joining(", ", " Errors: ", ".")));
        }
        return text.append('\n').toString();
    }

    private static String type(JsonNode schema) {
        return switch (Namespace.kind(schema)) {
            case "record" -> "`" + schema.get("title").asString() + "`";
            case "union" ->
                schema.get("anyOf").valueStream().map(ServicePages::type).collect(Collectors.joining(" or "));
            case "array" -> "list of " + type(schema.path("items"));
            default -> Namespace.kind(schema);
        };
    }

    private static String meaning(JsonNode schema) {
        String text = schema.path("description").asString("");
        if (schema.has("enum")) {
            text += schema.get("enum")
                    .valueStream()
                    .map(JsonNode::asString)
                    .collect(Collectors.joining("`, `", " Values: `", "`."));
        }
        if (schema.has("default")) {
            text += " Default: `" + schema.get("default") + "`.";
        }
        return text.replace("|", "\\|").replace('\n', ' ').strip();
    }
}
