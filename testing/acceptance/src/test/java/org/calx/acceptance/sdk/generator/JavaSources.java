package org.calx.acceptance.sdk.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
import org.calx.service.method.MethodDeclaration;
import tools.jackson.databind.JsonNode;

/** A package for each namespace, with a file for each record and a class of requests for each group of methods. */
final class JavaSources {
    static final String FOLDER = "sdk/java/src/main/java/org/calx/sdk/api";

    private static final List<String> IMPORTS = List.of(
            "com.fasterxml.jackson.annotation.JsonProperty",
            "java.math.BigDecimal",
            "java.util.List",
            "java.util.Map",
            "org.calx.sdk.Request",
            "tools.jackson.core.type.TypeReference",
            "tools.jackson.databind.JsonNode");
    private static final Set<String> OBJECT_METHODS = Set.of("clone", "notify", "wait");

    /** These have a class of their own, since the compute market has too many methods for one file. */
    private static final Pattern JOB_METHODS = Pattern.compile(
            "\\w+/grid\\.(plan_job|run_job|get_job|get_features|open_ssh|open_job_ssh|open_terminal|delete_outputs|get_upload_ticket|agent_(sync|get_ticket|report_outputs))");

    private static final Pattern SERVING_METHODS = Pattern.compile(
            "\\w+/grid\\.(get_endpoints|rotate_endpoint_token|set_endpoint_access|open_port|get_relay|agent_open_relay|\\w+_service(s|_budget)?)");

    private final Namespace namespace;
    private final String folder;
    private final String packageLine;

    private JavaSources(Namespace namespace) {
        this.namespace = namespace;
        boolean isExchange = Namespace.EXCHANGE.equals(namespace.name);
        folder = isExchange ? "" : namespace.name + "/";
        packageLine = "package org.calx.sdk.api" + (isExchange ? "" : "." + namespace.name) + ";\n";
    }

    static Map<String, String> of(List<Namespace> namespaces) {
        Map<String, String> files = new TreeMap<>();
        namespaces.forEach(each -> new JavaSources(each).addTo(files));
        return files;
    }

    private void addTo(Map<String, String> files) {
        files.put(
                folder + "package-info.java",
                "/** " + Namespace.NOTICE + " A field that is absent or unknown is null. */\n" + packageLine);
        namespace.types.forEach((name, schema) -> files.put(folder + name + ".java", file(record(name, schema))));
        Map<String, List<MethodDeclaration>> groups = new TreeMap<>();
        namespace.groups.forEach((title, methods) -> methods.forEach(method -> groups.computeIfAbsent(
                        method.name().matches("\\w+/identity\\.\\w+_login")
                                ? "logins"
                                : JOB_METHODS.matcher(method.name()).matches()
                                        ? "jobs"
                                        : SERVING_METHODS.matcher(method.name()).matches() ? "serving" : title,
                        _ -> new ArrayList<>())
                .add(method)));
        groups.forEach((title, methods) -> {
            String name = Namespace.pascal(title.replaceFirst(" (and|the) .*", "")) + "Api";
            StringBuilder text =
                    new StringBuilder("/** Generated requests: %s. */\npublic final class %s {\n    private %<s() {}\n"
                            .formatted(title, name));
            methods.forEach(method -> text.append(request(method)));
            files.put(folder + name + ".java", file(text + "}\n"));
        });
    }

    private String file(String body) {
        StringBuilder text = new StringBuilder(packageLine + "\n");
        String code = body.replaceAll("/\\*\\*.*\\*/", "");
        for (String type : IMPORTS) {
            if (Pattern.compile(type.replaceFirst(".*\\.", "\\\\b") + "\\b")
                    .matcher(code)
                    .find()) {
                text.append("import ").append(type).append(";\n");
            }
        }
        return text + "\n" + body;
    }

    /** Whether a record has been released without this field. */
    static boolean isLaterField(Namespace namespace, String name, String field) {
        String prefix = Namespace.EXCHANGE.equals(namespace.name) ? "" : namespace.name + ".";
        return ReleasedRecords.lacks(prefix + name, identifier(field));
    }

    private String record(String name, JsonNode schema) {
        List<String> components = new ArrayList<>();
        schema.get("properties").forEachEntry((field, value) -> {
            if (isLaterField(namespace, name, field)) {
                return;
            }
            boolean irregular =
                    field.matches(".*_(\\d|._).*|._.*") || !identifier(field).equalsIgnoreCase(field.replace("_", ""));
            components.add((irregular ? "@JsonProperty(\"" + field + "\") " : "")
                    + type(value, Namespace.isRequired(schema, field)) + " " + identifier(field));
        });
        return "/** Generated; the API reference describes its fields. */\npublic record %s(%s) {}\n"
                .formatted(name, String.join(", ", components));
    }

    private String request(MethodDeclaration method) {
        List<String> params = new ArrayList<>();
        StringBuilder with = new StringBuilder();
        Namespace.fields(method.params(), true).forEach((name, schema) -> {
            params.add(type(schema, true) + " " + identifier(name));
            with.append(".with(\"" + name + "\", " + identifier(name) + ")");
        });
        Set<String> optional = Namespace.fields(method.params(), false).keySet();
        String result = type(method.result(), false);
        String summary =
                method.summary().replace("&", "&amp;").replace("<", "&lt;").replace("*/", "* /");
        return "\n    /** %s%s */\n    public static Request<%s> %s(%s) {\n        return Request.of(\"%s\", %s)%s;\n    }\n"
                .formatted(
                        summary.replaceAll("`([^`]*)`", "{@code $1}"),
                        optional.isEmpty() ? "" : " Optional: " + String.join(", ", optional) + ".",
                        result,
                        identifier(namespace.functionName(method)),
                        String.join(", ", params),
                        method.name(),
                        result.contains("<") ? "new TypeReference<" + result + ">() {}" : result + ".class",
                        with);
    }

    private static String identifier(String name) {
        String camel = name.substring(0, 1).toLowerCase(Locale.ROOT)
                + Namespace.pascal(name).substring(1);
        return SourceVersion.isKeyword(camel) || OBJECT_METHODS.contains(camel) ? camel + "Value" : camel;
    }

    private String type(JsonNode schema, boolean primitive) {
        return switch (Namespace.kind(schema)) {
            case "record" -> namespace.typeName(schema);
            case "union" ->
                "null".equals(Namespace.kind(schema.at("/anyOf/1"))) ? type(schema.at("/anyOf/0"), false) : "JsonNode";
            case "array" -> "List<" + type(schema.get("items"), false) + ">";
            case "object" -> "Map<String, " + type(schema.path("additionalProperties"), false) + ">";
            case "number" -> "BigDecimal";
            case "integer" -> primitive ? "long" : "Long";
            case "boolean" -> primitive ? "boolean" : "Boolean";
            case "string" -> "String";
            default -> "JsonNode";
        };
    }
}
