package org.calx.index.forecast;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.calx.index.times.Spacing;

/**
 * Puts rows one after another and fills what is missing between two: along the line between them, or, where a quarter of a season or more is
 * missing, with the row a season before.
 */
final class Bridge {
    private final List<String> columns;
    private final int season;
    private final List<double[]> cells = new ArrayList<>();
    private final List<String> times = new ArrayList<>();
    private final List<Long> clock = new ArrayList<>();

    /** @param columns the values', then those of the factors */
    Bridge(List<String> columns, int season) {
        this.columns = columns;
        this.season = season;
    }

    /** Seconds of the last row; before the first, earlier than any. */
    long last() {
        return clock.isEmpty() ? Long.MIN_VALUE : clock.getLast();
    }

    /** Seconds of the last row that has a value. */
    long lastKnown() {
        return clock.get(Math.max(0, known() - 1));
    }

    private int known() {
        int known = cells.size();
        while (known > 0 && Double.isNaN(cells.get(known - 1)[0])) {
            known--;
        }
        return known;
    }

    /** Takes a row that lies some steps after the last. */
    void add(double[] row, String time, long seconds, int steps, Spacing spacing) {
        double[] before = cells.isEmpty() ? row : cells.getLast();
        long from = last();
        for (int step = 1; step < steps; step++) {
            int earlier = cells.size() - season;
            boolean isLong = season > 1 && 4 * (steps - 1) >= season && earlier >= 0;
            double[] filled = new double[row.length];
            for (int column = 0; column < row.length; column++) {
                double onLine = before[column] + (row[column] - before[column]) * step / steps;
                // A gap beside a value that is still to come must not get one.
                filled[column] = isLong && !Double.isNaN(onLine) ? cells.get(earlier)[column] : onLine;
            }
            long missing = spacing.after(from, step);
            put(filled, LocalDateTime.ofEpochSecond(missing, 0, ZoneOffset.UTC).toString(), missing);
        }
        put(row, time, seconds);
    }

    private void put(double[] row, String time, long seconds) {
        cells.add(row);
        times.add(time);
        clock.add(seconds);
    }

    /** Takes the second row of a time that the clock shows twice: the mean of both stands. */
    void average(double[] row, long seconds) {
        int at = clock.lastIndexOf(seconds);
        if (at < 0) {
            return;
        }
        double[] first = cells.get(at);
        cells.set(
                at,
                IntStream.range(0, row.length)
                        .mapToDouble(column -> DoubleStream.of(first[column], row[column])
                                .filter(number -> !Double.isNaN(number))
                                .average()
                                .orElse(Double.NaN))
                        .toArray());
    }

    /** The series from the first row without an empty cell. A factor ends with its last number, but not before the values. */
    SeriesFile.Series series(Steps steps, List<String> notes) {
        for (int column = 0; column < columns.size(); column++) {
            int at = column;
            if (cells.stream().allMatch(row -> Double.isNaN(row[at]))) {
                throw new IllegalArgumentException("the column " + columns.get(column) + " has no numbers");
            }
        }
        int first = IntStream.range(0, cells.size())
                .filter(row -> Arrays.stream(cells.get(row)).noneMatch(Double::isNaN))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no row has both a value and all factors"));
        List<String> allNotes = new ArrayList<>(notes);
        if (first > 0) {
            allNotes.add("the rows before " + times.get(first) + " have empty cells; they were skipped");
        }
        double[] values = column(0, first, allNotes);
        Map<String, double[]> factors = new LinkedHashMap<>();
        for (int column = 1; column < columns.size(); column++) {
            factors.put(columns.get(column), column(column, first, allNotes));
        }
        return new SeriesFile.Series(times.subList(first, times.size()), values, factors, steps, allNotes);
    }

    /** Fills empty cells from earlier rows only, so that a backtest does not see ahead. */
    private double[] column(int column, int first, List<String> notes) {
        int known = known();
        int end = cells.size();
        while (end > known && Double.isNaN(cells.get(end - 1)[column])) {
            end--;
        }
        double[] numbers = cells.subList(first, end).stream()
                .mapToDouble(row -> row[column])
                .toArray();
        int[] empty = IntStream.range(0, numbers.length)
                .filter(at -> Double.isNaN(numbers[at]))
                .toArray();
        if (2 * empty.length > numbers.length) {
            throw new IllegalArgumentException("over half of the cells of " + columns.get(column) + " are empty");
        }
        int gapEnd = 0;
        boolean isLong = false;
        for (int at : empty) {
            if (at >= gapEnd) {
                gapEnd = at;
                while (gapEnd < numbers.length && Double.isNaN(numbers[gapEnd])) {
                    gapEnd++;
                }
                isLong = 4 * (gapEnd - at) >= season;
            }
            numbers[at] = numbers[at - (isLong && at >= season ? season : 1)];
        }
        if (empty.length > 0) {
            notes.add(columns.get(column) + " is empty in " + empty.length + (empty.length == 1 ? " row" : " rows")
                    + ", first at " + times.get(first + empty[0]) + "; earlier numbers were used");
        }
        return numbers;
    }
}
