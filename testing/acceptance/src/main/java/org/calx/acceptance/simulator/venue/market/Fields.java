package org.calx.acceptance.simulator.venue.market;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.StreamSupport;
import tools.jackson.databind.JsonNode;

/** Reads the API's answers. A path is like {@code terms/rate}, and a number that is absent is an error. */
public final class Fields {
    private static final int MICRO_DIGITS = 6;

    private Fields() {}

    /** Returns a number exactly. */
    public static BigDecimal decimal(JsonNode node, String path) {
        return at(node, path).decimalValue();
    }

    /** For estimates and choices; amounts that must agree are read with {@link #decimal}. */
    static double number(JsonNode node, String path) {
        return decimal(node, path).doubleValue();
    }

    /** Returns an amount in millionths, to the nearest one. */
    public static long micros(JsonNode node, String path) {
        return micros(decimal(node, path));
    }

    /** Returns an amount in millionths, to the nearest one. */
    public static long micros(BigDecimal amount) {
        return amount.setScale(MICRO_DIGITS, RoundingMode.HALF_UP)
                .unscaledValue()
                .longValueExact();
    }

    /** Returns the amount of so many millionths. */
    public static BigDecimal money(long micros) {
        return BigDecimal.valueOf(micros, MICRO_DIGITS);
    }

    static int whole(JsonNode node, String path) {
        return decimal(node, path).intValueExact();
    }

    /** Empty if it is absent. */
    public static String text(JsonNode node, String path) {
        return at(node, path).asString("");
    }

    private static JsonNode at(JsonNode node, String path) {
        return path.indexOf('/') < 0 ? node.path(path) : node.at("/" + path);
    }

    /** Whether a field has one of these values. */
    public static boolean is(JsonNode node, String path, Object... values) {
        String actual = text(node, path);
        for (Object value : values) {
            if (actual.equals(String.valueOf(value))) {
                return true;
            }
        }
        return false;
    }

    /** The elements whose field has one of these values. */
    public static List<JsonNode> rows(Iterable<JsonNode> all, String path, Object... values) {
        return StreamSupport.stream(all.spliterator(), false)
                .filter(row -> is(row, path, values))
                .toList();
    }

    /** Returns the sum of a field over all elements. */
    public static BigDecimal sum(Iterable<JsonNode> all, String path) {
        BigDecimal total = BigDecimal.ZERO;
        for (JsonNode row : all) {
            total = total.add(decimal(row, path));
        }
        return total;
    }

    /** An amount or a price of at least one cent, which is also the tick. */
    static BigDecimal cents(double value) {
        return BigDecimal.valueOf(Math.max(1, Math.round(100 * value)), 2);
    }
}
