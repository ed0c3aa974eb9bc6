package org.calx.venue.internal.collect;

import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.calx.table.internal.CurrencyText;
import org.calx.table.internal.Underlying;
import org.calx.venue.internal.collect.Source.Prices;
import tools.jackson.databind.JsonNode;

/** Any CSV or JSON source, read with the operator's mapping of its fields. */
final class MappedRows {
    private static final Map<Prices, List<String>> REQUIRED = Map.of(
            Prices.GPU, List.of("provider", "model", "price"),
            Prices.POWER, List.of("start", "price"),
            Prices.BENCHMARK, List.of("date", "price"));

    private static final String POWER_INDEX = ".*(BASE|PEAK)";
    private static final String WORD_BREAK = "[^\\p{L}\\p{Sc}]+|(?<=\\p{Ll})(?=\\p{Lu})";

    /** Many other codes are also words, such as ALL, TOP and AMD. */
    private static final Set<String> PRICE_CURRENCIES = Set.of(
            "USD", "EUR", "CNY", "GBP", "JPY", "CHF", "CAD", "AUD", "SGD", "HKD", "INR", "KRW", "SEK", "NOK", "PLN");

    private MappedRows() {}

    static void check(CollectorSettings settings) {
        for (String key : List.of("rows", "next-page")) {
            settings.text(key, "");
        }
        if (isNative(settings)) {
            return;
        }
        Set<String> known =
                new TreeSet<>(settings.prices == Prices.GPU ? Batch.OFFER_COLUMNS : REQUIRED.get(settings.prices));
        known.remove("source");
        for (String field : settings.fields.keySet()) {
            if (!known.contains(field) || settings.values.containsKey(field)) {
                throw settings.wrong(
                        "fields", "has " + field + "; allowed are those of " + known + " that have no value");
            }
        }
        if (!known.containsAll(settings.values.keySet())) {
            throw settings.wrong("values", "may have only " + known);
        }
        for (String field : REQUIRED.get(settings.prices)) {
            if (!settings.fields.containsKey(field) && !settings.values.containsKey(field)) {
                throw settings.wrong(
                        "fields", "must say where the " + field + " is, such as fields." + field + " = NAME");
            }
        }
    }

    /** Offers in a form that the index knows need no mapping. */
    private static boolean isNative(CollectorSettings settings) {
        return settings.source == Source.CSV
                && settings.prices == Prices.GPU
                && settings.fields.isEmpty()
                && settings.values.isEmpty();
    }

    static void read(Answers answers, String url, CollectorSettings settings, Batch batch) {
        if (isNative(settings)) {
            batch.table(settings.name(), batch.isLegacy() ? answers.text(url) : answers.table(url), settings.name());
            return;
        }
        if (batch.checksCurrencies()) {
            checkCurrency(settings);
        }
        List<Map<String, String>> rows = new ArrayList<>();
        if (settings.source == Source.CSV) {
            Answers.csv(settings.name(), answers.bytes(url), row -> rows.add(cells(settings, row)));
        } else {
            answers.pages(url, settings.text("next-page", null), page -> {
                JsonNode list = Answers.list(page, settings.text("rows", ""));
                for (JsonNode row : list.isArray() ? list : List.of(list)) {
                    rows.add(cells(settings, field -> Answers.cell(row, field)));
                }
            });
        }
        for (Map<String, String> row : rows) {
            switch (settings.prices) {
                case GPU -> batch.offer(row);
                case POWER -> batch.power(instant(row.get("start")), settings.minutes, row.get("price"));
                case BENCHMARK -> batch.benchmark(day(row.get("date")), row.get("price"));
            }
        }
    }

    /** Rejects a field such as {@code eur_per_hour} whose prices would count in another currency. */
    private static void checkCurrency(CollectorSettings settings) {
        if (settings.prices == Prices.POWER
                || settings.fields.containsKey("currency")
                || settings.values.containsKey("currency")
                || settings.benchmark()
                        .filter(name -> name.matches(POWER_INDEX))
                        .isPresent()) {
            return;
        }
        String assumed = settings.benchmark()
                .map(name -> Underlying.ofIndex(name).currency())
                .orElse(Underlying.PLAIN_CURRENCY);
        String field = settings.fields.getOrDefault("price", "");
        List<String> stated = Stream.of(field.split(WORD_BREAK))
                .flatMap(word -> CurrencyText.codes(word).stream())
                .filter(PRICE_CURRENCIES::contains)
                .toList();
        if (!stated.isEmpty() && !stated.contains(assumed)) {
            String key = settings.prices == Prices.GPU ? "values.currency" : "benchmark";
            throw new SourceException(
                    "the field %s is in %s and not in %s; set %s".formatted(field, stated.getFirst(), assumed, key));
        }
    }

    private static Map<String, String> cells(CollectorSettings settings, UnaryOperator<String> row) {
        Map<String, String> cells = new HashMap<>(settings.values);
        settings.fields.forEach((field, from) -> cells.put(field, row.apply(from)));
        return cells;
    }

    /** A local time without an offset would be ambiguous when clocks go back. */
    private static Instant instant(String text) {
        if (text.matches("\\d{10}|\\d{13}")) {
            long number = Long.parseLong(text);
            return text.matches("\\d{10}") ? Instant.ofEpochSecond(number) : Instant.ofEpochMilli(number);
        }
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
        } catch (DateTimeParseException e) {
            throw new SourceException("'" + text + "' is not a time with an offset, or a Unix time", e);
        }
    }

    private static LocalDate day(String text) {
        if (!text.matches("\\d{4}-\\d\\d-\\d\\d([T ].*)?")) {
            throw new SourceException("'" + text + "' is not a date such as 2026-07-31");
        }
        return LocalDate.parse(text.substring(0, Batch.DAY_LENGTH));
    }
}
