package org.calx.index.forecast;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.calx.index.times.SeriesClock;
import org.calx.table.TableTime;

/** The rows of one series as a file has them. */
final class SeriesRows {
    private final List<String> columns;
    private final List<String> times = new ArrayList<>();
    private final List<double[]> cells = new ArrayList<>();
    private final List<TableTime> moments = new ArrayList<>();
    private final List<Long> numbers = new ArrayList<>();

    /** @param columns the values', then those of the factors */
    SeriesRows(List<String> columns) {
        this.columns = columns;
    }

    /**
     * Takes a row.
     *
     * @param written the time as the file writes it
     * @param time what it means; null in a file without times
     * @param row the value, NaN if it is still to come, and the factors
     * @param number of the row in the file, from 1
     */
    void add(String written, TableTime time, double[] row, long number) {
        moments.add(time);
        numbers.add(number);
        times.add(written);
        cells.add(row);
    }

    List<String> columns() {
        return columns;
    }

    int size() {
        return cells.size();
    }

    String time(int row) {
        return times.get(row);
    }

    double[] cells(int row) {
        return cells.get(row);
    }

    /** The number of a row in the file, from 1. */
    long number(int row) {
        return numbers.get(row);
    }

    SeriesClock clock(ZoneId zone) {
        return SeriesClock.of(moments, zone);
    }
}
