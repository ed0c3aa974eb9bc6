package org.calx.acceptance.reference;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.calx.service.method.Access;
import org.calx.service.method.MethodDeclaration;
import org.calx.service.method.ServiceDeclaration;
import tools.jackson.databind.JsonNode;

/** A page of the API reference for each service. */
final class ServicePages {
    private static final String INTRODUCTION = """
            Call them like the [exchange's methods](../api-methods.md). A venue's `/api/openapi.json` and the
            [SDKs](../../trading/sdks.md) also have the fields of each type. This page is generated from the declarations.
            """;

    private ServicePages() {}

    /** Each page's text by its file name. */
    static Map<String, String> of(List<ServiceDeclaration> services) {
        Map<String, String> files = new TreeMap<>();
        StringBuilder index = new StringBuilder("# Methods of the services\n\n" + INTRODUCTION + "\n");
        for (ServiceDeclaration service : services) {
            if (!service.methods().isEmpty()) {
                files.put(service.name() + ".md", page(service));
                index.append("- [%1$s](%1$s.md)\n".formatted(service.name()));
            }
        }
        files.put("README.md", index.toString());
        return files;
    }

    private static String page(ServiceDeclaration service) {
        return service.methods().stream()
                .map(ServicePages::section)
                .collect(Collectors.joining("", "# Methods of " + service.name() + "\n\n" + INTRODUCTION, ""));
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
                                    isRequired(params, name) ? "" : ", optional",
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

    private static boolean isRequired(JsonNode params, String name) {
        return params.path("required").valueStream().map(JsonNode::asString).anyMatch(name::equals);
    }

    private static String type(JsonNode schema) {
        if (schema.has("title")) {
            return "`" + schema.get("title").asString() + "`";
        }
        if (schema.has("anyOf")) {
            return schema.get("anyOf").valueStream().map(ServicePages::type).collect(Collectors.joining(" or "));
        }
        String type = schema.path("type").asString("any");
        return "array".equals(type) ? "list of " + type(schema.path("items")) : type;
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
