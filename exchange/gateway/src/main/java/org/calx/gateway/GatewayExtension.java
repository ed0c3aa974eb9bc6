package org.calx.gateway;

import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.view.Changes;

/** Another protocol that a gateway serves with its own keys, rate limits, views and sender. */
public interface GatewayExtension extends AutoCloseable {
    /** Adds nothing. */
    GatewayExtension NONE = new GatewayExtension() {};

    /** Several as one. */
    static GatewayExtension all(List<? extends GatewayExtension> extensions) {
        return new Extensions(extensions.toArray(GatewayExtension[]::new));
    }

    /**
     * Called once, before the first event is read.
     *
     * @param isReady whether the views are complete and have caught up with the exchange
     */
    default void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {}

    /** What a command changed in the views. Called on the loop's thread. */
    default void onChanges(Changes changes) {}

    /** Called on the loop's thread in every round. An exception stops the gateway. */
    default void tick() {}

    /** False makes the gateway report that it is not ready; it goes on serving. Any thread may ask. */
    default boolean allowsReady() {
        return true;
    }

    /** XML documents for the web server to publish, by path. */
    default Map<String, Supplier<byte[]>> xmlDocuments() {
        return Map.of();
    }

    /** Ends its connections. The loop still runs, unless it has failed. */
    @Override
    default void close() {}
}
