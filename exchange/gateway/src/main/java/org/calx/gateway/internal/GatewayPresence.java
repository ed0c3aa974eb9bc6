package org.calx.gateway.internal;

import java.util.function.BooleanSupplier;
import org.calx.api.client.internal.Presence;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.model.ProtocolVersion;

/** Reports to the log while this gateway serves customers. While no gateway does, their deadlines wait. */
public final class GatewayPresence implements GatewayExtension {
    private RpcContext context;
    private BooleanSupplier isReady;
    private Presence presence;

    @Override
    public void attach(RpcContext attached, Dispatcher dispatcher, BooleanSupplier readiness) {
        context = attached;
        isReady = readiness;
        presence = new Presence(context.client(), Presence.Clocks.SYSTEM);
    }

    @Override
    public void tick() {
        int version = context.mirror().venue().protocolVersion();
        if (isReady.getAsBoolean() && version >= ProtocolVersion.KEPT_PROMISES.number()) {
            presence.doWork(version);
        } else {
            presence.pause();
        }
    }
}
