package org.calx.app;

import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.calx.table.TableTime;
import org.calx.table.TableTime.Precision;
import org.calx.table.TimeForm;

/** Puts the rows of a table with a column of times into their order, and tells what it changed. */
public final class TimeOrder {
    private static final List<String> TOTALS = List.of(
            "total",
            "totals",
            "sum",
            "average",
            "mean",
            "avg",
            "median",
            "min",
            "max",
            "summe",
            "gesamt",
            "mittelwert");

    private TimeOrder() {}

    /** Whether a column holds times: one of its first rows does. */
    public static boolean isTime(CsvTable table, int column) {
        return IntStream.range(0, Math.min(3, table.size())).anyMatch(row -> TimeForm.isTime(table.text(row, column)));
    }

    /** The column of times: the first, or another whose cells are times and no numbers; -1 if there is none. */
    public static int column(CsvTable table) {
        return IntStream.range(0, table.header().size())
                .filter(at -> isTime(table, at) && (at == 0 || !table.isNumber(0, at)))
                .findFirst()
                .orElse(-1);
    }

    /**
     * The rows oldest first. A row that stands twice is left out once.
     *
     * @param column whose cells are all times; if none of the first is, they are names and the rows stay as they are
     * @throws UserError with the line of a cell that is no time, or of a day that has two different rows
     */
    public static CsvTable sorted(CsvTable table, int column) {
        if (!isTime(table, column)) {
            refuseTotals(table, column);
            return table;
        }
        TimeForm form = TimeForm.of(table.texts(column));
        List<LocalDateTime> times = new ArrayList<>(table.size());
        Precision precision = Precision.TIME;
        boolean isOrdered = true;
        for (int row = 0; row < table.size(); row++) {
            TableTime time = time(table, row, column, form);
            precision = time.precision();
            times.add(
                    time.offset() == null
                            ? time.start()
                            : time.start().minusSeconds(time.offset().getTotalSeconds()));
            isOrdered &= row == 0 || times.get(row).isAfter(times.get(row - 1));
        }
        TimeGaps.tell(table, times);
        if (isOrdered) {
            return table;
        }
        int[] order = IntStream.range(0, table.size())
                .boxed()
                .sorted(Comparator.comparing(times::get))
                .mapToInt(Integer::intValue)
                .toArray();
        if (!IntStream.range(0, order.length).allMatch(row -> order[row] == row)) {
            boolean newestFirst = times.getFirst().isAfter(times.getLast());
            table.tell(
                    "its rows stand " + (newestFirst ? "newest first" : "in no order of time") + "; they are sorted");
        }
        return table.reordered(withoutRepeats(table, column, order, times, precision != Precision.TIME));
    }

    private static int[] withoutRepeats(
            CsvTable table, int column, int[] order, List<LocalDateTime> times, boolean areDays) {
        List<Integer> kept = new ArrayList<>(order.length);
        for (int row : order) {
            boolean isRepeated = !kept.isEmpty() && times.get(kept.getLast()).equals(times.get(row));
            if (isRepeated && table.line(kept.getLast()).equals(table.line(row))) {
                table.tell(row, "is left out: the same row stands twice");
            } else if (isRepeated && areDays) {
                throw table.refuseRow(row, "'" + table.text(row, column) + "' has another row with other values");
            } else {
                kept.add(row);
            }
        }
        return kept.stream().mapToInt(Integer::intValue).toArray();
    }

    private static TableTime time(CsvTable table, int row, int column, TimeForm form) {
        try {
            return form.read(table.text(row, column));
        } catch (IllegalArgumentException e) {
            throw table.refuseRow(row, table.header().get(column) + " " + e.getMessage());
        }
    }

    private static void refuseTotals(CsvTable table, int column) {
        for (int row = 0; row < table.size(); row++) {
            String name = table.text(row, column).toLowerCase(Locale.ROOT);
            if (TOTALS.contains(name.replaceAll("[: ]+$", ""))) {
                throw table.refuseRow(row, "'" + table.text(row, column) + "' is no day; delete the row");
            }
        }
    }
}
