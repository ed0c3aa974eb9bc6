package org.calx.connect.internal.rpc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.calx.connect.rpc.RpcException;
import org.calx.connect.rpc.RpcSocket;
import tools.jackson.databind.JsonNode;

/** Asks a venue about its instruments and the account. A future fails with an {@link RpcException}. */
public final class RpcQueries {
    /** In place of a currency. */
    public static final String ANY = "any";

    private static final int PAGE = 1_000;
    private static final int HISTORY_UNAVAILABLE = 29_001;
    private final RpcSocket socket;
    private final boolean isLegacy;

    RpcQueries(RpcSocket socket, boolean isLegacy) {
        this.socket = socket;
        this.isLegacy = isLegacy;
    }

    public CompletableFuture<List<Contract>> contracts(String currency) {
        return list("public/get_instruments", Map.of("currency", currency), Contract::new);
    }

    public CompletableFuture<Contract> contract(String symbol) {
        return socket.call("public/get_instrument", Map.of("instrument_name", symbol))
                .thenApply(Contract::new);
    }

    public CompletableFuture<List<OwnOrder>> openOrders() {
        return list("private/get_open_orders", Map.of(), OwnOrder::new);
    }

    /** An order of {@link RpcOrders#placeOnce}. If the venue cannot show it, it is not open, and only the account's trades say whether it traded. */
    public CompletableFuture<Optional<OwnOrder>> resolve(String label) {
        return socket.call("private/calx.resolve_order", Map.of("client_order_id", label))
                .thenApply(row -> Optional.of(new OwnOrder(row)))
                .exceptionallyCompose(error -> RpcException.of(error).isOrderGone()
                                || RpcException.of(error).code() == HISTORY_UNAVAILABLE
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(error));
    }

    /** A recent order with a label. */
    public CompletableFuture<Optional<OwnOrder>> orderByLabel(String currency, String label) {
        return list("private/get_order_state_by_label", Map.of("currency", currency, "label", label), OwnOrder::new)
                .thenApply(orders -> orders.stream().findFirst());
    }

    public CompletableFuture<List<Position>> positions(String currency) {
        return list("private/get_positions", Map.of("currency", currency), Position::new);
    }

    public CompletableFuture<Funds> funds(String currency) {
        return socket.call("private/get_account_summary", Map.of("currency", currency))
                .thenApply(Funds::new);
    }

    /** @param isHistory whether to ask Deribit's history, to which it moves trades after a day */
    public CompletableFuture<List<Trade>> tradesOfOrder(String orderId, boolean isHistory) {
        return socket.call(
                        "private/get_user_trades_by_order",
                        isHistory ? Map.of("order_id", orderId, "historical", true) : Map.of("order_id", orderId))
                .thenApply(answer -> Row.all(answer.has("trades") ? answer.get("trades") : answer, Trade::new));
    }

    /** Hands over the trades from a time on, some twice. @return false if one millisecond has more than fit in a response, and the rest is missing */
    public CompletableFuture<Boolean> tradesInCurrency(String currency, long fromMs, Consumer<Trade> each) {
        return page("private/get_user_trades_by_currency", Map.of("currency", currency), fromMs, each);
    }

    /** The same for one instrument. */
    public CompletableFuture<Boolean> tradesInInstrument(
            String symbol, boolean isHistory, long fromMs, Consumer<Trade> each) {
        return page(
                "private/get_user_trades_by_instrument",
                isHistory ? Map.of("instrument_name", symbol, "historical", true) : Map.of("instrument_name", symbol),
                fromMs,
                each);
    }

    /** A page begins with the millisecond in which the one before ended. */
    private CompletableFuture<Boolean> page(String method, Map<String, ?> scope, long fromMs, Consumer<Trade> each) {
        Map<String, Object> params = new HashMap<>(scope);
        params.putAll(Map.of("start_timestamp", fromMs, "count", PAGE, "sorting", "asc"));
        return socket.call(method, params).thenCompose(page -> {
            List<Trade> trades = Row.all(page.path("trades"), Trade::new);
            trades.forEach(each);
            boolean hasMore = page.path("has_more").asBoolean(false);
            long lastMs = trades.stream().mapToLong(Trade::timestampMs).max().orElse(0);
            return hasMore && lastMs > fromMs && !isLegacy
                    ? page(method, scope, lastMs, each)
                    : CompletableFuture.completedFuture(!hasMore);
        });
    }

    private <T> CompletableFuture<List<T>> list(String method, Map<String, ?> params, Function<JsonNode, T> type) {
        return socket.call(method, params).thenApply(rows -> Row.all(rows, type));
    }
}
