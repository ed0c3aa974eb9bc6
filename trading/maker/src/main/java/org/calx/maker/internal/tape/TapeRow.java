package org.calx.maker.internal.tape;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.app.CsvTable;
import org.calx.pricing.OptionType;
import org.calx.table.TimeForm;

/** A row of an exchange's public file. Its date is that of times without one, and may be null. */
record TapeRow(CsvTable table, int row, LocalDate date) {
    private static final Pattern NAME = Pattern.compile("(\\w+)-(\\d{1,2}[A-Z]{3}\\d\\d)-(\\d+(?:[d.]\\d+)?)-([CP])");
    private static final DateTimeFormatter DAY = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("dMMMuu")
            .toFormatter(Locale.ENGLISH);
    private static final int NANOS_DIGITS = 19;

    /** An option's terms. */
    record Terms(String product, LocalDate expiry, OptionType type, double strike) {}

    /** Returns the rows of a file, or none of null. */
    static List<TapeRow> all(Path file, LocalDate date) {
        CsvTable table = file == null ? null : CsvTable.read(file);
        return IntStream.range(0, table == null ? 0 : table.size())
                .mapToObj(row -> new TapeRow(table, row, date))
                .toList();
    }

    private int place(String... names) {
        return Stream.of(names)
                .mapToInt(table::place)
                .filter(at -> at >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** Returns the cell in the first of these columns that the file has, else an empty text. */
    String text(String... names) {
        return place(names) < 0 ? "" : table.text(row, place(names));
    }

    /** Returns a cell's number, or NaN unless it has one above 0. */
    double number(String... names) {
        double value = text(names).isEmpty() ? 0 : table.number(row, place(names));
        return value > 0 ? value : Double.NaN;
    }

    double mid() {
        return (number("bid", "bid_price", "best_bid_price") + number("ask", "ask_price", "best_ask_price")) / 2;
    }

    long timeNs() {
        String text = text("timestamp", "time", "minute");
        try {
            if (text.matches("\\d{10}(\\d{3}){0,3}")) {
                return Long.parseLong(text + "0".repeat(NANOS_DIGITS - text.length()));
            }
            boolean isOfDay = date != null && text.matches("\\d\\d?:.*");
            return Instant.EPOCH
                    .until(TimeForm.instant(isOfDay ? date + " " + text : text))
                    .toNanos();
        } catch (IllegalArgumentException | ArithmeticException _) {
            throw table.refuseRow(row, "needs a timestamp, or a time of day and --date, not '" + text + "'");
        }
    }

    /** Returns the option, or null for a row that names another kind of instrument. */
    Terms terms() {
        String symbol = text("instrument_name", "instrument", "symbol");
        String type = text("option_type", "type").toUpperCase(Locale.ROOT);
        Matcher name = NAME.matcher(symbol);
        try {
            if (name.matches()) {
                double strike = Double.parseDouble(name.group(3).replace('d', '.'));
                return new Terms(name.group(1), LocalDate.parse(name.group(2), DAY), type(name.group(4)), strike);
            } else if (type.matches("C|CALL|P|PUT")) {
                return new Terms("", TimeForm.day(text("expiry", "expiration")), type(type), number("strike"));
            } else if (symbol.isEmpty()) {
                throw table.refuseRow(row, "needs an instrument_name, or expiry, option_type and strike");
            }
            return null;
        } catch (DateTimeException | IllegalArgumentException _) {
            throw table.refuseRow(row, "needs an expiry such as 2026-12-31");
        }
    }

    private static OptionType type(String word) {
        return word.startsWith("C") ? OptionType.CALL : OptionType.PUT;
    }
}
