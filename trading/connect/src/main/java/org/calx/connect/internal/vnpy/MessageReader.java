package org.calx.connect.internal.vnpy;

import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.Predicate;
import org.calx.connect.internal.AverageTerms;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses the sidecar's lines. */
final class MessageReader {
    private final JsonNode fields;

    private MessageReader(JsonNode fields) {
        this.fields = fields;
    }

    /**
     * Returns the message of a line. What Python prints before the sidecar runs is a log message.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static Message read(String line) {
        if (!line.startsWith("{")) {
            return new Message.Log(line);
        }
        try {
            return new MessageReader(JsonMapper.shared().readTree(line)).message();
        } catch (JacksonException e) {
            throw new IllegalArgumentException("it is not JSON", e);
        }
    }

    private Message message() {
        return switch (text("type")) {
            case "ready" -> new Message.Ready();
            case "end" -> new Message.End(text("text"));
            case "log" -> new Message.Log(text("text"));
            case "contract" -> contract();
            case "stale" -> new Message.Stale();
            case "tick" -> tick();
            case "order" -> report();
            case "fill" -> fill();
            case "position" -> new Message.Position(text("symbol"), number("lots"));
            case "cancels" -> new Message.Cancels(text("symbol"), number("left"), number("gap"));
            case "funds" -> new Message.Funds(number("balance"), number("available"));
            case "answer" ->
                new Message.Answer(
                        number("id"),
                        list("orders", each -> new MessageReader(each).report()),
                        list("fills", each -> new MessageReader(each).fill()),
                        list("unknown", each -> whole(each, "unknown")));
            case "cancelled" -> new Message.Cancelled(text("symbol"), flag("buy"), number("lots"), number("price"));
            case "trade" ->
                new Message.Trade(text("symbol"), flag("buy"), number("lots"), number("price"), number("time"));
            default -> throw new IllegalArgumentException("its type is unknown");
        };
    }

    private Message contract() {
        return new Message.Contract(
                text("symbol"),
                text("product"),
                positive("tick"),
                fields.has("base_tick") ? number("base_tick") : 0,
                checked(fields.path("size"), "size", size -> size.isInt() && size.intValue() > 0)
                        .intValue(),
                number("expiry"),
                text("underlying"),
                number("strike"),
                flag("call"));
    }

    private Message tick() {
        Function<JsonNode, Message.Level> level =
                pair -> new Message.Level(whole(pair.path(0), "price"), whole(pair.path(1), "lots"));
        return new Message.Tick(
                text("symbol"),
                number("time"),
                list("bids", level),
                list("asks", level),
                number("last"),
                number("close"),
                number("mark"),
                number("volume"),
                flag("open"),
                fields.has("variance") ? average() : AverageTerms.NONE);
    }

    private AverageTerms average() {
        JsonNode years =
                checked(fields.path("variance"), "variance", value -> value.isNumber() && value.asDouble() >= 0);
        return new AverageTerms(number("fixed"), OptionalDouble.of(years.asDouble()));
    }

    private Message.Report report() {
        Message.State state = Message.State.valueOf(text("state").toUpperCase(Locale.ROOT));
        return new Message.Report(number("ref"), state, number("filled"), text("reason"));
    }

    private Message.Fill fill() {
        return new Message.Fill(number("ref"), text("id"), positive("lots"), number("price"));
    }

    private String text(String name) {
        return checked(fields.path(name), name, JsonNode::isString).stringValue();
    }

    private boolean flag(String name) {
        return checked(fields.path(name), name, JsonNode::isBoolean).booleanValue();
    }

    private long number(String name) {
        return whole(fields.path(name), name);
    }

    private long positive(String name) {
        return checked(fields.path(name), name, value -> whole(value, name) > 0).longValue();
    }

    private <T> List<T> list(String name, Function<JsonNode, T> element) {
        return checked(fields.path(name), name, JsonNode::isArray)
                .valueStream()
                .map(element)
                .toList();
    }

    private static long whole(JsonNode value, String name) {
        return checked(value, name, each -> each.isInt() || each.isLong()).longValue();
    }

    private static JsonNode checked(JsonNode value, String name, Predicate<JsonNode> isValid) {
        if (!isValid.test(value)) {
            throw new IllegalArgumentException("its " + name + " is missing or wrong");
        }
        return value;
    }
}
