package org.calx.acceptance.maker;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.maker.port.WireLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a venue has said in a recorded session, read without a port and by other fields than a port goes by: positions are the sum of the trades, each
 * once, and orders are known by the venue's ids.
 */
final class VenueWords {
    private final Map<String, Map.Entry<String, Long>> trades = new HashMap<>();
    private final Map<String, String> orders = new HashMap<>();

    VenueWords(List<String> session) {
        for (String written : session) {
            WireLine line = written.startsWith("#") ? null : WireLine.of(written);
            if (line != null && line.kind() == WireLine.Kind.HEARD) {
                hear(line.text());
            } else if (line != null && line.text().contains("private/get_open_orders")) {
                orders.clear();
            }
        }
    }

    /** Lots by symbol, without those of which none are held. */
    Map<String, Long> held() {
        Map<String, Long> held = new HashMap<>();
        trades.values().forEach(trade -> held.merge(trade.getKey(), trade.getValue(), Long::sum));
        held.values().removeIf(lots -> lots == 0);
        return held;
    }

    /** As {@link #order} has them. */
    Collection<String> resting() {
        return orders.values();
    }

    static String order(String symbol, boolean buys, long lots, BigDecimal price) {
        return symbol + (buys ? " bid " : " offer ") + lots + " at "
                + price.stripTrailingZeros().toPlainString();
    }

    private void hear(String message) {
        if (message.startsWith("{")) {
            hear(JsonMapper.shared().readTree(message));
            return;
        }
        Map<String, String> fields = new HashMap<>();
        for (String field : message.split("\u0001")) {
            fields.put(field.split("=")[0], field.split("=", 2)[1]);
        }
        if ("8".equals(fields.get("35")) && fields.containsKey("151")) {
            String symbol = fields.get("55");
            boolean buys = "1".equals(fields.get("54"));
            if ("F".equals(fields.get("150"))) {
                trade(fields.get("17"), symbol, buys, Long.parseLong(fields.get("32")));
            }
            rest(fields.get("37"), symbol, buys, Long.parseLong(fields.get("151")), fields.get("44"));
        }
    }

    private void hear(JsonNode node) {
        boolean buys = "buy".equals(node.path("direction").asString(""));
        String symbol = node.path("instrument_name").asString("");
        if (node.has("trade_id")) {
            trade(
                    node.get("trade_id").asString(),
                    symbol,
                    buys,
                    node.get("amount").asLong());
        } else if (node.has("order_state")) {
            long left = node.get("amount").asLong() - node.get("filled_amount").asLong();
            boolean isOpen = "open".equals(node.get("order_state").asString());
            rest(
                    node.get("order_id").asString(),
                    symbol,
                    buys,
                    isOpen ? left : 0,
                    node.get("price").toString());
        } else {
            node.forEach(this::hear);
        }
    }

    private void trade(String id, String symbol, boolean buys, long lots) {
        trades.put(id, Map.entry(symbol, buys ? lots : -lots));
    }

    private void rest(String id, String symbol, boolean buys, long left, String price) {
        orders.compute(id, (_, _) -> left == 0 ? null : order(symbol, buys, left, new BigDecimal(price)));
    }
}
