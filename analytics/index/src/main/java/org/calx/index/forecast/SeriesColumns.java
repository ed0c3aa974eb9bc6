package org.calx.index.forecast;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.calx.index.input.InputException;
import org.calx.table.ClockText;
import org.calx.table.Columns;
import org.calx.table.TableTime;
import org.calx.table.TimeForm;

/**
 * Where a file has its series; -1 for what it does not have.
 *
 * @param value the values
 * @param name of the series
 * @param time of the rows; the day where {@code clock} has the time of day
 * @param clock time of day, or the period of the day
 * @param isUniversal whether the times are in universal time though they do not say so
 * @param factors columns of factors
 * @param factorNames as the user gave them
 */
record SeriesColumns(
        int value,
        int name,
        int time,
        int clock,
        boolean isUniversal,
        List<Integer> factors,
        List<String> factorNames) {
    private static final List<String> PRICES = List.of("price_eur_mwh", "price_per_mwh", "price", "close");
    private static final List<String> NAMES = List.of("index", "market", "zone", "area");
    private static final List<String> TIMES = List.of("date", "timestamp_local", "start_utc", "month");
    private static final List<String> CLOCKS = List.of("time_from", "mtu");

    /**
     * Finds the columns by the header and the first row.
     *
     * @param column the user's choice; null if none
     * @throws InputException if there is no column that was asked for, or several could hold the values
     */
    static SeriesColumns of(Path file, List<String> header, String[] first, String column, List<String> factors) {
        Columns columns = new Columns(header);
        int time = place(columns, TIMES);
        time = time >= 0 && TimeForm.isTime(first[time])
                ? time
                : IntStream.range(0, first.length)
                        .filter(at -> !isNumber(first[at]) && TimeForm.isTime(first[at]))
                        .findFirst()
                        .orElse(-1);
        int name = place(columns, NAMES);
        List<Integer> known =
                factors.stream().map(factor -> needed(file, columns, factor)).toList();
        int value = column != null ? needed(file, columns, column) : value(file, columns, first, time, name, known);
        String written = time < 0 ? "" : header.get(time).toLowerCase(Locale.ROOT);
        int clock = place(columns, CLOCKS);
        return new SeriesColumns(
                value,
                name,
                time,
                time >= 0 && !first[time].contains(":") ? clock : -1,
                written.contains("utc") || written.contains("gmt"),
                known,
                factors);
    }

    /** Whether a column has a name of times. */
    static boolean isTimeNamed(List<String> header) {
        return place(new Columns(header), TIMES) >= 0;
    }

    private static int value(Path file, Columns columns, String[] first, int time, int name, List<Integer> factors) {
        int named = columns.place("value");
        if (named >= 0) {
            return named;
        }
        int[] prices =
                PRICES.stream().mapToInt(columns::place).filter(at -> at >= 0).toArray();
        if (prices.length == 1) {
            return prices[0];
        }
        int[] numbers = IntStream.range(0, first.length)
                .filter(at -> at != time && at != name && !factors.contains(at) && isNumber(first[at]))
                .toArray();
        if (numbers.length > 1) {
            throw new InputException(file + " has several columns of numbers, " + String.join(", ", columns.names())
                    + "; say which with --column");
        }
        return numbers.length == 1 ? numbers[0] : first.length - 1;
    }

    private static boolean isNumber(String cell) {
        try {
            return !cell.isEmpty() && Double.isFinite(Double.parseDouble(cell));
        } catch (NumberFormatException _) {
            return false;
        }
    }

    private static int place(Columns columns, List<String> names) {
        return names.stream()
                .mapToInt(columns::place)
                .filter(at -> at >= 0)
                .findFirst()
                .orElse(-1);
    }

    private static int needed(Path file, Columns columns, String column) {
        int at = columns.place(column);
        if (at < 0) {
            throw new InputException(
                    file + " has no column '" + column + "'; it has " + String.join(", ", columns.names()));
        }
        return at;
    }

    /** The time of a row as the file writes it. */
    String written(String[] cells) {
        String text = time < 0 ? cells[0] : cells[time];
        return clock < 0 ? text : text + " " + cells[clock];
    }

    /** The time of a row. @throws IllegalArgumentException if there is none */
    TableTime time(String[] cells, TimeForm form) {
        TableTime start = form.read(cells[time]);
        if (clock < 0) {
            return start;
        }
        int minute = ClockText.of(cells[clock].split("\\s+[-\u2013]\\s+")[0]).minuteOfDay();
        LocalDateTime at = start.day().atStartOfDay().plusMinutes(minute);
        return new TableTime(at, null, null, TableTime.Precision.TIME);
    }
}
