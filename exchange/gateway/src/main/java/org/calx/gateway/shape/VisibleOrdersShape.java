package org.calx.gateway.shape;

import java.util.List;
import org.calx.api.book.VisibleOrder;
import org.calx.gateway.json.Json;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.VisibleChange;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Books order by order, without the orders' owners. */
public final class VisibleOrdersShape {
    private VisibleOrdersShape() {}

    /** All orders that everybody may see, in the order in which they trade, with the book's digest. */
    public static ObjectNode snapshot(InstrumentView instrument) {
        ObjectNode json = head(instrument, "snapshot");
        for (Side side : Side.values()) {
            ArrayNode orders = json.putArray(side == Side.BUY ? "bids" : "asks");
            instrument.orders.orders(side).forEach(order -> put(orders.addObject(), instrument, order));
        }
        return json.put("digest", instrument.orders.digest());
    }

    /** What has happened to them since the message whose change id is {@code previousChangeId}. */
    public static ObjectNode change(InstrumentView instrument, List<VisibleChange> changes, long previousChangeId) {
        ObjectNode json = head(instrument, "change").put("prev_change_id", previousChangeId);
        ArrayNode rows = json.putArray("changes");
        for (VisibleChange change : changes) {
            ObjectNode row = rows.addObject().put("action", change.action().code());
            put(row, instrument, change.order())
                    .put("direction", Codes.of(change.order().side()));
            if (change.action() == VisibleChange.Action.EXECUTE) {
                row.put("traded_amount", change.tradedLots());
            }
        }
        return json;
    }

    private static ObjectNode head(InstrumentView instrument, String type) {
        return Json.object()
                .put("type", type)
                .put("timestamp", Prices.ms(instrument.orders.changedNs()))
                .put("instrument_name", instrument.spec.symbol())
                .put("change_id", instrument.orders.changeId());
    }

    private static ObjectNode put(ObjectNode json, InstrumentView instrument, VisibleOrder order) {
        return json.put("order_id", Long.toString(order.orderId()))
                .put("price", Prices.price(instrument, order.priceTicks()))
                .put("amount", order.lots());
    }
}
