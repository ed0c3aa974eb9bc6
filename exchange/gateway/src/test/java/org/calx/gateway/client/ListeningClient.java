package org.calx.gateway.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.calx.api.book.OrderQueues;
import org.calx.api.book.VisibleOrder;
import org.calx.gateway.channel.Frame;
import org.calx.gateway.channel.Subscriber;
import org.calx.gateway.json.Json;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/** Keeps the book of every instrument from the messages of {@code calx.orders}, as a client outside does. */
final class ListeningClient implements Subscriber {
    private static final BigDecimal TICK = new BigDecimal("0.01");

    private final Map<String, OrderQueues> books = new HashMap<>();
    private final Map<String, Long> changeIds = new HashMap<>();
    private final Set<String> actions;

    /** @param actions gets what it is told of orders */
    ListeningClient(Set<String> actions) {
        this.actions = actions;
    }

    @Override
    public void send(Frame message) {
        String text = new String(message.bytes(), StandardCharsets.UTF_8);
        apply(Json.parse(text.substring(text.indexOf("{\"jsonrpc")))
                .get("params")
                .get("data"));
    }

    private void apply(JsonNode message) {
        String name = message.get("instrument_name").asString();
        OrderQueues book = books.computeIfAbsent(name, unused -> new OrderQueues());
        if (message.get("type").asString().equals("snapshot")) {
            book.clear();
            message.get("bids").forEach(order -> book.put(order(order, Side.BUY)));
            message.get("asks").forEach(order -> book.put(order(order, Side.SELL)));
        } else {
            assertThat(message.get("prev_change_id").asLong()).as("chain").isEqualTo(changeIds.get(name));
            message.get("changes").forEach(change -> apply(book, change));
        }
        changeIds.put(name, message.get("change_id").asLong());
        if (message.has("digest")) {
            assertThat(book.digest()).isEqualTo(message.get("digest").asLong());
        }
    }

    private void apply(OrderQueues book, JsonNode change) {
        String action = change.get("action").asString();
        actions.add(action);
        if ("add".equals(action) || "replace".equals(action)) {
            book.put(order(change, change.get("direction").asString().equals("buy") ? Side.BUY : Side.SELL));
        } else {
            book.show(change.get("order_id").asLong(), change.get("amount").asLong());
        }
    }

    private static VisibleOrder order(JsonNode json, Side side) {
        long ticks = json.get("price").decimalValue().divide(TICK).longValueExact();
        return new VisibleOrder(
                json.get("order_id").asLong(), side, ticks, json.get("amount").asLong());
    }

    /** The digest of the book that it has kept. */
    long digest(String instrumentName) {
        return books.get(instrumentName).digest();
    }

    @Override
    public void setHeartbeat(int seconds) {}

    @Override
    public void watch() {}

    @Override
    public void close(String reason) {
        throw new AssertionError(reason);
    }

    @Override
    public boolean isOpen() {
        return true;
    }
}
