package org.calx.gateway.rpc;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.calx.gateway.rpc.HistoryRequests.byCurrency;
import static org.calx.gateway.rpc.HistoryRequests.byName;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.calx.gateway.forward.ServiceLink;
import org.calx.gateway.forward.Services;
import org.calx.gateway.history.HistoryQuery;
import org.calx.gateway.json.Json;
import org.calx.service.method.Caller;
import org.calx.service.method.Wire;
import org.calx.view.Resolution;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Answers the history methods from the {@code records} service, where the venue has one.
 *
 * <p>While that service is down, the gateway answers from memory only if its memory has all that was asked for. Without the service it
 * answers with what it has, but not with an empty list where rows may have been lost. Otherwise the answer is {@code history_unavailable}.
 */
public final class HistoryMethods {
    private static final String ROWS = "rows";
    private static final String CONTINUATION = "continuation";
    private static final String COMPLETE_FROM = "complete_from";
    private static final int TRADES_OF_ORDER = 1_000;

    private final RpcContext context;
    private final ServiceLink records;
    private MethodRegistry methods;

    /** Uses the service if it is among these. */
    public HistoryMethods(RpcContext context, Services services) {
        this.context = context;
        records = services.named(HistoryQuery.SERVICE).orElse(null);
    }

    /** Wraps the handlers that answer from memory. */
    public void wrap(MethodRegistry bound) {
        methods = bound;
        Function<Params, ObjectNode> trades =
                params -> HistoryRequests.trades(params, OrderQueryMethods.DEFAULT_TRADES);
        for (String ending : List.of("", "_and_time")) {
            byInstruments("public/get_last_trades", ending, trades, HistoryMethods::trades);
            byInstruments("private/get_user_trades", ending, trades, HistoryMethods::trades);
        }
        byInstruments("private/get_order_history", "", HistoryRequests::orders, page -> page.get(ROWS));
        byInstruments("private/get_settlement_history", "", HistoryRequests::settlements, HistoryMethods::settlements);
        byInstruments("public/get_last_settlements", "", HistoryRequests::settlements, HistoryMethods::settlements);
        history(
                "private/get_user_trades_by_order",
                params -> HistoryRequests.trades(params, TRADES_OF_ORDER).put("order_id", params.orderId()),
                page -> page.get(ROWS));
        history(
                "public/get_tradingview_chart_data",
                params -> byName(HistoryRequests.candles(params), params),
                HistoryMethods::candles);
        methods.wrap(
                "public/get_tradingview_chart_data",
                traded -> call -> run(traded, call).thenCompose(chart -> filled(chart, call.params())));
        history("private/get_transaction_log", HistoryRequests::transactions, HistoryMethods::transactions);
        for (String subject : List.of("deposits", "withdrawals", "transfers")) {
            history(
                    "private/get_" + subject,
                    params -> HistoryRequests.payments(subject, params, context),
                    page -> Json.object()
                            .put("count", page.get("total").longValue())
                            .set("data", page.get(ROWS)));
        }
        if (records != null) {
            methods.wrap(
                    "public/calx.get_index_history",
                    memory -> call -> ask(call, false, HistoryRequests.fixings(call.params(), context))
                            .<JsonNode>thenApply(page -> Json.array()
                                    .addAll(page.get(ROWS)
                                            .valueStream()
                                            .toList()
                                            .reversed()))
                            .exceptionallyCompose(_ -> run(memory, call)));
            methods.wrap("public/get_instrument", memory -> call -> instrument(memory, call));
        }
        lookUpOrders("private/get_order_state", "order_id");
        lookUpOrders("private/calx.resolve_order", "client_order_id");
        lookUpOrders("private/get_order_state_by_label", "label");
    }

    private CompletionStage<JsonNode> filled(JsonNode chart, Params params) {
        if (!FilledCandles.isWanted(params)) {
            return completedFuture(chart);
        }
        Resolution resolution = Resolution.of(params.text("resolution")).orElseThrow();
        return context.read(() -> Json.number(
                        TimeUnit.NANOSECONDS.toMillis(context.mirror().logNowNs())))
                .thenApplyAsync(
                        now -> FilledCandles.fill(
                                chart,
                                resolution,
                                FilledCandles.fromMs(params, resolution),
                                Math.min(now.asLong(), params.whole("end_timestamp"))),
                        Thread::startVirtualThread);
    }

    private void byInstruments(
            String name, String ending, Function<Params, ObjectNode> query, Function<JsonNode, JsonNode> answer) {
        history(name + "_by_instrument" + ending, params -> byName(query.apply(params), params), answer);
        history(name + "_by_currency" + ending, params -> byCurrency(query.apply(params), params), answer);
    }

    private void history(String name, Function<Params, ObjectNode> request, Function<JsonNode, JsonNode> answer) {
        boolean isPrivate = name.startsWith("private/");
        methods.wrap(name, memory -> call -> {
            if (records == null) {
                return run(memory, call)
                        .thenCompose(result -> isEmpty(result)
                                ? ifComplete(
                                        call,
                                        isPrivate,
                                        request.apply(call.params()),
                                        result,
                                        "this venue keeps no records")
                                : completedFuture(result));
            }
            ObjectNode query = request.apply(call.params());
            return either(ask(call, isPrivate, query), (page, error) -> {
                if (error == null) {
                    JsonNode result = withGap(answer.apply(page), page);
                    return "private/get_withdrawals".equals(name)
                            ? new Destinations(methods).restore(call, result)
                            : completedFuture(result);
                }
                if (is(error, ErrorCode.NOT_FOUND) || isDown(error)) {
                    String why =
                            ((RpcException) error).toJson().at("/data/reason").asString();
                    return either(run(memory, call), (result, failure) -> {
                        if (failure == null) {
                            return ifComplete(call, isPrivate, query, result, why);
                        }
                        // Only the records can say that an instrument never existed.
                        boolean mayHaveExpired = isDown(error) && is(failure, ErrorCode.NOT_FOUND);
                        return failedFuture(
                                mayHaveExpired ? new RpcException(ErrorCode.HISTORY_UNAVAILABLE, why) : failure);
                    });
                }
                return failedFuture(error);
            });
        });
    }

    /** One instrument: from memory, which is always current, and from the records if memory no longer has it. */
    private CompletionStage<JsonNode> instrument(Method.Handler memory, Call call) {
        return either(run(memory, call), (result, unknown) -> {
            if (!is(unknown, ErrorCode.NOT_FOUND)) {
                return outcome(result, unknown);
            }
            ObjectNode query = byName(HistoryRequests.of("instruments"), call.params());
            return either(ask(call, false, query), (page, error) -> {
                if (isDown(error)) {
                    return failedFuture(cannotKnow());
                }
                return error != null || page.get(ROWS).isEmpty()
                        ? failedFuture(unknown)
                        : completedFuture(page.get(ROWS).get(0));
            });
        });
    }

    /**
     * Lets a search for orders find none only if memory or the records have the account's whole history.
     *
     * @param field the parameter, and the field of an order, by which the method searches
     */
    private void lookUpOrders(String name, String field) {
        methods.wrap(
                name,
                memory -> call -> either(run(memory, call), (result, failure) -> {
                    boolean isEmptyList = failure == null && result.isArray() && result.isEmpty();
                    if (!isEmptyList && !is(failure, ErrorCode.ORDER_NOT_FOUND)) {
                        return outcome(result, failure);
                    }
                    return forgottenOrders(call, field)
                            .thenCompose(rows -> rows.isEmpty()
                                    ? outcome(result, failure)
                                    : completedFuture(isEmptyList ? rows : rows.get(0)));
                }));
    }

    /** Returns a list with the newest matching order that memory lacks, or an empty one if there has been none. */
    private CompletionStage<JsonNode> forgottenOrders(Call call, String field) {
        ObjectNode query = HistoryRequests.ordersWith(field, call.params());
        CompletionStage<JsonNode> none = ifComplete(call, true, query, Json.array(), "this venue keeps no records");
        if (records == null) {
            return none;
        }
        return none.exceptionallyCompose(_ -> either(ask(call, true, query), (page, error) -> {
            if (error != null || query.has("query") && !allHave(page.get(ROWS), field, call.params())) {
                return failedFuture(cannotKnow());
            }
            return completedFuture(withGap(page.get(ROWS), page));
        }));
    }

    /** Records of an earlier release ignore the filter, and still run during an upgrade. */
    private static boolean allHave(JsonNode orders, String field, Params params) {
        String wanted = params.textOr(field, "");
        return orders.valueStream()
                .allMatch(order -> wanted.equals(order.path(field).asString("")));
    }

    private static RpcException cannotKnow() {
        return new RpcException(
                ErrorCode.HISTORY_UNAVAILABLE, "the gateway does not know it, and records are unavailable now");
    }

    private static CompletionStage<JsonNode> outcome(JsonNode result, Throwable failure) {
        return failure == null ? completedFuture(result) : failedFuture(failure);
    }

    /** Asks for an answer that includes all that this gateway has seen, so a caller reads its own writes. */
    private CompletionStage<JsonNode> ask(Call call, boolean isPrivate, ObjectNode query) {
        Caller caller = isPrivate
                ? Caller.account(call.identity().accountId(), call.identity().keyId())
                : Caller.ANONYMOUS;
        String method = isPrivate ? HistoryQuery.PRIVATE_METHOD : HistoryQuery.PUBLIC_METHOD;
        return context.read(() -> Json.object()
                        .put("event", context.mirror().lastSequence())
                        .put("name", isPrivate ? context.account(call.identity()).name : ""))
                // Not on the loop's thread: sending may open a connection.
                .thenComposeAsync(
                        now -> records.call(new Wire.Call(
                                        method, caller, query.deepCopy().set("after_event", now.get("event"))))
                                .thenApply(page -> ((ObjectNode) page).set("username", now.get("name"))),
                        Thread::startVirtualThread);
    }

    private CompletionStage<JsonNode> ifComplete(
            Call call, boolean isPrivate, ObjectNode query, JsonNode result, String why) {
        return context.read(() -> {
            long fromMs =
                    Memory.completeFromMs(context.mirror(), isPrivate ? context.account(call.identity()) : null, query);
            if (query.path("start_timestamp").asLong(Long.MIN_VALUE) < fromMs
                    && !Continuation.hasEnded(call.params())) {
                throw unavailable(why + "; the gateway has this history only from ", fromMs);
            }
            return result;
        });
    }

    /** An empty page that reaches back before the records is an error, since it would say that nothing happened. */
    private static JsonNode withGap(JsonNode answer, JsonNode page) {
        if (page.has(COMPLETE_FROM) && page.get(ROWS).isEmpty()) {
            throw unavailable(
                    "the records have this history only from ",
                    page.get(COMPLETE_FROM).longValue());
        }
        return answer;
    }

    private static RpcException unavailable(String text, long fromMs) {
        return new RpcException(
                ErrorCode.HISTORY_UNAVAILABLE, text + Instant.ofEpochMilli(fromMs) + " (" + fromMs + ")");
    }

    private static JsonNode trades(JsonNode page) {
        return Json.object().set("trades", page.get(ROWS)).put("has_more", page.has(CONTINUATION));
    }

    private static JsonNode settlements(JsonNode page) {
        Long next = next(page);
        return Json.object()
                .set("settlements", page.get(ROWS))
                .put(CONTINUATION, next == null ? Continuation.NONE : next.toString());
    }

    private static JsonNode transactions(JsonNode page) {
        page.get(ROWS).forEach(row -> ((ObjectNode) row).set("username", page.get("username")));
        return Json.object().set("logs", page.get(ROWS)).put(CONTINUATION, next(page));
    }

    /** Within one account the event's number alone orders these rows, and it is what these methods have always given. */
    private static Long next(JsonNode page) {
        return page.has(CONTINUATION)
                ? Long.valueOf(page.get(CONTINUATION).asString().split(":")[0])
                : null;
    }

    private static JsonNode candles(JsonNode page) {
        ObjectNode json = Json.object();
        List<JsonNode> oldestFirst = page.get(ROWS).valueStream().toList().reversed();
        for (String field : List.of("tick", "open", "high", "low", "close", "volume", "cost")) {
            ArrayNode values = json.putArray("tick".equals(field) ? "ticks" : field);
            oldestFirst.forEach(candle -> values.add(candle.get(field)));
        }
        return json.put("status", oldestFirst.isEmpty() ? "no_data" : "ok");
    }

    private static boolean isEmpty(JsonNode result) {
        return result.isArray()
                ? result.isEmpty()
                : result.valueStream().filter(JsonNode::isArray).allMatch(JsonNode::isEmpty);
    }

    private static boolean isDown(Throwable error) {
        return is(error, ErrorCode.SERVICE_UNAVAILABLE) || is(error, ErrorCode.TIMEOUT);
    }

    private static boolean is(Throwable error, ErrorCode code) {
        return error instanceof RpcException known && known.code() == code.code();
    }

    private static CompletionStage<JsonNode> run(Method.Handler handler, Call call) {
        try {
            return handler.handle(call).thenApply(result -> result);
        } catch (RpcException e) {
            return failedFuture(e);
        }
    }

    /** Goes on with a result and null, or with null and the failure. */
    private static CompletionStage<JsonNode> either(
            CompletionStage<JsonNode> stage, BiFunction<JsonNode, Throwable, CompletionStage<JsonNode>> next) {
        return stage.handle((result, failure) ->
                        next.apply(result, failure instanceof CompletionException ? failure.getCause() : failure))
                .thenCompose(Function.identity());
    }
}
