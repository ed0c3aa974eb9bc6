package org.calx.gateway.apidoc;

import static org.calx.gateway.apidoc.Documents.objectOf;
import static org.calx.gateway.apidoc.Documents.typed;

import java.util.List;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.contract.Declarations;
import org.calx.gateway.json.Json;
import org.calx.service.method.Access;
import org.calx.service.method.ApiJson;
import org.calx.service.method.MethodDeclaration;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** OpenAPI 3.1: each method that works over HTTP, as a POST to its own path. */
final class OpenApi {
    private static final List<String> SCHEMES = List.of("bearer", "basic");

    private final NamedTypes types = new NamedTypes();

    private OpenApi() {}

    static ObjectNode of(Contract contract) {
        return new OpenApi().document(contract);
    }

    private ObjectNode document(Contract contract) {
        ObjectNode document = Documents.start("openapi", "3.1.0");
        document.putArray("servers").addObject().put("url", "/");
        ArrayNode tags = document.putArray("tags");
        ObjectNode paths = document.putObject("paths");
        contract.groups().forEach((title, methods) -> {
            tags.addObject().put("name", title);
            methods.stream().filter(method -> !method.webSocketOnly()).forEach(method -> paths.putObject(
                            "/api/v2/" + method.name())
                    .set("post", operation(title, method)));
        });
        ObjectNode components = document.putObject("components");
        components.set("schemas", types.schemas());
        content(components.putObject("responses").putObject("Error").put("description", "The call failed."), error());
        ObjectNode schemes = components.putObject("securitySchemes");
        schemes.set("bearer", scheme("bearer", "An access token from `public/auth`."));
        schemes.set("basic", scheme("basic", "The API key's client id and secret."));
        return document;
    }

    private ObjectNode operation(String group, MethodDeclaration method) {
        ObjectNode operation = Json.object()
                .put("operationId", Documents.identifier(method.name()))
                .put("summary", method.summary())
                .put("description", method.description() + "\n\n" + Documents.access(method));
        operation.putArray("tags").add(group);
        ArrayNode security = operation.putArray("security");
        if (method.access() != Access.PUBLIC) {
            SCHEMES.forEach(scheme ->
                    security.addObject().putArray(scheme).add(method.access().scope()));
        }
        content(operation.putObject("requestBody").put("required", true), objectOf(field("params", params(method))))
                .set("example", field("params", method.exampleParams()));
        ObjectNode responses = operation.putObject("responses");
        content(
                        responses.putObject("200").put("description", "The result."),
                        envelope("result", types.refer(method.result())))
                .putObject("example")
                .put("jsonrpc", "2.0")
                .set("result", method.exampleResult());
        responses.putObject("400").put("$ref", "#/components/responses/Error");
        return operation.set("x-errors", ApiJson.MAPPER.valueToTree(method.errors()));
    }

    private ObjectNode params(MethodDeclaration method) {
        ObjectNode schema = types.inline(method.params());
        List<String> tolerated = Declarations.toleratedParams(method.name());
        if (!tolerated.isEmpty()) {
            schema.putObject("patternProperties")
                    .putObject("^(" + String.join("|", tolerated) + ")$")
                    .put("description", "Sent by Deribit clients; ignored, or rejected with `not_implemented`.");
        }
        return schema;
    }

    private static ObjectNode error() {
        ObjectNode data =
                objectOf(field("reason", typed("string").put("description", "What is wrong, or the reject reason.")));
        data.withObjectProperty("properties")
                .set("param", typed("string").put("description", "The parameter at fault."));
        return envelope(
                "error",
                objectOf(field("code", typed("integer"))
                        .set("message", typed("string"))
                        .set("data", data)));
    }

    private static ObjectNode envelope(String name, JsonNode schema) {
        return objectOf(field("jsonrpc", typed("string").put("const", "2.0")).set(name, schema));
    }

    private static ObjectNode field(String name, JsonNode value) {
        return Json.object().set(name, value);
    }

    /** Gives a request or response a JSON body. @return its media type object */
    private static ObjectNode content(ObjectNode owner, ObjectNode schema) {
        return owner.putObject("content").putObject("application/json").set("schema", schema);
    }

    private static ObjectNode scheme(String scheme, String description) {
        return typed("http").put("scheme", scheme).put("description", description);
    }
}
