package org.calx.gateway.rpc;

import java.util.concurrent.CompletionStage;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.VenueShape;
import org.calx.view.FixingHistory;
import org.calx.view.ProductView;
import tools.jackson.databind.node.ArrayNode;

/** Questions that Deribit does not know: the venue's clock and calendar, and the history of the indices. */
final class VenueMethods {
    static final int DEFAULT_FIXINGS = 100;

    private final RpcContext context;

    VenueMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind(
                        "public/calx.get_venue",
                        call -> context.read(() -> VenueShape.venue(
                                context.mirror(), context.mirror().estimatedLogNs(), context.notes())))
                .bind("public/calx.get_index_history", this::history);
    }

    private CompletionStage<ArrayNode> history(Call call) {
        ProductView product = ReferenceMethods.index(call.params(), context);
        int count = call.params().count("count", DEFAULT_FIXINGS, FixingHistory.MAX_DAYS);
        return context.read(() -> {
            ArrayNode list = Json.array();
            product.fixings.latest(count).forEach(fixing -> list.add(VenueShape.fixing(fixing)));
            return list;
        });
    }
}
