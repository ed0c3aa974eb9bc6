package org.calx.gateway.rpc;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.gateway.internal.json.FlatParams;
import org.calx.gateway.json.Json;
import org.calx.model.Decimals;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.view.InstrumentView;
import org.calx.view.Listings;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parameters of a request, by name. Numbers may be JSON numbers or texts, as the query string of a GET gives them; they
 * are read from their text. Each reader refuses what it does not understand with the parameter's name and what is allowed.
 */
public final class Params {
    private static final int MAX_TEXT = 256;
    private static final int MICROS_SCALE = 6;
    private static final int MIN_HEARTBEAT_SECONDS = 10;
    private static final int MAX_HEARTBEAT_SECONDS = 3_600;

    /** Null if the parameters came as a tree. */
    private final FlatParams scalars;

    private final ObjectNode tree;

    public Params(ObjectNode values) {
        scalars = null;
        tree = values;
    }

    Params(FlatParams scalars) {
        this.scalars = scalars;
        tree = null;
    }

    /**
     * The parameters of a JSON-RPC request.
     *
     * @throws RpcException if the request's version or id is invalid, or its parameters are not an object
     */
    public static Params of(ObjectNode request) {
        Request.checkEnvelope(request);
        return Request.params(request);
    }

    /** The {@code interval} of heartbeats. */
    public int heartbeatSeconds() {
        long seconds = whole("interval");
        if (seconds < MIN_HEARTBEAT_SECONDS || seconds > MAX_HEARTBEAT_SECONDS) {
            throw RpcException.invalid(
                    "interval", "must be from %d to %d".formatted(MIN_HEARTBEAT_SECONDS, MAX_HEARTBEAT_SECONDS));
        }
        return (int) seconds;
    }

    private ObjectNode values() {
        return scalars == null ? tree : scalars.toTree();
    }

    /** Their length as JSON. */
    int chars() {
        return values().toString().length();
    }

    /** Whether the parameter is there and not null. */
    public boolean has(String name) {
        if (scalars != null) {
            return scalars.get(name) != null;
        }
        JsonNode value = values().get(name);
        return value != null && !value.isNull();
    }

    /** Names of the parameters that are there and not null. */
    List<String> names() {

        return values().propertyNames().stream().filter(this::has).toList();
    }

    /** The first parameter that is not among these, or null. */
    String firstUnknown(Set<String> known) {
        if (scalars == null) {
            return names().stream()
                    .filter(name -> !known.contains(name))
                    .findFirst()
                    .orElse(null);
        }
        for (int i = 0; i < scalars.size(); i++) {
            if (!known.contains(scalars.name(i))) {
                return scalars.name(i);
            }
        }
        return null;
    }

    /** All parameters but the access token, which must not leave the gateway. */
    ObjectNode withoutCredentials() {
        return values().deepCopy().without("access_token");
    }

    /** These parameters and one more. */
    Params with(String name, Object value) {
        return new Params(values().deepCopy().put(name, value.toString()));
    }

    /** A text that must be there. */
    public String text(String name) {
        String text = textOr(name, null);
        if (text == null) {
            throw RpcException.invalid(name, "missing");
        }
        return text;
    }

    /** A text, number or boolean as text, if it is there. */
    public Optional<String> optionalText(String name) {
        return Optional.ofNullable(textOr(name, null));
    }

    /** The same without an object for the result. */
    String textOr(String name, String otherwise) {
        if (scalars != null) {
            String scalar = scalars.get(name);
            return scalar == null ? otherwise : scalar;
        }
        if (!has(name)) {
            return otherwise;
        }
        JsonNode value = values().get(name);
        if (!value.isValueNode()) {
            throw RpcException.invalid(name, "must be a text or a number");
        }
        String text = value.asString();
        if (text.length() > MAX_TEXT) {
            throw RpcException.invalid(name, "longer than " + MAX_TEXT + " characters");
        }
        return text;
    }

    /** Bytes that must be there, in hexadecimal digits. @param most how many there may be */
    public byte[] bytes(String name, int most) {
        if (!has(name) || !values().get(name).isString()) {
            throw RpcException.invalid(name, "must be a text of hexadecimal digits");
        }
        String text = values().get(name).stringValue();
        if (text.length() > 2 * most) {
            throw RpcException.invalid(name, "longer than " + most + " bytes");
        }
        try {
            return HexFormat.of().parseHex(text);
        } catch (IllegalArgumentException e) {
            throw RpcException.invalid(name, "must be a text of hexadecimal digits, two for each byte");
        }
    }

    /** A truth value. */
    public boolean flag(String name, boolean otherwise) {
        return switch (textOr(name, null)) {
            case null -> otherwise;
            case "true" -> true;
            case "false" -> false;
            default -> throw RpcException.invalid(name, "must be true or false");
        };
    }

    /** A whole number. */
    public Optional<Long> optionalWhole(String name) {
        return has(name) ? Optional.of(whole(name)) : Optional.empty();
    }

    /** A whole number that must be there. */
    public long whole(String name) {
        return whole(name, text(name));
    }

    private static long whole(String name, String text) {
        try {
            return Decimals.parse(text, 0);
        } catch (ArithmeticException | NumberFormatException e) {
            throw RpcException.invalid(name, "must be a whole number");
        }
    }

    Side direction() {
        return switch (text("direction")) {
            case "buy" -> Side.BUY;
            case "sell" -> Side.SELL;
            default -> throw RpcException.invalid("direction", "must be buy or sell");
        };
    }

    /** An amount of money in micros, which may be below zero. */
    long micros(String name) {
        try {
            return Decimals.parse(text(name), MICROS_SCALE);
        } catch (NumberFormatException e) {
            throw RpcException.ofParam(ErrorCode.INVALID_AMOUNT, name, "not a decimal");
        } catch (ArithmeticException e) {
            throw RpcException.ofParam(ErrorCode.INVALID_AMOUNT, name, "has more than 6 decimals, or is too large");
        }
    }

    /** A whole number from 1 to {@code most}. */
    public int count(String name, int otherwise, int most) {
        long count = optionalWhole(name).orElse((long) otherwise);
        if (count < 1 || count > most) {
            throw RpcException.invalid(name, "must be from 1 to " + most);
        }
        return (int) count;
    }

    /** Texts of a list; a GET gives the list as JSON text. */
    public List<String> texts(String name) {
        if (!has(name)) {
            throw RpcException.invalid(name, "missing");
        }
        JsonNode list = values().get(name);
        if (list.isString()) {
            list = parseList(name, list.stringValue());
        }
        if (!list.isArray()) {
            throw RpcException.invalid(name, "must be a list of texts");
        }
        List<String> texts = new ArrayList<>(list.size());
        for (JsonNode text : list) {
            if (!text.isString() || text.stringValue().length() > MAX_TEXT) {
                throw RpcException.invalid(name, "must be a list of texts");
            }
            texts.add(text.stringValue());
        }
        return texts;
    }

    /** Objects of a list, at most {@code most}; an absent list is empty. */
    public List<Params> objects(String name, int most) {
        List<Params> objects = new ArrayList<>();
        JsonNode list = has(name) ? structure(name) : Json.array();
        if (!list.isArray() || list.size() > most) {
            throw RpcException.invalid(name, "must be a list of at most " + most + " objects");
        }
        for (JsonNode object : list) {
            if (!(object instanceof ObjectNode fields)) {
                throw RpcException.invalid(name, "must be a list of objects");
            }
            objects.add(new Params(fields));
        }
        return objects;
    }

    /** An object, if it is there. */
    Optional<Params> object(String name) {
        if (!has(name)) {
            return Optional.empty();
        }
        if (!(structure(name) instanceof ObjectNode fields)) {
            throw RpcException.invalid(name, "must be an object");
        }
        return Optional.of(new Params(fields));
    }

    /** Whole numbers by name, at most {@code most}; an absent object is empty. */
    public Map<String, Long> wholes(String name, int most) {
        JsonNode object = has(name) ? structure(name) : Json.object();
        if (!(object instanceof ObjectNode fields) || fields.size() > most) {
            throw RpcException.invalid(name, "must be an object of at most " + most + " whole numbers");
        }
        Params inner = new Params(fields);
        Map<String, Long> wholes = new LinkedHashMap<>();
        fields.propertyNames().forEach(key -> wholes.put(key, inner.whole(key)));
        return wholes;
    }

    /** A value that must be there, as JSON. */
    String json(String name) {
        if (!has(name)) {
            throw RpcException.invalid(name, "missing");
        }
        return structure(name).toString();
    }

    private JsonNode structure(String name) {
        JsonNode value = values().get(name);
        return value.isString() ? parseList(name, value.stringValue()) : value;
    }

    private static JsonNode parseList(String name, String text) {
        try {
            return Json.parse(text);
        } catch (JacksonException e) {
            throw RpcException.invalid(name, "must be JSON");
        }
    }

    /** The instrument that {@code instrument_name} names. */
    public InstrumentView instrument(Listings listings) {
        String name = text("instrument_name");
        InstrumentView instrument = listings.bySymbol(name).orElse(null);
        if (instrument == null) {
            throw RpcException.known(
                    ErrorCode.NOT_FOUND,
                    "instrument_name",
                    RejectReason.UNKNOWN_INSTRUMENT,
                    "there is no instrument " + name);
        }
        return instrument;
    }

    /** The error about an order that the account does not have. */
    static RpcException unknownOrder(Object orderId) {
        return RpcException.known(
                ErrorCode.ORDER_NOT_FOUND,
                "order_id",
                RejectReason.UNKNOWN_ORDER,
                "the account has no order " + orderId);
    }

    /** An order's id. */
    public long orderId() {
        return orderId("order_id");
    }

    /** The order that a parameter names. */
    public long orderId(String param) {
        String text = text(param);
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw unknownOrder(text);
        }
    }
}
