package org.calx.app.risk;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.calx.app.CsvTable;
import org.calx.app.TimeOrder;
import org.calx.table.LastColumn;

/** One column of numbers of a CSV file, in the order of the times beside it. */
public final class NumberColumn {
    /** Names of the columns that hold returns, and prices, where there are others. */
    public static final List<String> RETURNS = List.of("return", "returns", "value");

    public static final List<String> PRICES = List.of("price", "close", "value");

    private static final int COUNTED = 100;

    private NumberColumn() {}

    /**
     * Reads a column.
     *
     * @param name of the column; null for the only one with numbers, or the only one with a usual name, or else the last
     * @param usualNames {@link #RETURNS} or {@link #PRICES}
     * @throws org.calx.app.UserError if there is none, or several and the last holds text or volumes
     */
    public static double[] read(Path file, String name, List<String> usualNames) {
        CsvTable table = CsvTable.read(file);
        int column = name == null ? only(table, usualNames) : table.place(name);
        if (column < 0) {
            throw table.headerFault(
                    "has no column \"" + name + "\"; its columns are " + String.join(", ", table.header()));
        }
        int time = TimeOrder.column(table);
        CsvTable ordered = time < 0 || time == column ? table : TimeOrder.sorted(table, time);
        double[] values = new double[ordered.size()];
        Arrays.setAll(values, row -> ordered.number(row, column));
        return values;
    }

    /** Whether the first column numbers the rows or says when they were, so that it holds no figures. */
    private static boolean isTimeOrCount(CsvTable table) {
        return TimeOrder.isTime(table, 0)
                || table.size() > 1
                        && IntStream.range(1, Math.min(table.size(), COUNTED))
                                .allMatch(row -> table.number(row, 0) == table.number(row - 1, 0) + 1);
    }

    private static int only(CsvTable table, List<String> usualNames) {
        int columns = table.header().size();
        int time = TimeOrder.column(table);
        IntPredicate isTime = TimeOrder.timeColumns(table, time);
        int[] numbers = IntStream.range(0, columns)
                .filter(at -> at == time || !isTime.test(at))
                .filter(at -> table.isNumber(0, at) && (at > 0 || columns == 1 || !isTimeOrCount(table)))
                .toArray();
        if (numbers.length < 2) {
            return numbers.length == 0 ? columns - 1 : numbers[0];
        }
        int[] usual = usualNames.stream()
                .mapToInt(table::place)
                .filter(at -> IntStream.of(numbers).anyMatch(number -> number == at))
                .toArray();
        if (usual.length == 1) {
            if (usual[0] != columns - 1) {
                table.tell("column " + table.header().get(usual[0]) + " is used. Choose another with --column");
            }
            return usual[0];
        }
        try {
            table.tell(LastColumn.warning(table.header(), table.text(0, columns - 1)));
            return columns - 1;
        } catch (IllegalArgumentException e) {
            throw table.headerFault(e.getMessage());
        }
    }
}
