package org.calx.gateway.apidoc;

import org.calx.gateway.contract.Contract;
import org.calx.gateway.json.Json;
import org.calx.service.method.MethodDeclaration;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** OpenRPC 1.3: every method, including those that need a WebSocket. */
final class OpenRpc {
    private OpenRpc() {}

    static ObjectNode of(Contract contract) {
        NamedTypes types = new NamedTypes();
        ObjectNode document = Documents.start("openrpc", "1.3.2");
        ArrayNode methods = document.putArray("methods");
        contract.groups().forEach((title, group) -> group.forEach(method -> methods.add(method(title, method, types))));
        document.putObject("components").set("schemas", types.schemas());
        return document;
    }

    private static ObjectNode method(String group, MethodDeclaration method, NamedTypes types) {
        ObjectNode json = Json.object()
                .put("name", method.name())
                .put("summary", method.summary())
                .put("description", method.description() + "\n\n" + Documents.access(method))
                .put("paramStructure", "by-name")
                .put("x-scope", method.access().scope())
                .put("x-websocket-only", method.webSocketOnly());
        json.putArray("tags").addObject().put("name", group);
        ArrayNode params = json.putArray("params");
        // OpenRPC wants required parameters first.
        for (boolean required : new boolean[] {true, false}) {
            method.params().get("properties").forEachEntry((name, schema) -> {
                if (Documents.isRequired(method.params(), name) == required) {
                    params.addObject()
                            .put("name", name)
                            .put("description", schema.path("description").asString(""))
                            .put("required", required)
                            .set("schema", types.refer(schema));
                }
            });
        }
        json.putObject("result").put("name", "result").set("schema", types.refer(method.result()));
        ArrayNode errors = json.putArray("errors");
        method.errors()
                .forEach(error -> errors.addObject().put("code", error.code()).put("message", error.message()));
        ObjectNode example = json.putArray("examples").addObject().put("name", "example");
        ArrayNode values = example.putArray("params");
        method.exampleParams()
                .forEachEntry(
                        (name, value) -> values.addObject().put("name", name).set("value", value));
        example.putObject("result").put("name", "result").set("value", method.exampleResult());
        return json;
    }
}
