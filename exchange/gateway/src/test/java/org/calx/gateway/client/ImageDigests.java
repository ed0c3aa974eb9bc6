package org.calx.gateway.client;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.OrderType;
import org.calx.model.Side;

/** What the engine's books must give. */
public final class ImageDigests {
    private ImageDigests() {}

    /** Each book's digest by the rule in {@code docs/reference/api.md}, from the rows of a state image. */
    public static TreeMap<Integer, Long> of(List<ExchangeEvent> rows) {
        List<ExchangeEvent.ImageOrder> orders = new ArrayList<>();
        TreeMap<Long, Long> portions = new TreeMap<>();
        for (ExchangeEvent row : rows) {
            if (row instanceof ExchangeEvent.ImageOrder order) {
                orders.add(order);
            } else if (row instanceof ExchangeEvent.OrderShown shown) {
                portions.put(shown.orderId(), shown.shownLots());
            } else if (row instanceof ExchangeEvent.AuctionChosen chosen && chosen.type() == OrderType.MARKET) {
                // It has no limit, so it stands at no price.
                orders.removeIf(order -> order.orderId() == chosen.orderId());
            }
        }
        orders.sort(Comparator.comparing(ExchangeEvent.ImageOrder::side)
                .thenComparing(order -> -order.side().sign() * order.priceTicks()));
        TreeMap<Integer, CRC32> digests = new TreeMap<>();
        for (ExchangeEvent.ImageOrder order : orders) {
            String line = "%s %d %d %d\n"
                    .formatted(
                            order.side() == Side.BUY ? "buy" : "sell",
                            order.orderId(),
                            order.priceTicks(),
                            portions.getOrDefault(order.orderId(), order.remainingLots()));
            digests.computeIfAbsent(order.instrumentId(), unused -> new CRC32())
                    .update(line.getBytes(StandardCharsets.US_ASCII));
        }
        TreeMap<Integer, Long> values = new TreeMap<>();
        digests.forEach((instrumentId, digest) -> values.put(instrumentId, digest.getValue()));
        return values;
    }
}
