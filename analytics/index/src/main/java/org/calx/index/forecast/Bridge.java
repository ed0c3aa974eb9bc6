package org.calx.index.forecast;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
                filled[column] = isLong ? cells.get(earlier)[column] : onLine;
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
                java.util.stream.IntStream.range(0, row.length)
                        .mapToDouble(column -> (first[column] + row[column]) / 2)
                        .toArray());
    }

    SeriesFile.Series series(Steps steps, List<String> notes) {
        int known = known();
        double[][] all = new double[columns.size()][cells.size()];
        for (int row = 0; row < cells.size(); row++) {
            for (int column = 0; column < all.length; column++) {
                all[column][row] = cells.get(row)[column];
            }
        }
        if (Arrays.stream(all[0], 0, known).anyMatch(Double::isNaN)) {
            throw new IllegalArgumentException("a value after a row without one");
        }
        Map<String, double[]> factors = new LinkedHashMap<>();
        for (int column = 1; column < all.length; column++) {
            factors.put(columns.get(column), all[column]);
        }
        return new SeriesFile.Series(times, Arrays.copyOf(all[0], known), factors, steps, notes);
    }
}
