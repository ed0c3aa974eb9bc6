package org.calx.gateway.apidoc;

import static org.calx.gateway.apidoc.Documents.objectOf;
import static org.calx.gateway.apidoc.Documents.typed;

import org.calx.gateway.contract.Contract;
import org.calx.gateway.json.Json;
import org.calx.service.method.ChannelDeclaration;
import tools.jackson.databind.node.ObjectNode;

/** AsyncAPI 3.0: the subscription channels, which the gateway sends. */
final class AsyncApi {
    private AsyncApi() {}

    static ObjectNode of(Contract contract) {
        NamedTypes types = new NamedTypes();
        ObjectNode document = Documents.start("asyncapi", "3.0.0").put("defaultContentType", "application/json");
        document.putObject("servers")
                .putObject("gateway")
                .put("host", "{host}")
                .put("pathname", "/ws/api/v2")
                .put("protocol", "ws")
                .put(
                        "description",
                        "All channels share this WebSocket. A channel's address is its name in a subscribe call.")
                .putObject("variables")
                .putObject("host")
                .put("default", Documents.DEFAULT_HOST);
        ObjectNode channels = document.putObject("channels");
        ObjectNode operations = document.putObject("operations");
        for (ChannelDeclaration channel : contract.channels()) {
            String id = Documents.identifier(channel.name());
            channels.set(id, channel(channel, types));
            operations
                    .putObject(id)
                    .put("action", "send")
                    .put(
                            "description",
                            "Sent after `" + (channel.needsAccount() ? "private" : "public") + "/subscribe`.")
                    .putObject("channel")
                    .put("$ref", "#/channels/" + id);
        }
        document.putObject("components").set("schemas", types.schemas());
        return document;
    }

    private static ObjectNode channel(ChannelDeclaration channel, NamedTypes types) {
        ObjectNode json = Json.object().put("address", channel.name()).put("description", channel.description());
        channel.variables()
                .forEach(name -> json.withObjectProperty("parameters").putObject(name));
        ObjectNode params = Json.object().set("channel", typed("string")).set("data", types.refer(channel.message()));
        ObjectNode notification = Json.object()
                .set("jsonrpc", typed("string").put("const", "2.0"))
                .set("method", typed("string").put("const", "subscription"))
                .set("params", objectOf(params));
        json.putObject("messages").putObject("notification").set("payload", objectOf(notification));
        return json;
    }
}
