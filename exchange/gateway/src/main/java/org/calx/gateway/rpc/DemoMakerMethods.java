package org.calx.gateway.rpc;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.calx.gateway.shape.DemoMaker;
import tools.jackson.databind.JsonNode;

/** The market maker of a demonstration in its traders' hands; another venue has no such methods. */
final class DemoMakerMethods {
    private static final String PARAMETERS = "parameters";

    private final DemoMaker maker;

    DemoMakerMethods(DemoMaker maker) {
        this.maker = maker;
    }

    void register(MethodRegistry methods) {
        methods.bind("public/calx.get_demo_maker", _ -> CompletableFuture.completedFuture(maker.desks()));
        methods.bind("private/calx.set_demo_maker", this::set);
    }

    private CompletionStage<JsonNode> set(Call call) {
        String parameters = call.params().json(PARAMETERS);
        try {
            maker.change(parameters);
        } catch (IllegalArgumentException e) {
            throw RpcException.invalid(PARAMETERS, e.getMessage());
        }
        return CompletableFuture.completedFuture(maker.desks());
    }
}
