package org.calx.sdk;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import org.calx.sdk.api.OrderByOrderBook;
import org.calx.sdk.api.VisibleOrder;
import org.calx.sdk.api.VisibleOrderChange;

/** A book built order by order. It is empty and not live while it resynchronises. It is not thread-safe. */
public final class LocalBook {
    private static final Comparator<VisibleOrder> BY_PRICE = Comparator.comparing(VisibleOrder::price);

    private final BigDecimal tickSize;
    // In order of arrival, so a stable sort by price gives priority.
    private final Map<String, VisibleOrder> bids = new LinkedHashMap<>();
    private final Map<String, VisibleOrder> asks = new LinkedHashMap<>();
    private long changeId;
    private boolean isLive;

    LocalBook(BigDecimal tickSize) {
        this.tickSize = tickSize;
    }

    public boolean isLive() {
        return isLive;
    }

    public long changeId() {
        return changeId;
    }

    /** A copy of the buy orders, in priority order. */
    public List<VisibleOrder> bids() {
        return bids.values().stream().sorted(BY_PRICE.reversed()).toList();
    }

    /** A copy of the sell orders, in priority order. */
    public List<VisibleOrder> asks() {
        return asks.values().stream().sorted(BY_PRICE).toList();
    }

    /** Equals the {@code digest} that the exchange publishes for the same change id. */
    public long digest() {
        CRC32 crc = new CRC32();
        bids().forEach(order -> crc.update(line("buy", order)));
        asks().forEach(order -> crc.update(line("sell", order)));
        return crc.getValue();
    }

    private byte[] line(String direction, VisibleOrder order) {
        long ticks = order.price().divideToIntegralValue(tickSize).longValue();
        return (direction + " " + order.orderId() + " " + ticks + " " + order.amount() + "\n").getBytes(US_ASCII);
    }

    /** A duplicate is ignored. A gap or a wrong digest clears the book. */
    void apply(OrderByOrderBook message) {
        if ("snapshot".equals(message.type())) {
            clear();
            message.bids().forEach(order -> bids.put(order.orderId(), order));
            message.asks().forEach(order -> asks.put(order.orderId(), order));
        } else if (!isLive || message.changeId() <= changeId) {
            return;
        } else if (message.prevChangeId() != changeId) {
            clear();
            return;
        } else {
            message.changes().forEach(this::apply);
        }
        isLive = true;
        changeId = message.changeId();
        if (message.digest() != null && message.digest() != digest()) {
            clear();
        }
    }

    private void apply(VisibleOrderChange change) {
        Map<String, VisibleOrder> side = "buy".equals(change.direction()) ? bids : asks;
        if (change.amount() == 0 || "add".equals(change.action()) || "replace".equals(change.action())) {
            side.remove(change.orderId());
        }
        if (change.amount() > 0) {
            side.put(change.orderId(), new VisibleOrder(change.orderId(), change.price(), change.amount()));
        }
    }

    void clear() {
        isLive = false;
        changeId = 0;
        bids.clear();
        asks.clear();
    }
}
