package org.calx.maker.deribit;

import java.math.BigDecimal;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.calx.maker.port.MemoryVenue;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A venue with made-up prices that enforces Deribit's published rules (API 2.1.1 and its article on rate limits): token buckets whose breach is error
 * 10028 and ends the session, key scopes, tokens that expire, cancel-on-disconnect, and mass cancels that reach every currency.
 */
final class SimulatedDeribit extends MemoryVenue {
    static final DeribitVenue.Access ACCESS = new DeribitVenue.Access(URI.create("ws://127.0.0.1:0"), "key", "secret");
    static final String FUTURE = "SOL_USDC-25DEC26";

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final long EXPIRY_MS = 4_000_000_000_000L;
    private static final double YEARS = 0.1;
    private static final int TOKEN_SECONDS = 900;
    private static final Set<String> TRADING = Set.of("private/buy", "private/sell", "private/edit", "private/cancel");

    /** A rejection. */
    private static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final int code;

        private Failure(int code, String message) {
            super(message);
            this.code = code;
        }
    }

    final class Bucket {
        private final int rate;
        private final int burst;
        private double credits;
        private double atSeconds;

        Bucket(int rate, int burst) {
            this.rate = rate;
            this.burst = burst;
            credits = burst;
        }

        /** Another client of the account uses all credits. */
        void drain() {
            credits = 0;
            atSeconds = seconds();
        }

        private void take() {
            credits = Math.min(burst, credits + rate * (seconds() - atSeconds));
            atSeconds = seconds();
            if (credits < 1) {
                throw new Failure(10_028, "too_many_requests");
            }
            credits--;
        }
    }

    final List<ObjectNode> instruments = new ArrayList<>();
    final Map<String, ObjectNode> orders = new LinkedHashMap<>();
    final List<ObjectNode> trades = new ArrayList<>();
    final Set<String> channels = new HashSet<>();
    final Map<String, Integer> calls = new HashMap<>();
    final ObjectNode summary = JSON.createObjectNode().put("equity", 1_000_000).put("margin_balance", 1_000_000);
    Bucket trading = new Bucket(5, 20);
    Set<String> rejectedMethods = Set.of();
    Predicate<String> isSubscribable = _ -> true;
    /** Not Deribit's rule, but the gateway's. */
    int maxChannels = Integer.MAX_VALUE;

    boolean mayWriteAccount = true;
    boolean accountCancelsOnDisconnect;
    int rateBreaches;

    private final Bucket queries = new Bucket(20, 100);
    private final Bucket subscribes = new Bucket(3, 10);
    private final Bucket massCancels = new Bucket(5, 20);
    private final Set<String> ownedByConnection = new HashSet<>();
    private boolean cancelsOnDisconnect;
    private double tokenEndSeconds;
    private double forward = 150;
    private long lastId;

    /** Lists a future at 150, and a call and a put at each of so many strikes around it. */
    SimulatedDeribit(int strikes) {
        list(FUTURE, "future");
        for (int i = 0; i < strikes; i++) {
            double strike = 130 + 40.0 * i / strikes;
            for (String type : List.of("call", "put")) {
                list(FUTURE + "-" + i + "-" + type, "option")
                        .put("strike", strike)
                        .put("option_type", type);
            }
        }
    }

    ObjectNode list(String name, String kind) {
        ObjectNode row = JSON.createObjectNode()
                .put("instrument_id", ++lastId)
                .put("instrument_name", name)
                .put("kind", kind)
                .put("instrument_type", "linear")
                .put("base_currency", "SOL")
                .put("settlement_currency", "USDC")
                .put("expiration_timestamp", EXPIRY_MS)
                .put("tick_size", new BigDecimal("0.1"))
                .put("contract_size", 1);
        instruments.add(row);
        return row;
    }

    long nowMs() {
        return EXPIRY_MS - Math.round(YEARS * 365 * 86_400_000) + Math.round(1_000 * seconds());
    }

    void moveTo(double price) {
        forward = price;
        instruments.forEach(row -> tick(row, "open"));
    }

    void tick(JsonNode row, String state) {
        String name = row.path("instrument_name").asString();
        ObjectNode ticker = JSON.createObjectNode()
                .put("instrument_name", name)
                .put("timestamp", nowMs())
                .put("state", state);
        if (row.has("strike")) {
            OptionType type = name.endsWith("call") ? OptionType.CALL : OptionType.PUT;
            ticker.put(
                    "mark_price",
                    Black76.price(type, forward, row.path("strike").asDouble(), YEARS, 0.8, 0));
        } else {
            ticker.put("mark_price", forward)
                    .put("best_bid_price", forward - 0.1)
                    .put("best_bid_amount", 100);
            ticker.put("best_ask_price", forward + 0.1).put("best_ask_amount", 100);
        }
        publish("ticker." + name + ".100ms", ticker);
    }

    void publish(String channel, Object data) {
        if (channels.contains(channel)) {
            emit(JSON.writeValueAsString(
                    Map.of("method", "subscription", "params", Map.of("channel", channel, "data", data))));
        }
    }

    /** Adds an order that came another way. */
    ObjectNode rest(String instrument, String label) {
        ObjectNode order = JSON.createObjectNode()
                .put("order_id", "o" + ++lastId)
                .put("instrument_name", instrument)
                .put("label", label)
                .put("order_state", "open")
                .put("direction", "buy")
                .put("price", 1)
                .put("amount", 1)
                .put("filled_amount", 0);
        orders.put(order.path("order_id").asString(), order);
        return order;
    }

    /** Adds a purchase of one lot of the future at 150. */
    void trade(long timeMs) {
        ObjectNode trade = JSON.createObjectNode()
                .put("trade_id", "t" + ++lastId)
                .put("instrument_name", FUTURE)
                .put("timestamp", timeMs)
                .put("direction", "buy")
                .put("price", 150)
                .put("amount", 1);
        trades.add(trade);
        publish("user.changes.any.any.raw", Map.of("trades", List.of(trade)));
    }

    @Override
    protected void onDisconnect() {
        if (cancelsOnDisconnect || accountCancelsOnDisconnect) {
            orders.keySet().removeAll(ownedByConnection);
        }
        cancelsOnDisconnect = false;
        tokenEndSeconds = 0;
        channels.clear();
    }

    @Override
    protected void receive(String message) {
        JsonNode request = JSON.readTree(message);
        String method = request.path("method").asString();
        calls.merge(method, 1, Integer::sum);
        try {
            admit(method);
            emit(JSON.writeValueAsString(
                    Map.of("id", request.path("id"), "result", answer(method, request.path("params")))));
        } catch (Failure e) {
            emit(JSON.writeValueAsString(
                    Map.of("id", request.path("id"), "error", Map.of("code", e.code, "message", e.getMessage()))));
            if (e.code == 10_028) {
                rateBreaches++;
                disconnect();
            }
        }
    }

    private void admit(String method) {
        if (TRADING.contains(method)) {
            trading.take();
        } else if (method.startsWith("private/cancel_")) {
            massCancels.take();
        } else {
            ("private/subscribe".equals(method) ? subscribes : queries).take();
        }
        if (method.startsWith("private/") && seconds() >= tokenEndSeconds) {
            throw new Failure(13_009, "unauthorized");
        }
        if (rejectedMethods.contains(method)) {
            throw new Failure(10_009, "not_enough_funds");
        }
    }

    private Object answer(String method, JsonNode params) {
        return switch (method) {
            case "public/auth" -> {
                tokenEndSeconds = seconds() + TOKEN_SECONDS;
                yield Map.of("expires_in", TOKEN_SECONDS);
            }
            case "public/test", "public/set_heartbeat" -> "ok";
            case "private/enable_cancel_on_disconnect" -> {
                if (!mayWriteAccount) {
                    throw new Failure(13_021, "forbidden");
                }
                cancelsOnDisconnect = true;
                yield "ok";
            }
            case "private/get_cancel_on_disconnect" -> Map.of("enabled", accountCancelsOnDisconnect);
            case "public/get_instruments" -> instruments;
            case "private/subscribe" -> subscribe(names(params));
            case "private/unsubscribe" ->
                names(params).stream().filter(channels::remove).toList();
            case "private/get_open_orders" -> orders.values();
            case "private/get_positions" -> List.of();
            case "private/get_account_summary" ->
                summary.deepCopy()
                        .putPOJO(
                                "limits",
                                Map.of(
                                        "matching_engine",
                                        Map.of(
                                                "trading",
                                                Map.of("total", Map.of("rate", trading.rate, "burst", trading.burst)),
                                                "cancel_all",
                                                Map.of("rate", 5, "burst", 20))));
            case "private/get_user_trades_by_currency" -> page(params);
            case "private/buy", "private/sell" -> enter(method, params);
            case "private/edit" -> Map.of("order", known(params).setAll((ObjectNode) params));
            case "private/cancel" -> cancel(known(params));
            case "private/cancel_all" -> cancel(_ -> true);
            case "private/cancel_by_label" ->
                cancel(order -> order.path("label").equals(params.path("label")));
            default -> throw new Failure(-32_601, "Method not found");
        };
    }

    private static List<String> names(JsonNode params) {
        return params.path("channels").valueStream().map(JsonNode::asString).toList();
    }

    private List<String> subscribe(List<String> asked) {
        if (channels.size() + asked.size() > maxChannels) {
            throw new Failure(20_102, "too_many_subscriptions");
        }
        List<String> added = asked.stream().filter(isSubscribable).toList();
        channels.addAll(added);
        Set<String> fresh = Set.copyOf(added);
        instruments.stream()
                .filter(row ->
                        fresh.contains("ticker." + row.path("instrument_name").asString() + ".100ms"))
                .forEach(row -> tick(row, "open"));
        return added;
    }

    private Object page(JsonNode params) {
        List<ObjectNode> since = trades.stream()
                .filter(trade -> trade.path("timestamp").asLong()
                        >= params.path("start_timestamp").asLong())
                .toList();
        int count = Math.min(since.size(), params.path("count").asInt());
        return Map.of("trades", since.subList(0, count), "has_more", count < since.size());
    }

    private Object enter(String method, JsonNode params) {
        ObjectNode order = rest("", "").setAll((ObjectNode) params);
        order.put("direction", method.substring("private/".length()));
        ownedByConnection.add(order.path("order_id").asString());
        return Map.of(
                "order",
                "immediate_or_cancel".equals(params.path("time_in_force").asString()) ? cancel(order) : order);
    }

    private ObjectNode known(JsonNode params) {
        ObjectNode order = orders.get(params.path("order_id").asString());
        if (order == null) {
            throw new Failure(11_044, "not_open_order");
        }
        return order;
    }

    private ObjectNode cancel(ObjectNode order) {
        orders.remove(order.path("order_id").asString());
        publish("user.changes.any.any.raw", Map.of("orders", List.of(order.put("order_state", "cancelled"))));
        return order;
    }

    private int cancel(Predicate<ObjectNode> test) {
        List<ObjectNode> matching = orders.values().stream().filter(test).toList();
        matching.forEach(this::cancel);
        return matching.size();
    }
}
