package org.calx.connect.internal.rpc;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.calx.connect.internal.LimitOrder;
import org.calx.connect.rpc.RpcException;
import org.calx.connect.rpc.RpcSocket;
import org.calx.model.MassQuote;
import tools.jackson.databind.JsonNode;

/** A maker's protection group at a Calx gateway, and its mass quotes. A future fails with an {@link RpcException}. */
public final class QuoteGroup {
    private static final String NAME = "mmp_group";
    private static final String MASS_QUOTE = "private/mass_quote";

    private final RpcSocket socket;
    private final Map<String, Map<String, Object>> quotes = new LinkedHashMap<>();
    private CompletableFuture<JsonNode> answer = new CompletableFuture<>();
    private String name;

    /** The venue's number of the group; 0 until it is set. */
    int number;

    QuoteGroup(RpcSocket socket) {
        this.socket = socket;
    }

    /** Sets the parameters of {@code set_mmp_config} unless the group has them, because setting them restarts its window. */
    public CompletableFuture<Void> ensure(String groupName, Map<String, BigDecimal> limits) {
        name = groupName;
        Map<String, Object> params = new HashMap<>(limits);
        params.put(NAME, name);
        return socket.call("private/get_mmp_config", Map.of(NAME, name))
                .thenCompose(groups -> {
                    Row known = () -> groups.path(0);
                    boolean isSame = limits.keySet().stream()
                            .allMatch(key -> known.number(key).compareTo(limits.get(key)) == 0);
                    return isSame
                            ? CompletableFuture.completedFuture(known.row())
                            : socket.call("private/set_mmp_config", params);
                })
                .thenAccept(group -> number = group.path("id").asInt());
    }

    /** Returns whether an order is in the group. */
    public boolean has(OwnOrder order) {
        return number != 0 && order.number("mmp_group_id").intValue() == number;
    }

    /** Returns whether the next quote joins a request that is already begun. */
    public boolean hasRoom() {
        return !quotes.isEmpty() && quotes.size() < MassQuote.MAX_QUOTES;
    }

    /** Adds a side to the next {@link #flush}. An amount of 0 withdraws it, and the result may then have a null order. */
    public CompletableFuture<RpcOrders.Result> quote(String symbol, LimitOrder order) {
        if (!hasRoom()) {
            flush();
        }
        String side = order.isBuy() ? "bid" : "ask";
        quotes.computeIfAbsent(symbol, _ -> new HashMap<>(Map.of("instrument_name", symbol)))
                .put(side, Map.of("price", order.price(), "amount", order.amount(), "post_only", true));
        return answer.thenApply(result -> {
            for (Row error : Row.<Row>all(result.path("errors"), row -> () -> row)) {
                if (error.symbol().equals(symbol) && error.text("side").equals(side)) {
                    throw RpcException.refused(MASS_QUOTE, error.row().path("error"));
                }
            }
            OwnOrder placed = Row.all(result.path("orders"), OwnOrder::new).stream()
                    .filter(each -> each.symbol().equals(symbol) && each.isBuy() == order.isBuy())
                    .findFirst()
                    .orElse(null);
            return new RpcOrders.Result(placed, List.of());
        });
    }

    /** Sends the added sides as one mass quote. */
    public void flush() {
        if (!quotes.isEmpty()) {
            Map<String, ?> params = Map.of(NAME, name, "detailed", true, "quotes", List.copyOf(quotes.values()));
            CompletableFuture<JsonNode> sent = answer;
            quotes.clear();
            answer = new CompletableFuture<>();
            socket.call(MASS_QUOTE, params)
                    .handle((result, error) ->
                            error == null ? sent.complete(result) : sent.completeExceptionally(error));
        }
    }

    /** Cancels the group's orders, if it is set. */
    public CompletableFuture<?> cancel() {
        flush();
        return number == 0
                ? CompletableFuture.completedFuture(null)
                : socket.call("private/cancel_quotes", Map.of("cancel_type", "all", NAME, name));
    }
}
