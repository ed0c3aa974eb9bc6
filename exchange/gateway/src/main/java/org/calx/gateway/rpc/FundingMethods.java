package org.calx.gateway.rpc;

import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.calx.api.event.ExchangeEvent.FundingPaid;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.FundingShape;
import org.calx.view.InstrumentView;
import tools.jackson.databind.JsonNode;

/** What holders of perpetuals have paid each other. */
final class FundingMethods {
    private static final long NS_PER_MS = 1_000_000;

    private final RpcContext context;

    FundingMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("public/get_funding_rate_history", call -> fundings(call, FundingShape::history))
                .bind(
                        "public/get_funding_rate_value",
                        call -> fundings(call, paid -> Json.number(FundingShape.sum(paid))));
    }

    private CompletionStage<JsonNode> fundings(Call call, Function<List<FundingPaid>, JsonNode> shape) {
        InstrumentView instrument = call.params().instrument(context.listings());
        if (instrument.spec.perpetual() == null) {
            throw RpcException.invalid("instrument_name", instrument.spec.symbol() + " is no perpetual");
        }
        long fromMs = call.params().whole("start_timestamp");
        long toMs = call.params().whole("end_timestamp");
        return context.read(() -> shape.apply(instrument.fundings.between(ns(fromMs), ns(toMs) + NS_PER_MS - 1)));
    }

    /** Nanoseconds; times that are further away than they reach are where they end. */
    private static long ns(long ms) {
        long most = Long.MAX_VALUE / NS_PER_MS - 1;
        return Math.clamp(ms, -most, most) * NS_PER_MS;
    }
}
