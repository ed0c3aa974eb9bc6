package org.calx.gateway.units;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.calx.gateway.contract.Contract;
import org.calx.gateway.contract.Declarations;
import org.calx.gateway.json.Json;
import org.calx.gateway.rpc.ErrorCode;
import org.calx.gateway.rpc.RpcException;
import org.calx.model.Decimals;
import org.calx.service.method.ChannelDeclaration;
import org.calx.view.Listings;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts every field that is declared in lots and belongs to one instrument. That is the {@code instrument_name} of its own object, or
 * of the nearest one around it. Handlers and topics know only lots. Thread-safe.
 */
public final class UnitAmounts {
    /** Deribit counts {@code contracts} in lots too, and a leg's amount is a ratio. */
    private static final Set<String> FIELDS_IN_LOTS = Set.of("contracts", "legs");
    /** Its digest is defined on lots. */
    private static final String ORDER_BY_ORDER = "OrderByOrderBook";

    private static final Map<String, JsonNode> PARAMS = new ConcurrentHashMap<>();
    private static final Map<String, JsonNode> RESULTS = new ConcurrentHashMap<>();

    private final Listings listings;
    private final Map<String, Long> removed;
    private final boolean toUnits;

    private UnitAmounts(Listings listings, Map<String, Long> removed, boolean toUnits) {
        this.removed = removed;
        this.listings = listings;
        this.toUnits = toUnits;
    }

    /**
     * A copy of a method's parameters with amounts in lots. Malformed values are left for the handler to reject.
     *
     * @param instrument the call's, if its parameters do not name it; else null
     * @throws RpcException if an amount is not a whole number of lots
     */
    public static ObjectNode params(String method, ObjectNode params, String instrument, Listings listings) {
        JsonNode schema =
                PARAMS.computeIfAbsent(method, name -> Declarations.of(name).paramsSchema());
        return (ObjectNode) new UnitAmounts(listings, Map.of(), false).convert("", params, schema, instrument);
    }

    /**
     * A copy of a method's result with amounts in units.
     *
     * @param instrument the call's, or null
     * @param removed the contract sizes of the result's instruments that are no longer listed
     */
    public static JsonNode result(
            String method, JsonNode result, String instrument, Listings listings, Map<String, Long> removed) {
        JsonNode schema =
                RESULTS.computeIfAbsent(method, name -> Declarations.of(name).resultSchema());
        return new UnitAmounts(listings, removed, true).convert("", result, schema, instrument);
    }

    /** What puts a channel's messages into units; empty for a channel that is not the gateway's own. */
    public static Optional<UnaryOperator<JsonNode>> messages(String channel, Listings listings) {
        String instrument = channel.startsWith("chart.trades.")
                ? channel.substring("chart.trades.".length(), channel.lastIndexOf('.'))
                : null;
        UnitAmounts amounts = new UnitAmounts(listings, Map.of(), true);
        // Of two declarations that match, such as those of a book, either has the amounts in the same places.
        return Contract.ownChannels().stream()
                .filter(declared -> declared.matches(channel))
                .findFirst()
                .map(declared -> data -> amounts.message(data, declared, instrument));
    }

    private JsonNode message(JsonNode data, ChannelDeclaration channel, String instrument) {
        try {
            return convert("", data, channel.message(), instrument);
        } catch (RpcException e) {
            // The instrument has been removed, long after its last order and position. This must not stop the exchange
            // loop.
            return data;
        }
    }

    private JsonNode convert(String name, JsonNode value, JsonNode schema, String instrument) {
        if (value.isNull()
                || FIELDS_IN_LOTS.contains(name)
                || ORDER_BY_ORDER.equals(schema.path("title").asString(""))) {
            return value;
        }
        if ("lots".equals(schema.path("x-unit").asString(""))) {
            return amounts(name, unquote(value, schema), instrument);
        }
        if (schema.has("anyOf")) {
            return convert(name, value, schema.at("/anyOf/0"), instrument);
        }
        JsonNode structure = unquote(value, schema);
        if (structure.isArray()) {
            boolean isLevels = "array".equals(schema.at("/items/type").asString("")) && name.matches("bids|asks");
            JsonNode items = schema.has("items") ? schema.get("items") : schema;
            ArrayNode list = Json.array();
            structure.forEach(
                    item -> list.add(isLevels ? level(item, instrument) : convert(name, item, items, instrument)));
            return list;
        }
        if (!structure.isObject()) {
            return value;
        }
        boolean namesOne = schema.path("properties").has("instrument_name")
                && structure.path("instrument_name").isString();
        String own = namesOne ? structure.get("instrument_name").asString() : instrument;
        ObjectNode copy = Json.object();
        structure.forEachEntry((field, each) ->
                copy.set(field, convert(field, each, schema.path("properties").path(field), own)));
        return copy;
    }

    /** A query string carries a list or an object as text. */
    private static JsonNode unquote(JsonNode value, JsonNode schema) {
        try {
            boolean isQuoted =
                    value.isString() && schema.path("type").asString("").matches("array|object");
            return isQuoted ? Json.parse(value.asString()) : value;
        } catch (JacksonException e) {
            return value;
        }
    }

    /** A book's level ends with its amount. */
    private JsonNode level(JsonNode level, String instrument) {
        int last = level.size() - 1;
        return ((ArrayNode) level).deepCopy().set(last, amounts("amount", level.get(last), instrument));
    }

    /** One amount, a list of them, or a map of them by instrument. */
    private JsonNode amounts(String name, JsonNode value, String instrument) {
        if (value.isArray()) {
            return Json.array()
                    .addAll(value.valueStream()
                            .map(each -> amounts(name, each, instrument))
                            .toList());
        }
        if (value.isObject()) {
            ObjectNode copy = Json.object();
            value.forEachEntry((symbol, each) -> copy.set(symbol, amounts(name, each, symbol)));
            return copy;
        }
        if (instrument == null || value.isNull()) {
            return value;
        }
        long unitsPerLot = listings.bySymbol(instrument)
                .map(listed -> (long) listed.spec.unitsPerLot())
                .or(() -> Optional.ofNullable(removed.get(instrument)))
                .orElseThrow(() -> RpcException.ofParam(
                        ErrorCode.NOT_FOUND,
                        "instrument_name",
                        "there is no instrument " + instrument + ", so its units are unknown"));
        return toUnits
                ? Json.number(value.decimalValue().multiply(BigDecimal.valueOf(unitsPerLot)))
                : lots(name, value, unitsPerLot);
    }

    private static JsonNode lots(String name, JsonNode value, long unitsPerLot) {
        try {
            long units = Decimals.parse(value.isString() ? value.stringValue() : value.toString(), 0);
            if (units % unitsPerLot == 0) {
                return Json.number(units / unitsPerLot);
            }
        } catch (NumberFormatException | ArithmeticException e) {
            // Rejected below.
        }
        throw RpcException.ofParam(
                ErrorCode.AMOUNT_NOT_WHOLE, name, "must be a multiple of the contract size " + unitsPerLot);
    }
}
