package org.calx.index.forecast;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.index.input.InputException;
import org.calx.index.times.RowTimes;
import org.calx.table.Columns;
import org.calx.table.LastColumn;
import org.calx.table.TimeForm;

/**
 * Where a file has its series; -1 for what it does not have.
 *
 * @param value the values
 * @param name of the series
 * @param time of the rows; the day where {@code clock} has the time of day
 * @param clock time of day, or the period of the day
 * @param factors columns of factors
 * @param factorNames as the user gave them
 * @param warning names the column of values if it was taken only for being the last; else empty
 */
record SeriesColumns(
        int value, int name, int time, int clock, List<Integer> factors, List<String> factorNames, String warning) {
    private static final List<String> PRICES = List.of(
            "value",
            "price_eur_mwh",
            "price_per_mwh",
            "price",
            "close",
            "settlement point price",
            "total_lmp_da",
            "total_lmp_rt");
    private static final List<String> NAMES = List.of(
            "index", "market", "settlement point", "settlement point name", "pnode_name", "zone", "area", "country");
    private static final List<String> TIMES = List.of("date", "timestamp_local", "start_utc", "month");
    private static final Pattern TIME_NAME =
            Pattern.compile("(date|timestamp|datum).*|time|hour|day|month|ds|start(utc|time|date)?|.*(日期|时间)|交易日");

    /** A spreadsheet's count of days, from 1998 to 2050. */
    private static final Pattern SERIAL = Pattern.compile("(3[6-9]|4[0-9]|5[0-4])[0-9]{3}(\\.[0-9]+)?");

    /**
     * Finds the columns by the header and the first row.
     *
     * @param column the user's choice; null if none
     * @throws InputException if there is no column that was asked for, or nothing tells which holds the values
     */
    static SeriesColumns of(Path file, List<String> header, String[] first, String column, List<String> factors) {
        Columns columns = new Columns(header);
        int time = place(columns, TIMES);
        time = time >= 0 && TimeForm.isTime(first[time])
                ? time
                : IntStream.range(0, first.length)
                        .filter(at -> !isNumber(first[at]) && TimeForm.isTime(first[at]))
                        .findFirst()
                        .orElseGet(() -> serialColumn(header, first));
        int name = place(columns, NAMES);
        List<Integer> known =
                factors.stream().map(factor -> needed(file, columns, factor)).toList();
        int hour = time < 0 ? -1 : RowTimes.hourColumn(header, first);
        int value = column != null ? needed(file, columns, column) : place(columns, PRICES);
        String warning = "";
        if (value < 0) {
            List<Integer> others = List.of(time, name, hour);
            int[] numbers = IntStream.range(0, first.length)
                    .filter(at -> !others.contains(at) && !known.contains(at) && isNumber(first[at]))
                    .toArray();
            value = numbers.length == 1 ? numbers[0] : first.length - 1;
            warning = numbers.length > 1 ? LastColumn.warning(header, first[value]) : "";
        }
        return new SeriesColumns(value, name, time, hour == value ? -1 : hour, known, factors, warning);
    }

    /** Whether a column has a name of times. */
    static boolean isTimeNamed(List<String> header) {
        return header.stream().map(Columns::key).anyMatch(TIME_NAME.asMatchPredicate());
    }

    /** The column that has a name of times and begins with a spreadsheet's date serial, or -1. */
    static int serialColumn(List<String> header, String[] first) {
        return IntStream.range(0, first.length)
                .filter(at -> isTimeNamed(List.of(header.get(at)))
                        && SERIAL.matcher(first[at]).matches())
                .findFirst()
                .orElse(-1);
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

    static int needed(Path file, Columns columns, String column) {
        int at = columns.place(column);
        if (at < 0) {
            throw new InputException(
                    file + " has no column '" + column + "'; it has " + String.join(", ", columns.names()));
        }
        return at;
    }
}
