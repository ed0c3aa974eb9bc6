package org.calx.gateway.rpc;

import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads a JSON-RPC request. */
final class Request {
    private static final int LONGEST_NAME_TOLD = 64;

    private Request() {}

    /** Throws {@link RpcException} if a request's version or id is invalid. */
    static void checkEnvelope(ObjectNode request) {
        JsonNode version = request.get("jsonrpc");
        if (version != null && !(version.isString() && version.stringValue().equals("2.0"))) {
            throw new RpcException(ErrorCode.INVALID_REQUEST, "jsonrpc must be \"2.0\"");
        }
        if (!Envelope.isGood(request.get("id"))) {
            throw new RpcException(
                    ErrorCode.INVALID_REQUEST,
                    "id must be a text of at most %d characters or a number of at most %d digits"
                            .formatted(Envelope.MAX_ID_LENGTH, Envelope.MAX_ID_DIGITS));
        }
    }

    /** The method that it calls. @throws RpcException if it is no request, or there is no such method */
    static Method method(ObjectNode request, MethodRegistry methods) {
        checkEnvelope(request);
        JsonNode name = request.get("method");
        if (name == null || !name.isString()) {
            throw new RpcException(ErrorCode.INVALID_REQUEST, "method must be a text");
        }
        String text = name.stringValue();
        Method method = methods.find(text.startsWith("/") ? text.substring(1) : text);
        if (method == null) {
            throw new RpcException(ErrorCode.METHOD_NOT_FOUND, "there is no method " + shortened(text));
        }
        return method;
    }

    private static String shortened(String text) {
        return text.length() <= LONGEST_NAME_TOLD ? text : text.substring(0, LONGEST_NAME_TOLD) + "…";
    }

    /** With what it calls it. @throws RpcException if that is not an object */
    static Params params(ObjectNode request) {
        JsonNode params = request.get("params");
        if (params == null || params.isNull()) {
            return new Params(Json.object());
        }
        if (params instanceof ObjectNode object) {
            return new Params(object);
        }
        throw RpcException.invalid("params", "must be an object");
    }
}
