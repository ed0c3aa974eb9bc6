package org.calx.bridge.chain;

import tools.jackson.databind.JsonNode;

/** One JSON-RPC endpoint of a chain. */
@FunctionalInterface
public interface Node {

    /** A method's result. @throws ChainException if there is none */
    JsonNode call(String method, Object... params);

    /** The result of a method that returns a quantity. */
    default long quantity(String method, Object... params) {
        return Abi.quantity(call(method, params));
    }
}
