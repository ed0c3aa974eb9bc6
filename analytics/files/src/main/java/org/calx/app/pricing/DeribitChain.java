package org.calx.app.pricing;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.app.CsvTable;
import org.calx.pricing.OptionType;
import org.calx.pricing.surface.ExpiryQuotes;
import org.calx.table.TimeForm;

/**
 * A chain as Deribit names its options, {@code BTC-31DEC26-100000-C}: its book summary saved as a table, or a day's recording of which each
 * option's last row counts. Options expire at 08:00 universal time; those of {@code BTC} and {@code ETH} are quoted in coin, those of {@code BTC_USDC} and
 * its like in money.
 */
final class DeribitChain {
    private static final Pattern OPTION =
            Pattern.compile("([A-Z0-9]+(?:_[A-Z]+)?)-([0-9]{1,2}[A-Z]{3}[0-9]{2})-([0-9]+(?:[dD][0-9]+)?)-([CP])");
    private static final LocalTime EXPIRY = LocalTime.of(8, 0);
    private static final DateTimeFormatter DAY = new DateTimeFormatterBuilder()
            .parseCaseInsensitive()
            .appendPattern("dMMMuu")
            .toFormatter(Locale.ENGLISH);
    /** Later than any time in milliseconds since 1970, earlier than any in microseconds. */
    private static final double LAST_MILLISECOND = 1e14;

    private DeribitChain() {}

    /** Its options' names show the kind, so that a rejection asks only for the columns that this kind lacks. */
    static boolean isOne(CsvTable table) {
        return name(table) >= 0
                && (missing(table).isEmpty()
                        || table.place("security_type") < 0
                                && IntStream.range(0, table.size())
                                        .anyMatch(row -> !underlying(table, row).isEmpty()));
    }

    private static List<String> missing(CsvTable table) {
        return Stream.of("bid", "ask", "underlying")
                .filter(price -> quote(table, price) < 0)
                .map(price -> price + "_price")
                .toList();
    }

    /** The column of a price, as a book summary or a ticker names it; -1 if there is none. */
    private static int quote(CsvTable table, String price) {
        return Stream.of(price + "_price", "best_" + price + "_price", "best_" + price)
                .mapToInt(table::place)
                .filter(place -> place >= 0)
                .findFirst()
                .orElse(-1);
    }

    /** {@code BTC} or {@code BTC_USDC}; empty for a row that is no option. */
    static String underlying(CsvTable table, int row) {
        Matcher option = OPTION.matcher(table.text(row, name(table)));
        return option.matches() ? option.group(1) : "";
    }

    static int name(CsvTable table) {
        return Math.max(table.place("instrument_name"), table.place("symbol"));
    }

    static List<ExpiryQuotes> read(CsvTable table) {
        if (!missing(table).isEmpty()) {
            table.requireColumns(missing(table));
        }
        int name = name(table);
        int time = table.place("timestamp") >= 0 ? table.place("timestamp") : table.place("creation_timestamp");
        if (time < 0) {
            throw table.headerFault("needs a column timestamp or creation_timestamp: the time of the quotes");
        }
        Map<String, Integer> last = new LinkedHashMap<>();
        Instant asOf = Instant.EPOCH;
        for (int row = 0; row < table.size(); row++) {
            if (OPTION.matcher(table.text(row, name)).matches()) {
                last.put(table.text(row, name), row);
                Instant at = time(table, row, time);
                asOf = at.isAfter(asOf) ? at : asOf;
            }
        }
        ChainBook book = new ChainBook(table);
        for (int row : last.values()) {
            add(table, row, table.text(row, name), asOf, book);
        }
        return book.expiries();
    }

    private static void add(CsvTable table, int row, String name, Instant asOf, ChainBook book) {
        Matcher option = OPTION.matcher(name);
        if (!option.matches()
                || table.text(row, quote(table, "bid")).isEmpty()
                || table.text(row, quote(table, "ask")).isEmpty()) {
            book.leaveOut(row);
            return;
        }
        double forward = table.number(row, table.place("underlying_price"));
        Instant expiry = expiry(table, row, option.group(2));
        if (!(forward > 0) || !expiry.isAfter(asOf)) {
            book.leaveOut(row);
            return;
        }
        double unit = option.group(1).contains("_") ? forward : 1;
        book.add(
                row,
                OptionChain.years(table, row, asOf, expiry),
                forward,
                option.group(4).equals("C") ? OptionType.CALL : OptionType.PUT,
                Double.parseDouble(option.group(3).replace('d', '.').replace('D', '.')),
                table.number(row, quote(table, "bid")) / unit,
                table.number(row, quote(table, "ask")) / unit);
    }

    private static Instant expiry(CsvTable table, int row, String day) {
        try {
            return LocalDate.parse(day, DAY).atTime(EXPIRY).toInstant(ZoneOffset.UTC);
        } catch (DateTimeException _) {
            throw table.refuseRow(row, "'" + day + "' is no expiry such as 31DEC26");
        }
    }

    private static Instant time(CsvTable table, int row, int column) {
        if (!table.isNumber(row, column)) {
            try {
                return TimeForm.instant(table.text(row, column));
            } catch (IllegalArgumentException _) {
                throw table.refuseRow(row, "'" + table.text(row, column) + "' is no time in milliseconds since 1970");
            }
        }
        double since = table.number(row, column);
        return Instant.ofEpochMilli((long) (since > LAST_MILLISECOND ? since / 1_000 : since));
    }
}
