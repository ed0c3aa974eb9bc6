package org.calx.gateway.client;

import java.util.Map;
import java.util.TreeMap;
import org.calx.gateway.contract.Declarations;
import org.calx.gateway.json.Json;
import org.calx.service.method.ApiException;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.Validator;
import org.calx.testkit.client.TestClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Calls methods, holds each request and answer against its declaration, and keeps the first call of each method as its example. */
final class ExampleCalls {
    private static final int MAX_EXAMPLE_ITEMS = 2;

    /** {@code params} and {@code result} by method. */
    final Map<String, ObjectNode> examples = new TreeMap<>();

    private final GatewayVenue venue;
    private final TestClient client;

    ExampleCalls(GatewayVenue venue, TestClient client) {
        this.venue = venue;
        this.client = client;
    }

    /** Calls methods that need no parameters. */
    void each(String... methods) {
        for (String method : methods) {
            call(method, "");
        }
    }

    /** @param fields the inside of a JSON object, with single quotes and format specifiers for the arguments */
    JsonNode call(String method, String fields, Object... arguments) {
        JsonNode params = Json.parse("{" + fields.formatted(arguments).replace('\'', '"') + "}");
        MethodSpec<?, ?> spec = Declarations.of(method);
        venue.awaitGateway();
        JsonNode result = client.result(method, Json.write(params));
        check(method, spec.paramsSchema(), params);
        check(method, spec.resultSchema(), result);
        examples.putIfAbsent(method, Json.object().set("params", params).set("result", shorten(result.deepCopy())));
        return result;
    }

    static void check(String name, JsonNode schema, JsonNode value) {
        try {
            Validator.check(schema, value);
        } catch (ApiException e) {
            throw new AssertionError(
                    name + " differs from its declaration in org.calx.gateway.contract: " + e.getMessage() + " in "
                            + value,
                    e);
        }
    }

    private static JsonNode shorten(JsonNode value) {
        while (value instanceof ArrayNode list && list.size() > MAX_EXAMPLE_ITEMS) {
            list.remove(MAX_EXAMPLE_ITEMS);
        }
        value.forEach(ExampleCalls::shorten);
        return value;
    }
}
