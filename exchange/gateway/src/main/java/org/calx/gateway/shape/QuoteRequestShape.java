package org.calx.gateway.shape;

import org.calx.gateway.json.Json;
import org.calx.model.OrderSelection;
import org.calx.view.QuoteRequestView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.node.ObjectNode;

/** A request for quotes, as everybody sees it. */
public final class QuoteRequestShape {
    private QuoteRequestShape() {}

    /** The request; whose it is only if it is not anonymous. */
    public static ObjectNode request(QuoteRequestView request, VenueMirror mirror) {
        ObjectNode json = Json.object()
                .put("request_id", Long.toString(request.requestId()))
                .put("instrument_name", request.instrument().spec.symbol())
                .put("timestamp", Prices.ms(request.askedNs()))
                .put("expires_timestamp", Prices.ms(request.untilNs()));
        if (request.quantityLots() != 0) {
            json.put("amount", request.quantityLots());
        }
        if (request.sides() == OrderSelection.BUYS || request.sides() == OrderSelection.SELLS) {
            json.put("side", request.sides() == OrderSelection.BUYS ? "buy" : "sell");
        }
        if (!request.anonymous()) {
            json.put("requester", mirror.accounts().get(request.accountId()).name);
        }
        return json;
    }
}
