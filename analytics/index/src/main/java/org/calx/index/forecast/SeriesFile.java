package org.calx.index.forecast;

import java.io.IOException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.index.input.InputException;
import org.calx.index.input.UserTable;
import org.calx.table.Decimals;
import org.calx.table.TableTime;
import org.calx.table.TimeForm;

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
    private final TimeForm form;
    private final Map<String, SeriesRows> series = new LinkedHashMap<>();

    private SeriesFile(Path file, SeriesColumns columns, TimeForm form) {
        this.file = file;
        this.columns = columns;
        this.form = form;
    }

    /** As {@link #read(Path, String, List, ZoneId, int, Consumer)}, to forecast steps before the clock changes next. */
    public static Map<String, Series> read(Path file, String column, List<String> factors) {
        return read(file, column, factors, USUAL_ZONE, 1, _ -> {});
    }

    /**
     * Reads all series of a file in its order.
     *
     * @param column the column of values; null for {@code value}, a known column of prices, or the only one with numbers
     * @param factors columns of factors
     * @param zone whose clock the series lives by
     * @param horizon steps that will be forecast
     * @param notices takes the lines that are no rows, such as a title
     * @throws InputException if the file cannot be read, a value is not a number or a time is none
     */
    public static Map<String, Series> read(
            Path file, String column, List<String> factors, ZoneId zone, int horizon, Consumer<String> notices) {
        TimeForm form = UserTable.read(file, table -> {
            String[] first = table.next();
            if (first == null) {
                throw new InputException(file + " has no rows; it needs a header line and rows after it");
            }
            SeriesColumns columns = SeriesColumns.of(file, table.header(), first, column, factors);
            if (columns.time() < 0) {
                return null;
            }
            // Only such dates need the whole column to tell day and month apart.
            return first[columns.time()].matches("[0-9]{1,2}[/-].*")
                    ? TimeForm.of(() -> table.column(columns.time(), first))
                    : TimeForm.of(List.of());
        });
        return UserTable.read(file, notices, table -> {
            String[] first = table.next();
            SeriesFile reader =
                    new SeriesFile(file, SeriesColumns.of(file, table.header(), first, column, factors), form);
            reader.rows(table, first);
            if (form == null && SeriesColumns.isTimeNamed(table.header())) {
                notices.accept(
                        file + ": its dates are none such as 2026-07-14; each row counts as one step after the last");
            }
            Map<String, Series> all = new LinkedHashMap<>();
            reader.series.forEach((name, rows) -> all.put(name, reader.even(rows, zone, horizon)));
            return all;
        });
    }

    private void rows(UserTable table, String[] first) throws IOException {
        List<String> names = new ArrayList<>(List.of("value"));
        names.addAll(columns.factorNames());
        for (String[] cells = first; cells != null; cells = table.next()) {
            if (table.row() > MAX_VALUES) {
                throw table.fault("more than " + MAX_VALUES + " rows");
            }
            String name = columns.name() < 0 ? "" : cells[columns.name()];
            if (!series.containsKey(name) && series.size() == MAX_SERIES) {
                throw new InputException(file + " has more than " + MAX_SERIES + " series");
            }
            if (form != null && names.size() == 1 && UserTable.isAbsent(cells[columns.value()])) {
                // Bridged like a row that is not there.
                continue;
            }
            double[] row = new double[names.size()];
            boolean isLater = row.length > 1 && cells[columns.value()].isEmpty();
            row[0] = isLater ? Double.NaN : number(table, cells[columns.value()]);
            for (int factor = 1; factor < row.length; factor++) {
                row[factor] = number(table, cells[columns.factors().get(factor - 1)]);
            }
            series.computeIfAbsent(name, _ -> new SeriesRows(names))
                    .add(columns.written(cells), time(table, cells), columns.isUniversal(), row);
        }
    }

    private TableTime time(UserTable table, String[] cells) {
        if (form == null) {
            return null;
        }
        try {
            return columns.time(cells, form);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw table.fault(e.getMessage());
        }
    }

    private Series even(SeriesRows rows, ZoneId zone, int horizon) {
        try {
            if (form != null) {
                return EvenSteps.of(rows, zone, horizon);
            }
            Bridge bridge = new Bridge(rows.columns(), 1);
            for (int row = 0; row < rows.size(); row++) {
                bridge.add(rows.cells(row), rows.time(row), row, 1, Steps.UNKNOWN.spacing());
            }
            return bridge.series(Steps.UNKNOWN, List.of());
        } catch (IllegalArgumentException e) {
            throw new InputException(file + ": " + e.getMessage(), e);
        }
    }

    private static double number(UserTable table, String text) {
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
