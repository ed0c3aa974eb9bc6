package org.calx.maker.deribit;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.connect.rpc.RpcSocket;
import org.calx.maker.EmergencyLine;
import org.calx.maker.Notices;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Tap;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/** Cancels and asks at a venue that speaks Deribit's JSON-RPC. */
final class DeribitLine implements EmergencyLine {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int MOST_TRADES = 1_000;

    private final DeribitVenue.Access access;
    private final Listings listings;
    private final RpcSocket socket;
    private final CompletableFuture<JsonNode> opened = new CompletableFuture<>();
    private CompletableFuture<JsonNode> before;
    private boolean isListed;

    DeribitLine(DeribitVenue.Access access, List<String> products) {
        this.access = access;
        listings = new Listings(products);
        socket = new RpcSocket(access.url(), access.secret(), Tap.NONE, new Notices(), new Opening());
    }

    @Override
    public void cancelAll() {
        await("the connection", opened);
        ask("public/auth", access.credentials());
        before = socket.call("private/get_open_orders", Map.of());
        ask("private/cancel_all", Map.of());
        int left = ask("private/get_open_orders", Map.of()).size();
        if (left > 0) {
            throw new VenueRefusal("it still reports " + left + " after private/cancel_all", null);
        }
    }

    @Override
    public List<Listed> listed() {
        if (!isListed) {
            listings.add(ask("public/get_instruments", Map.of("currency", "any")));
            isListed = true;
        }
        return List.copyOf(listings.all());
    }

    /** What is none of the maker's products stays as the venue tells it. */
    private BigDecimal lots(JsonNode row, BigDecimal amount) {
        Listed listed = listings.of(row);
        return listed == null ? amount : listed.grid.lots(amount);
    }

    @Override
    public List<Order> cancelled() {
        List<Order> orders = new ArrayList<>();
        for (JsonNode order : await("private/get_open_orders", before)) {
            BigDecimal left = number(order, "amount").subtract(number(order, "filled_amount"));
            BigDecimal price = order.path("price").isNumber() ? number(order, "price") : null;
            orders.add(new Order(symbol(order), side(order), lots(order, left), price));
        }
        return orders;
    }

    @Override
    public Map<String, BigDecimal> positions() {
        Map<String, BigDecimal> held = new HashMap<>();
        for (JsonNode position : ask("private/get_positions", Map.of("currency", "any"))) {
            Listed listed = listings.of(position);
            held.put(
                    symbol(position),
                    lots(position, listed == null ? number(position, "size") : listed.size(position)));
        }
        return held;
    }

    @Override
    public List<Fill> fills(Instant after) {
        Map<String, Fill> fills = new LinkedHashMap<>();
        listed().stream().map(each -> each.currency).distinct().forEach(each -> addFills(each, after, fills));
        return List.copyOf(fills.values());
    }

    /** A page begins with the millisecond in which the one before has ended, so some come twice. */
    private void addFills(String currency, Instant after, Map<String, Fill> fills) {
        long fromMs = after.toEpochMilli();
        while (true) {
            long beganMs = fromMs;
            JsonNode page = ask(
                    "private/get_user_trades_by_currency",
                    Map.of("currency", currency, "start_timestamp", fromMs, "count", MOST_TRADES, "sorting", "asc"));
            for (JsonNode trade : page.path("trades")) {
                fromMs = trade.path("timestamp").asLong(0);
                Fill fill = new Fill(
                        symbol(trade),
                        side(trade),
                        lots(trade, number(trade, "amount")),
                        number(trade, "price"),
                        Instant.ofEpochMilli(fromMs));
                fills.put(trade.path("trade_id").asString("") + " " + fill.side(), fill);
            }
            if (!page.path("has_more").asBoolean(false)) {
                return;
            }
            if (fromMs <= beganMs) {
                throw new VenueRefusal("one millisecond has more records than fit in one response", null);
            }
        }
    }

    private static String symbol(JsonNode row) {
        return row.path("instrument_name").asString("");
    }

    private static Side side(JsonNode row) {
        return "buy".equals(row.path("direction").asString("")) ? Side.BUY : Side.SELL;
    }

    private static BigDecimal number(JsonNode row, String name) {
        return row.path(name).asDecimal(BigDecimal.ZERO);
    }

    private JsonNode ask(String method, Map<String, ?> params) {
        return await(method, socket.call(method, params));
    }

    private JsonNode await(String what, CompletableFuture<JsonNode> answer) {
        long startNs = System.nanoTime();
        while (!answer.isDone()) {
            if (System.nanoTime() - startNs > PATIENCE_NS) {
                throw new VenueRefusal(what + " has no answer", null);
            }
            if (socket.poll(System.nanoTime()) == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
        if (answer.isCompletedExceptionally()) {
            throw new VenueRefusal(answer.exceptionNow().getMessage(), answer.exceptionNow());
        }
        return answer.resultNow();
    }

    @Override
    public void close() {
        socket.close();
    }

    private final class Opening implements RpcSocket.Reader {
        @Override
        public void onOpen() {
            opened.complete(null);
        }

        @Override
        public void onLost() {
            // Its requests have ended, and say so.
        }

        @Override
        public void onNotice(String method, JsonNode params) {
            // Nothing is subscribed.
        }
    }
}
