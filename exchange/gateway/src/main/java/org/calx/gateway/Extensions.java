package org.calx.gateway;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.view.Changes;

/** Several extensions as one. */
final class Extensions implements GatewayExtension {
    private final GatewayExtension[] all;

    Extensions(GatewayExtension[] all) {
        this.all = all;
    }

    @Override
    public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
        for (GatewayExtension each : all) {
            each.attach(context, dispatcher, isReady);
        }
    }

    @Override
    public void onChanges(Changes changes) {
        for (GatewayExtension each : all) {
            each.onChanges(changes);
        }
    }

    @Override
    public void tick() {
        for (GatewayExtension each : all) {
            each.tick();
        }
    }

    @Override
    public boolean allowsReady() {
        for (GatewayExtension each : all) {
            if (!each.allowsReady()) {
                return false;
            }
        }
        return true;
    }

    @Override
    public Map<String, Supplier<byte[]>> xmlDocuments() {
        Map<String, Supplier<byte[]>> documents = new TreeMap<>();
        for (GatewayExtension each : all) {
            documents.putAll(each.xmlDocuments());
        }
        return documents;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(all);
    }
}
