package org.calx.protocols.client;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.calx.broker.client.BookView;
import org.calx.broker.client.Execution;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.OrderView;
import org.calx.broker.internal.orders.LimitPrice;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The broker's records as JSON. gRPC, MQTT and Kafka all use these names. Prices and amounts are decimal texts. */
public final class Views {
    private static final int MICRO_DIGITS = 6;

    private Views() {}

    public static String decimal(long micros) {
        return BigDecimal.valueOf(micros, MICRO_DIGITS).stripTrailingZeros().toPlainString();
    }

    public static Instant instant(long timestampNs) {
        return Instant.EPOCH.plusNanos(timestampNs);
    }

    public static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static ObjectNode object() {
        return JsonMapper.shared().createObjectNode();
    }

    /** A market order has no {@code limit_price}. */
    public static ObjectNode order(OrderView order) {
        ObjectNode json = object().put("order_id", order.orderId())
                .put("client", order.client())
                .put("client_order_id", order.clientOrderId())
                .put("instrument", order.instrument())
                .put("side", word(order.side()))
                .put("lots", order.lots())
                .put("strategy", order.strategy())
                .put("status", word(order.status()))
                .put("filled_lots", order.filledLots())
                .put("working_lots", order.workingLots())
                .put("unknown_lots", order.unknownLots())
                .put("average_price", decimal(order.averagePriceMicros()))
                .put("commission", decimal(order.commissionMicros()))
                .put("reason", order.reason());
        return order.limitPriceMicros() == 0
                ? json
                : json.put("limit_price", decimal(LimitPrice.micros(order.limitPriceMicros())));
    }

    /** Only a fill and its correction have a venue, lots and a price. */
    public static ObjectNode execution(Execution execution) {
        ObjectNode json = object().put("sequence", execution.sequence())
                .put("timestamp_ns", execution.timestampNs())
                .put("type", word(execution.type()));
        if (execution.lots() > 0) {
            json.put("venue", execution.venue())
                    .put("lots", execution.lots())
                    .put("price", decimal(execution.priceMicros()));
        }
        if (execution.fillSequence() > 0) {
            json.put("fill_sequence", execution.fillSequence());
        }
        return json.set("order", order(execution.order()));
    }

    public static ObjectNode instrument(Instrument instrument) {
        return object().put("name", instrument.name())
                .put("currency", instrument.currency())
                .put("units_per_lot", instrument.unitsPerLot())
                .put("tick", decimal(instrument.tickMicros()));
    }

    /** Public data only: the net prices would show the broker's fees. */
    public static ObjectNode book(BookView book) {
        ObjectNode json = object().put("instrument", book.instrument())
                .put("sequence", book.sequence())
                .put("timestamp_ns", book.timestampNs());
        add(book.bids(), json.putArray("bids"));
        add(book.asks(), json.putArray("asks"));
        return json;
    }

    private static void add(List<BookView.Level> levels, ArrayNode to) {
        levels.forEach(level -> to.addObject()
                .put("venue", level.venue())
                .put("price", decimal(level.priceMicros()))
                .put("lots", level.lots()));
    }
}
