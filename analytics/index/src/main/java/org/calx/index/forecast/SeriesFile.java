package org.calx.index.forecast;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.calx.index.input.InputException;
import org.calx.index.input.PriceConflict;
import org.calx.index.input.UserTable;
import org.calx.index.times.RowTimes;
import org.calx.table.Columns;
import org.calx.table.Decimals;
import org.calx.table.SeriesKeys;
import org.calx.table.TableTime;

/**
 * The series of a file: a column of values, by the name of the series where a column has one, times, and columns of factors. With factors a
 * series may end with rows without a value: what its factors will be. Rows may stand in any order of time.
 */
public final class SeriesFile {
    /** Most series of a file. */
    public static final int MAX_SERIES = 100;
    /** Most values of a file. */
    public static final int MAX_VALUES = 5_000_000;
    /** Local time of a file if nobody says another. */
    public static final ZoneId USUAL_ZONE = ZoneId.of("Europe/Berlin");

    /**
     * One series, the oldest value first.
     *
     * @param times of all rows as the file writes them
     * @param values of the times, evenly spaced
     * @param factors by column, at least as long as the values
     * @param steps what lies after the last value
     * @param notes what was sorted, left out or bridged, for the user
     */
    public record Series(
            List<String> times, double[] values, Map<String, double[]> factors, Steps steps, List<String> notes) {

        /**
         * A series whose steps are unknown, without notes.
         *
         * @deprecated use the canonical constructor
         */
        @Deprecated
        public Series(List<String> times, double[] values, Map<String, double[]> factors) {
            this(times, values, factors, Steps.UNKNOWN, List.of());
        }
    }

    private final Path file;
    private final SeriesColumns columns;
    /** Null in a file without times. */
    private final RowTimes times;
    /** The columns whose cells name a series. */
    private final List<Integer> keys = new ArrayList<>();

    private final Map<String, SeriesRows> series = new LinkedHashMap<>();

    private SeriesFile(Path file, SeriesColumns columns, RowTimes times) {
        this.file = file;
        this.columns = columns;
        this.times = times;
        if (columns.name() >= 0) {
            keys.add(columns.name());
        }
    }

    /** As {@link #read(Path, String, List, ZoneId, int, Consumer)}, to forecast steps before the clock changes next. */
    public static Map<String, Series> read(Path file, String column, List<String> factors) {
        return read(file, column, factors, USUAL_ZONE, 1, _ -> {});
    }

    /**
     * Reads all series of a file in its order.
     *
     * @param column the column of values; null for {@code value}, a known column of prices, the only one with numbers, or the last
     * @param factors columns of factors
     * @param zone whose clock the series lives by
     * @param horizon steps that will be forecast
     * @param notices takes the lines that are no rows, such as a title
     * @throws InputException if the file cannot be read, a value is not a number or a time is none
     */
    public static Map<String, Series> read(
            Path file, String column, List<String> factors, ZoneId zone, int horizon, Consumer<String> notices) {
        return read(file, column, factors, List.of(), zone, horizon, notices);
    }

    /**
     * As {@link #read(Path, String, List, ZoneId, int, Consumer)}. Where two rows give one time different values, a column with a known name
     * in which they differ, such as country or symbol, becomes part of the series' names; without one the file is rejected.
     *
     * @param seriesColumns further columns that tell series apart
     */
    public static Map<String, Series> read(
            Path file,
            String column,
            List<String> factors,
            List<String> seriesColumns,
            ZoneId zone,
            int horizon,
            Consumer<String> notices) {
        SeriesFile reader = UserTable.read(file, table -> {
            String[] first = table.next();
            if (first == null) {
                throw new InputException(file + " has no rows; it needs a header line and rows after it");
            }
            SeriesColumns columns = SeriesColumns.of(file, table.header(), first, column, factors);
            RowTimes times = columns.time() < 0
                    ? null
                    : RowTimes.of(
                            table.header(), columns.time(), columns.clock(), zone, first, table.rows(first), true);
            if (times == null && SeriesColumns.isTimeNamed(table.header())) {
                notices.accept(
                        file + ": its dates are none such as 2026-07-14; each row counts as one step after the last");
            } else if (times != null && columns.time() == SeriesColumns.serialColumn(table.header(), first)) {
                notices.accept(file + ": its times are read as a spreadsheet's date serials, from "
                        + times.read(first).day());
            }
            if (!columns.warning().isEmpty()) {
                notices.accept(file + ": " + columns.warning());
            }
            SeriesFile found = new SeriesFile(file, columns, times);
            seriesColumns.stream()
                    .map(name -> SeriesColumns.needed(file, new Columns(table.header()), name))
                    .filter(at -> at != columns.name())
                    .forEach(found.keys::add);
            return found;
        });
        return reader.all(zone, horizon, notices);
    }

    private Map<String, Series> all(ZoneId zone, int horizon, Consumer<String> notices) {
        List<String> leftOut = new ArrayList<>();
        series.clear();
        List<String> header = UserTable.read(file, leftOut::add, table -> {
            rows(table, table.next());
            return table.header();
        });
        try {
            Map<String, Series> all = new LinkedHashMap<>();
            series.forEach((name, rows) -> all.put(name, even(rows, zone, horizon)));
            leftOut.forEach(notices);
            return all;
        } catch (PriceConflict conflict) {
            IntPredicate isValue =
                    at -> at == columns.value() || columns.factors().contains(at) || times.uses(at);
            keys.add(conflict.columns(file, isValue).stream()
                    .filter(at -> SeriesKeys.namesSeries(header.get(at)) && !keys.contains(at))
                    .findFirst()
                    .orElseThrow(() -> conflict.rejection(file, isValue)));
            return all(zone, horizon, notices);
        }
    }

    private String name(String[] cells) {
        return keys.stream().map(at -> cells[at]).collect(Collectors.joining(" "));
    }

    private void rows(UserTable table, String[] first) throws IOException {
        List<String> names = new ArrayList<>(List.of("value"));
        names.addAll(columns.factorNames());
        for (String[] cells = first; cells != null; cells = table.next()) {
            if (table.row() > MAX_VALUES) {
                throw table.fault("more than " + MAX_VALUES + " rows");
            }
            String name = name(cells);
            if (!series.containsKey(name) && series.size() == MAX_SERIES) {
                throw new InputException(file + " has more than " + MAX_SERIES + " series");
            }
            double[] row = new double[names.size()];
            for (int at = 0; at < row.length; at++) {
                String cell =
                        cells[at == 0 ? columns.value() : columns.factors().get(at - 1)];
                boolean isAbsent = (times != null || row.length > 1) && UserTable.isAbsent(cell);
                row[at] = isAbsent ? Double.NaN : number(table, cell);
            }
            if (times != null && Arrays.stream(row).allMatch(Double::isNaN)) {
                // Bridged like a row that is not there.
                continue;
            }
            series.computeIfAbsent(name, _ -> new SeriesRows(names))
                    .add(times == null ? cells[0] : times.written(cells), time(table, cells), row, table.row());
        }
    }

    private TableTime time(UserTable table, String[] cells) {
        if (times == null) {
            return null;
        }
        try {
            return times.read(cells);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw table.fault(e.getMessage());
        }
    }

    private Series even(SeriesRows rows, ZoneId zone, int horizon) {
        try {
            if (times != null) {
                return EvenSteps.of(rows, zone, horizon);
            }
            Bridge bridge = new Bridge(rows.columns(), 1);
            for (int row = 0; row < rows.size(); row++) {
                bridge.add(rows.cells(row), rows.time(row), row, 1, Steps.UNKNOWN.spacing());
            }
            return bridge.series(Steps.UNKNOWN, List.of());
        } catch (PriceConflict e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new InputException(file + ": " + e.getMessage(), e);
        }
    }

    static double number(UserTable table, String text) {
        try {
            double value = Double.parseDouble(text);
            // Java also reads hexadecimal numbers and letters for types.
            if (Double.isFinite(value) && !text.matches(".*[a-zA-Z&&[^eE]].*")) {
                return value;
            }
        } catch (NumberFormatException _) {
            // falls through to the same refusal
        }
        throw table.fault(Decimals.refusalOfCell(text));
    }
}
