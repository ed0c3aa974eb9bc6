package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import org.calx.gateway.json.Json;
import tools.jackson.databind.JsonNode;

/** Answers a repeated order that the exchange has recognised, and that this gateway no longer has in memory. */
final class RepeatedOrders {
    private RepeatedOrders() {}

    /** Returns the first order and its trades as a taker from the records, or fails with an error that names that order. */
    static CompletionStage<JsonNode> answer(MethodRegistry methods, Call call, long orderId) {
        Call lookup = call.with(
                new Params(Json.object().put("order_id", Long.toString(orderId)).put("sorting", "asc")));
        return ask(methods, "private/get_order_state", lookup)
                .thenCombine(ask(methods, "private/get_user_trades_by_order", lookup), RepeatedOrders::result)
                .exceptionally(_ -> {
                    throw RpcException.enteredBefore(orderId);
                });
    }

    private static CompletionStage<? extends JsonNode> ask(MethodRegistry methods, String name, Call lookup) {
        return methods.findOwn(name).handler().handle(lookup);
    }

    private static JsonNode result(JsonNode order, JsonNode trades) {
        JsonNode asTaker = Json.array()
                .addAll(trades.valueStream()
                        .filter(trade -> "T".equals(trade.path("liquidity").asString("")))
                        .toList());
        return Json.object().set("order", order).set("trades", asTaker);
    }
}
