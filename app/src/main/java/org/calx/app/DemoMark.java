package org.calx.app;

import java.util.function.BooleanSupplier;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;

/** Makes an ordinary gateway report that its venue is a demo, as those of a demo on several nodes do. */
final class DemoMark implements GatewayExtension {
    @Override
    public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
        context.notes().markAsDemo();
    }
}
