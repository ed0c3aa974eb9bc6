package org.calx.broker.http;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.OrderRequest;
import org.calx.model.Decimals;
import org.calx.model.Side;
import tools.jackson.databind.JsonNode;

/** The fields of one request. Each mistake is a {@link BrokerException} that names the field. */
record Arguments(JsonNode fields) {
    private static final int MAX_DIGITS = 30;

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
        if (has("limit_price") && micros("limit_price") <= 0) {
            throw invalid("limit_price must be positive; leave it out for a market order");
        }
        return has("limit_price") ? micros("limit_price") : 0;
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
