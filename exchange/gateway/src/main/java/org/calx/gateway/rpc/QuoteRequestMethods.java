package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.QuoteRequestShape;
import org.calx.view.InstrumentView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Requests for quotes. */
final class QuoteRequestMethods {
    private static final int MIN_TIMEOUT_MS = 1_000;
    private static final int MAX_TIMEOUT_MS = 3_600_000;
    private static final long USUAL_TIMEOUT_MS = 60_000;

    private final RpcContext context;
    private final OrderCommands commands;

    QuoteRequestMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/calx.request_quote", this::ask)
                .bind("public/calx.get_quote_requests", call -> context.loop().ask(() -> standing(call.params())));
    }

    private CompletionStage<JsonNode> ask(Call call) {
        Params params = call.params();
        int instrumentId = params.instrument(context.listings()).spec.instrumentId();
        long lots = params.has("amount") ? OrderNumbers.lots(params) : 0;
        int sides = CancelSelection.sides(params, "");
        long timeoutMs = params.optionalWhole("timeout").orElse(USUAL_TIMEOUT_MS);
        if (timeoutMs < MIN_TIMEOUT_MS || timeoutMs > MAX_TIMEOUT_MS) {
            throw RpcException.invalid(
                    "timeout", "must be from %d to %d milliseconds".formatted(MIN_TIMEOUT_MS, MAX_TIMEOUT_MS));
        }
        boolean anonymous = params.flag("anonymous", true);
        int accountId = call.identity().accountId();
        return OrderCommands.send(() -> context.clientFor(call)
                        .requestQuote(
                                accountId,
                                instrumentId,
                                sides,
                                lots,
                                TimeUnit.MILLISECONDS.toNanos(timeoutMs),
                                anonymous))
                .thenApply(outcome -> {
                    commands.accepted(outcome, "instrument_name", "this venue has no requests for quotes yet");
                    long untilMs = TimeUnit.NANOSECONDS.toMillis(outcome.timestampNs()) + timeoutMs;
                    return Json.object()
                            .put("request_id", Long.toString(outcome.reference()))
                            .put("expires_timestamp", untilMs);
                });
    }

    private JsonNode standing(Params params) {
        Predicate<InstrumentView> wanted = params.has("instrument_name")
                ? Selection.byName(params, context.listings())
                : Selection.byCurrencyAndKind(params);
        long nowNs = context.mirror().estimatedLogNs();
        ArrayNode json = Json.array();
        context.mirror().quoteRequests().all().stream()
                .filter(request -> request.untilNs() > nowNs && wanted.test(request.instrument()))
                .forEach(request -> json.add(QuoteRequestShape.request(request, context.mirror())));
        return json;
    }
}
