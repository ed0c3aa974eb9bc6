package org.calx.broker.http;

import java.math.BigDecimal;
import java.util.concurrent.TimeUnit;
import org.calx.broker.internal.orders.LimitPrice;
import org.calx.service.method.ApiJson;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The API's JSON. Amounts and prices are exact decimals, and times are milliseconds. */
public final class Json {
    private static final ObjectReader READER = ApiJson.MAPPER
            .reader()
            .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int MICRO_DIGITS = 6;

    private Json() {}

    /** Writes a value. A field {@code x_micros} or {@code x_ppm} becomes the decimal {@code x}, and {@code x_ns} becomes {@code x_ms}. */
    public static String write(Object value) {
        return ApiJson.MAPPER.writeValueAsString(publish(ApiJson.MAPPER.valueToTree(value)));
    }

    private static JsonNode publish(JsonNode node) {
        if (node.isArray()) {
            ArrayNode array = NODES.arrayNode();
            node.forEach(element -> array.add(publish(element)));
            return array;
        } else if (!node.isObject()) {
            return node;
        }
        ObjectNode object = NODES.objectNode();
        node.forEachEntry((name, value) -> {
            boolean isNumber = value.isIntegralNumber() || value.isNull();
            if (isNumber && (name.endsWith("_micros") || name.endsWith("_ppm"))) {
                object.put(
                        name.substring(0, name.lastIndexOf('_')),
                        value.isNull()
                                ? null
                                : BigDecimal.valueOf(LimitPrice.micros(value.asLong()), MICRO_DIGITS)
                                        .stripTrailingZeros());
            } else if (isNumber && name.endsWith("_ns")) {
                object.put(
                        name.substring(0, name.lastIndexOf('_')) + "_ms",
                        TimeUnit.NANOSECONDS.toMillis(value.asLong()));
            } else {
                object.set(name, publish(value));
            }
        });
        return object;
    }

    /** @throws BrokerException unless the text is empty or one JSON object */
    static ObjectNode read(String text) {
        try {
            if ((text.isBlank() ? NODES.objectNode() : READER.readTree(text)) instanceof ObjectNode object) {
                return object;
            }
            throw Arguments.invalid("the request must be a JSON object");
        } catch (JacksonException | NumberFormatException e) {
            throw Arguments.invalid("the request is not valid JSON");
        }
    }
}
