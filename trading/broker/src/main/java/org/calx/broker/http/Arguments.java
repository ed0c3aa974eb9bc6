package org.calx.broker.http;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.bank.BankBook;
import org.calx.broker.internal.orders.LimitPrice;
import org.calx.model.Decimals;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** The fields of one request. Each mistake is a {@link BrokerException} that names the field. */
record Arguments(JsonNode fields) {
    private static final int MAX_DIGITS = 30;
    private static final JsonMapper SORTED =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    static BrokerException invalid(String message) {
        return new BrokerException(BrokerException.Reason.INVALID_REQUEST, message);
    }

    /** A misspelt limit price must not make a market order. */
    void allowOnly(List<String> names) {
        for (String name : fields.propertyNames()) {
            if (!names.contains(name)) {
                throw invalid("unknown field " + name + "; allowed are " + names);
            }
        }
    }

    boolean has(String name) {
        return fields.hasNonNull(name);
    }

    String text(String name) {
        JsonNode value = fields.path(name);
        if (value.isString()) {
            return value.asString();
        } else if (value.isNumber() && Math.abs((long) value.decimalValue().scale()) <= MAX_DIGITS) {
            return value.decimalValue().toPlainString();
        }
        throw invalid(name + (has(name) ? " must be a string or a number" : " is missing"));
    }

    String text(String name, String otherwise) {
        return has(name) ? text(name) : otherwise;
    }

    /** A decimal as a multiple of 10^-digits. */
    long scaled(String name, int digits) {
        try {
            return Decimals.parse(text(name), digits);
        } catch (NumberFormatException | ArithmeticException _) {
            throw invalid(name
                    + (digits == 0
                            ? " must be a whole number"
                            : " must be a number with at most " + digits + " decimals"));
        }
    }

    long micros(String name) {
        return scaled(name, 6);
    }

    /** 0 if there is none. */
    long limitPriceMicros() {
        return has("limit_price") ? LimitPrice.of(micros("limit_price")) : 0;
    }

    /** The fields as JSON, whatever their order in the request. */
    String canonical() {
        return SORTED.writeValueAsString(fields);
    }

    private long epochDay(String name) {
        try {
            return LocalDate.parse(text(name)).toEpochDay();
        } catch (DateTimeParseException _) {
            throw invalid(name + " must be a date such as 2027-01-29");
        }
    }

    Change.BankStatement bankStatement() {
        if (has("entries") && !fields.get("entries").isArray()) {
            throw invalid("entries must be a list");
        }
        List<BankBook.Line> lines = fields.path("entries")
                .valueStream()
                .map(Arguments::new)
                .map(entry -> new BankBook.Line(entry.epochDay("date"), entry.micros("amount")))
                .toList();
        return new Change.BankStatement(
                text("currency"), new BankBook.Statement(epochDay("date"), micros("closing"), lines));
    }

    OrderRequest order() {
        if (!"buy".equals(text("side")) && !"sell".equals(text("side"))) {
            throw invalid("side must be buy or sell");
        }
        Arguments given = new Arguments(fields.path("parameters"));
        if (has("parameters") && !given.fields().isObject()) {
            throw invalid("parameters must be an object");
        }
        Map<String, String> parameters = new TreeMap<>();
        given.fields().propertyNames().forEach(name -> parameters.put(name, given.text(name)));
        return new OrderRequest(
                text("client_order_id"),
                text("instrument"),
                "buy".equals(text("side")) ? Side.BUY : Side.SELL,
                scaled("lots", 0),
                limitPriceMicros(),
                text("strategy", ""),
                parameters);
    }
}
