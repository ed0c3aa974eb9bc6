package org.calx.gateway.shape;

import org.calx.gateway.json.Json;
import org.calx.model.SpreadTerms;
import org.calx.view.InstrumentView;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Spreads as Deribit tells combos. */
public final class ComboShape {
    private ComboShape() {}

    /** A spread with its legs. */
    public static ObjectNode combo(InstrumentView spread) {
        ObjectNode json = Json.object()
                .put("id", spread.spec.symbol())
                .put("instrument_id", spread.spec.instrumentId())
                .put("state", spread.isExpired() ? "inactive" : "active")
                .put("creation_timestamp", Prices.ms(spread.listedNs))
                .put("state_timestamp", Prices.ms(spread.listedNs));
        json.set("legs", legs(spread));
        return json;
    }

    private static ObjectNode leg(InstrumentView leg, int lots) {
        return Json.object().put("instrument_name", leg.spec.symbol()).put("amount", lots);
    }

    /** What a buyer of a lot buys, and sells. */
    static ArrayNode legs(InstrumentView spread) {
        SpreadTerms terms = spread.spec.spread();
        return Json.array()
                .add(leg(spread.legs().getFirst(), terms.firstLots()))
                .add(leg(spread.legs().getLast(), -terms.secondLots()));
    }
}
