package org.calx.gateway.rpc;

import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.calx.gateway.channel.InstrumentFilter;
import org.calx.gateway.json.Json;
import org.calx.view.InstrumentView;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The expiry dates of live futures and options. */
final class ExpirationMethods {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("dMMMyy", Locale.US);

    private final RpcContext context;

    ExpirationMethods(RpcContext context) {
        this.context = context;
    }

    void register(MethodRegistry methods) {
        methods.bind("public/get_expirations", this::expirations);
    }

    private CompletionStage<ObjectNode> expirations(Call call) {
        String currency = call.params().optionalText("currency").orElse("any");
        String kind = call.params().optionalText("kind").orElse("any");
        List<String> kinds =
                switch (kind) {
                    case "any" -> List.of("future", "option");
                    case "future", "option" -> List.of(kind);
                    default -> throw RpcException.invalid("kind", "must be future, option or any, not " + kind);
                };
        return context.read(() -> {
            if ("any".equals(currency)) {
                return byKind(kinds, instrument -> true);
            }
            List<String> codes = "grouped".equals(currency)
                    ? context.listings().products().stream()
                            .map(product -> product.spec.commodity())
                            .distinct()
                            .toList()
                    : List.of(currency);
            ObjectNode json = Json.object();
            codes.forEach(
                    code -> json.set(code.toLowerCase(Locale.ROOT), byKind(kinds, InstrumentFilter.byCurrency(code))));
            return json;
        });
    }

    private ObjectNode byKind(List<String> kinds, Predicate<InstrumentView> wanted) {
        ObjectNode json = Json.object();
        for (String kind : kinds) {
            ArrayNode dates = json.putArray(kind);
            context.listings().live().stream()
                    .filter(instrument -> instrument.kind().equals(kind) && wanted.test(instrument))
                    .sorted(Comparator.comparingInt(instrument -> instrument.spec.lastTradingDay()))
                    .map(ExpirationMethods::label)
                    .distinct()
                    .forEach(dates::add);
        }
        return json;
    }

    private static String label(InstrumentView instrument) {
        return instrument.spec.perpetual() != null
                ? "PERPETUAL"
                : DATE.format(LocalDate.ofEpochDay(instrument.spec.lastTradingDay()))
                        .toUpperCase(Locale.ROOT);
    }
}
