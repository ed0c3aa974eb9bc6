package org.calx.gateway.rpc;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.calx.gateway.channel.InstrumentFilter;
import org.calx.gateway.json.Json;
import org.calx.model.OrderSelection;
import org.calx.model.RejectReason;
import org.calx.view.InstrumentView;
import org.calx.view.OrderView;
import org.calx.view.QuoteGroupView;
import tools.jackson.databind.JsonNode;

/** Cancelling orders. */
final class CancelMethods {
    private static final int AT_ONCE = 64;

    private final RpcContext context;
    private final OrderCommands commands;

    CancelMethods(RpcContext context) {
        this.context = context;
        commands = new OrderCommands(context);
    }

    void register(MethodRegistry methods) {
        methods.bind("private/cancel", this::cancel)
                .bind("private/cancel_all", this::cancelSelected)
                .bind("private/cancel_all_by_instrument", call -> cancelSelected(call, "instrument_name"))
                .bind("private/cancel_all_by_currency", call -> cancelSelected(call, "currency"))
                .bind("private/cancel_by_label", call -> cancelSelected(call, "label"))
                .bind("private/cancel_quotes", this::cancelQuotes);
    }

    private CompletionStage<? extends JsonNode> cancel(Call call) {
        long orderId = call.params().orderId();
        return OrderCommands.send(() ->
                        context.clientFor(call).cancelOrder(call.identity().accountId(), orderId))
                .thenCompose(outcome -> context.loop().ask(() -> {
                    if (outcome.reason() == RejectReason.UNKNOWN_ORDER) {
                        return commands.notOpen(call, orderId);
                    }
                    commands.accepted(outcome);
                    return OrderAnswers.order(call, commands.order(call, orderId));
                }));
    }

    private CompletionStage<JsonNode> cancelSelected(Call call, String needed) {
        call.params().text(needed);
        return cancelSelected(call);
    }

    private CompletionStage<JsonNode> cancelSelected(Call call) {
        CompletionStage<JsonNode> cancelled = CompletableFuture.completedStage(Json.number(0));
        for (OrderSelection wanted : CancelSelection.of(call.params(), context.listings())) {
            cancelled = cancelled.thenCombine(
                    cancelSelected(call, wanted), (before, more) -> Json.number(before.asLong() + more.asLong()));
        }
        return cancelled;
    }

    private CompletionStage<JsonNode> cancelSelected(Call call, OrderSelection wanted) {
        if (StopParameters.isOneKind(call.params())) {
            if (wanted.sessionId() != 0) {
                throw RpcException.ofParam(ErrorCode.NOT_IMPLEMENTED, "type", "not together with session_id");
            }
            return cancelFound(call, wanted);
        }
        int accountId = call.identity().accountId();
        // This much every venue can do, whatever its protocol version.
        boolean isOld = wanted.equals(new OrderSelection(wanted.instrumentId(), 0, 0, 0, 0, 0, 0, ""));
        return OrderCommands.send(() -> isOld
                        ? context.clientFor(call).massCancel(accountId, wanted.instrumentId())
                        : context.clientFor(call).cancelOrders(accountId, wanted))
                .thenCompose(outcome -> {
                    if (outcome.reason() == RejectReason.LATER_PROTOCOL_VERSION && wanted.sessionId() == 0) {
                        return cancelFound(call, wanted);
                    }
                    commands.accepted(outcome, "session_id", "this venue cannot select orders by it yet");
                    return context.loop()
                            .ask(() -> Json.number(
                                    context.account(call.identity()).massCancelled(outcome.eventSequence())));
                });
    }

    /** Cancels one by one what the venue, or one of an earlier version, cannot select, those included that are on their way. */
    private CompletionStage<JsonNode> cancelFound(Call call, OrderSelection wanted) {
        return cancelFound(call, order -> fits(order, wanted) && StopParameters.isOfType(order, call.params()));
    }

    private CompletionStage<JsonNode> cancelFound(Call call, Predicate<OrderView> wanted) {
        return commands.upToDate()
                .thenCompose(known -> context.loop().ask(() -> context.account(call.identity()).openOrders().stream()
                        .filter(wanted)
                        .map(order -> order.orderId)
                        .toList()))
                .thenCompose(orderIds -> cancelEach(call, orderIds))
                .thenApply(Json::number);
    }

    private static boolean fits(OrderView order, OrderSelection wanted) {
        return wanted.fits(order.instrument.spec, order.instrument.product.spec, order.side, order.isWaiting())
                && (wanted.label().isEmpty() || wanted.label().equals(order.label));
    }

    /** Cancels some orders after the other, so that many do not fill the gateway's queue. @return how many still worked */
    private CompletionStage<Long> cancelEach(Call call, List<Long> orderIds) {
        if (orderIds.isEmpty()) {
            return CompletableFuture.completedStage(0L);
        }
        int now = Math.min(AT_ONCE, orderIds.size());
        CompletionStage<Long> cancelled = CompletableFuture.completedStage(0L);
        for (long orderId : orderIds.subList(0, now)) {
            CompletionStage<Long> one = OrderCommands.send(() ->
                            context.clientFor(call).cancelOrder(call.identity().accountId(), orderId))
                    .thenApply(outcome -> {
                        if (outcome.reason() != RejectReason.UNKNOWN_ORDER) {
                            commands.accepted(outcome);
                        }
                        return outcome.accepted() ? 1L : 0L;
                    });
            cancelled = cancelled.thenCombine(one, Long::sum);
        }
        return cancelled.thenCompose(
                done -> cancelEach(call, orderIds.subList(now, orderIds.size())).thenApply(more -> done + more));
    }

    /** The event stream does not tell a quote from another order of a protection group, so both are cancelled. */
    private CompletionStage<JsonNode> cancelQuotes(Call call) {
        Params params = call.params();
        Predicate<InstrumentView> wanted =
                switch (params.text("cancel_type")) {
                    case "all" -> instrument -> true;
                    case "instrument" -> Selection.byName(params, context.listings());
                    case "currency" -> InstrumentFilter.byCurrency(params.text("currency"));
                    case "instrument_kind" -> Selection.byCurrencyAndKind(params);
                    default ->
                        throw RpcException.ofParam(
                                ErrorCode.NOT_IMPLEMENTED,
                                "cancel_type",
                                "must be all, instrument, instrument_kind or currency");
                };
        Optional<String> name = params.optionalText("mmp_group");
        return cancelFound(call, order -> {
            QuoteGroupView group =
                    context.account(call.identity()).quoteGroups().get(order.quoteGroup());
            return group != null && name.map(group.name()::equals).orElse(true) && wanted.test(order.instrument);
        });
    }
}
