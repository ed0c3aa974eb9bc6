package org.calx.connect.internal.rpc;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.calx.connect.internal.FrameGate;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.rpc.RpcSocket;
import org.calx.model.PositionEffect;

/** Sends requests about orders, each once. A future fails with an {@link RpcException}. */
public final class RpcOrders {
    private final RpcSocket socket;
    private final BinaryRoute binary;
    private final QuoteGroup group;

    /** An order after a request, with the trades that the request has made. */
    public record Result(OwnOrder order, List<Trade> trades) {}

    RpcOrders(RpcSocket socket, BinaryRoute binary) {
        this.binary = binary;
        this.socket = socket;
        group = new QuoteGroup(socket);
    }

    /** Returns the group that protects quotes once it is set. */
    public QuoteGroup group() {
        return group;
    }

    /** Returns whether quotes with this label go as mass quotes. On the binary port they are single orders of the group. */
    public boolean hasMassQuotes(String label) {
        return group.number != 0 && !binary.hasGate() && !binary.takes(label);
    }

    /**
     * Has every request to the binary port checked, and lets only cancels use the WebSocket.
     *
     * @param gate null for none
     */
    public void sendThrough(FrameGate gate) {
        binary.sendThrough(gate);
    }

    public CompletableFuture<Result> place(String symbol, LimitOrder order, String label) {
        return binary.takes(label)
                ? binary.place(symbol, order, label, "", order.isPostOnly() ? group.number : 0)
                : place(symbol, order, label, Map.of());
    }

    /** For a Calx gateway, which takes the label as an id too, and can later say whether it has seen it. */
    public CompletableFuture<Result> placeOnce(String symbol, LimitOrder order, String label) {
        return binary.takes(label)
                ? binary.place(symbol, order, label, label, 0)
                : place(symbol, order, label, Map.of("client_order_id", label));
    }

    /** The same with a position effect. A resting order lasts as long as its effect allows. */
    public CompletableFuture<Result> placeOnce(String symbol, LimitOrder order, String label, PositionEffect effect) {
        if (effect == PositionEffect.NONE) {
            return placeOnce(symbol, order, label);
        }
        Map<String, Object> extra = new HashMap<>(Map.of(
                "client_order_id", label, "position_effect", effect.name().toLowerCase(Locale.ROOT)));
        if (effect == PositionEffect.CLOSE_TODAY) {
            extra.put("time_in_force", "good_til_day");
        }
        return place(symbol, order, label, extra);
    }

    /** For Deribit, which has no client order ids, but drops an order that arrives late. */
    public CompletableFuture<Result> placeUntil(String symbol, LimitOrder order, String label, long deadlineMs) {
        return place(symbol, order, label, Map.of("valid_until", deadlineMs));
    }

    private CompletableFuture<Result> place(String symbol, LimitOrder order, String label, Map<String, ?> guard) {
        Map<String, Object> params = terms(order);
        params.putAll(guard);
        params.putAll(Map.of("instrument_name", symbol, "type", "limit", "label", label));
        switch (order.life()) {
            case DAY -> params.put("time_in_force", "good_til_day");
            case GOOD_TILL_CANCELLED -> params.putIfAbsent("time_in_force", "good_til_cancelled");
            case IMMEDIATE_OR_CANCEL -> params.put("time_in_force", "immediate_or_cancel");
            case FILL_OR_KILL -> params.put("time_in_force", "fill_or_kill");
            case AT_CLOSE -> params.put("auction", "closing");
        }
        if (order.displayAmount().signum() > 0) {
            params.put("display_amount", order.displayAmount());
        }
        if (order.minAmount().signum() > 0) {
            params.put("minimum_amount", order.minAmount());
        }
        return call(order.isBuy() ? "private/buy" : "private/sell", params);
    }

    /** @param order with the new price and total amount */
    public CompletableFuture<Result> edit(String orderId, LimitOrder order) {
        if (binary.takes("")) {
            return binary.edit(Long.parseLong(orderId), order);
        }
        Map<String, Object> params = terms(order);
        params.put("order_id", orderId);
        return call("private/edit", params);
    }

    /** The same for the one open order with a label. */
    public CompletableFuture<Result> editByLabel(String symbol, LimitOrder order, String label) {
        if (binary.takes(label)) {
            return binary.edit(binary.find(label), order);
        }
        Map<String, Object> params = terms(order);
        params.putAll(Map.of("instrument_name", symbol, "label", label));
        return call("private/edit_by_label", params);
    }

    /** Deribit's default is post-only, and it moves the price of such an order that would trade unless it is told to reject it. */
    private static Map<String, Object> terms(LimitOrder order) {
        return new HashMap<>(Map.of(
                "amount",
                order.amount(),
                "price",
                order.price(),
                "post_only",
                order.isPostOnly(),
                "reject_post_only",
                order.isPostOnly()));
    }

    public CompletableFuture<Result> cancel(String orderId) {
        return binary.takes("")
                ? binary.cancel(Long.parseLong(orderId))
                : call("private/cancel", Map.of("order_id", orderId));
    }

    public CompletableFuture<?> cancelByLabel(String label) {
        return binary.takes(label) && !label.isEmpty()
                ? binary.cancelAll(label)
                : socket.call("private/cancel_by_label", Map.of("label", label));
    }

    /** The whole account's. */
    public CompletableFuture<?> cancelAll() {
        return binary.takes("") ? binary.cancelAll("") : socket.call("private/cancel_all", Map.of());
    }

    private CompletableFuture<Result> call(String method, Map<String, ?> params) {
        if (binary.hasGate() && !"private/cancel".equals(method)) {
            return BinaryErrors.blocked("it cannot use the binary port");
        }
        return socket.call(method, params)
                .thenApply(result -> new Result(
                        new OwnOrder(result.has("order") ? result.get("order") : result),
                        Row.all(result.path("trades"), Trade::new)));
    }
}
