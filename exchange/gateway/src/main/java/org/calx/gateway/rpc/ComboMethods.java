package org.calx.gateway.rpc;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.calx.gateway.channel.InstrumentFilter;
import org.calx.gateway.json.Json;
import org.calx.gateway.shape.ComboShape;
import org.calx.model.RejectReason;
import org.calx.view.InstrumentView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;

/** Spreads under the name that they have at Deribit. The venue lists them; they trade by the methods of any instrument. */
final class ComboMethods {
    private final RpcContext context;

    ComboMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("public/get_combos", call -> list(call, ComboShape::combo))
                .bind("public/get_combo_ids", call -> list(call, combo -> Json.text(combo.spec.symbol())))
                .bind("public/get_combo_details", this::details);
    }

    private CompletionStage<ArrayNode> list(Call call, Function<InstrumentView, JsonNode> shape) {
        Predicate<InstrumentView> wanted = InstrumentFilter.byCurrency(
                call.params().optionalText("currency").orElse("any"));
        return context.read(() -> {
            ArrayNode list = Json.array();
            for (InstrumentView instrument : context.listings().live()) {
                if (!instrument.legs().isEmpty() && wanted.test(instrument)) {
                    list.add(shape.apply(instrument));
                }
            }
            return list;
        });
    }

    private CompletionStage<JsonNode> details(Call call) {
        String name = call.params().text("combo_id");
        return context.read(() -> {
            Optional<InstrumentView> combo = context.listings().bySymbol(name);
            return combo.filter(found -> !found.legs().isEmpty())
                    .map(ComboShape::combo)
                    .orElseThrow(() -> RpcException.known(
                            ErrorCode.NOT_FOUND,
                            "combo_id",
                            RejectReason.UNKNOWN_INSTRUMENT,
                            "there is no spread " + name));
        });
    }
}
