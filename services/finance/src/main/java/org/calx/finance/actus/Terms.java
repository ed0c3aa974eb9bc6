package org.calx.finance.actus;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** A contract's terms by their ACTUS names. Every method throws {@link IllegalArgumentException} naming a term that is wrong. */
record Terms(JsonNode json) {
    private static final int MAX_DIGITS = 40;

    Optional<String> text(String name) {
        return list(name, text -> text).stream().findFirst();
    }

    boolean has(String name) {
        return text(name).isPresent();
    }

    <T> Optional<T> optional(String name, Function<String, T> parser) {
        return list(name, parser).stream().findFirst();
    }

    <T> T required(String name, Function<String, T> parser) {
        return optional(name, parser).orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }

    Optional<LocalDateTime> time(String name) {
        return optional(name, Terms::parseTime);
    }

    Optional<BigDecimal> number(String name) {
        return optional(name, Terms::parseNumber);
    }

    /** An array term, which may also be written as a single value, or as text such as {@code "[20, 60]"}. */
    <T> List<T> list(String name, Function<String, T> parser) {
        JsonNode value = json.path(name);
        return (value.isArray() ? value.valueStream().toList() : List.of(value))
                .stream()
                        .map(item -> item.isContainer()
                                ? item.toString()
                                : item.isNull() ? "" : item.asString("").strip())
                        .flatMap(text -> name.startsWith("array") && text.startsWith("[") && text.endsWith("]")
                                ? Stream.of(text.substring(1, text.length() - 1).split(","))
                                        .map(String::strip)
                                : Stream.of(text))
                        .filter(text -> !text.isEmpty())
                        .map(text -> parse(name, text, parser))
                        .toList();
    }

    private static <T> T parse(String name, String text, Function<String, T> parser) {
        try {
            return parser.apply(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " '" + text + "' is not a number", e);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(name + " '" + text + "' is not a date such as 2027-01-31T00:00:00", e);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + " '" + text + "' " + e.getMessage(), e);
        }
    }

    /** A parser that accepts only these codes, in any case. */
    static Function<String, String> oneOf(String... codes) {
        return text -> {
            String code = text.toUpperCase(Locale.ROOT);
            if (!List.of(codes).contains(code)) {
                throw new IllegalArgumentException("is not supported; use one of " + String.join(", ", codes));
            }
            return code;
        };
    }

    static LocalDateTime parseTime(String text) {
        LocalDateTime time = text.contains(":")
                ? LocalDateTime.parse(text.replace(' ', 'T').replaceFirst("Z$", ""))
                : LocalDate.parse(text).atStartOfDay();
        if (time.getYear() < 1 || time.getYear() > 9_999) {
            throw new IllegalArgumentException("is not in the years 1 to 9999");
        }
        return time;
    }

    static BigDecimal parseNumber(String text) {
        BigDecimal number = new BigDecimal(text);
        if (number.precision() > MAX_DIGITS || Math.abs(number.scale()) > MAX_DIGITS) {
            throw new IllegalArgumentException("has more than " + MAX_DIGITS + " digits");
        }
        return number;
    }
}
