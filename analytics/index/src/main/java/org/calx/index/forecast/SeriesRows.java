package org.calx.index.forecast;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.calx.table.TableTime;

/** The rows of one series as a file has them. */
final class SeriesRows {
    private final List<String> columns;
    private final List<String> times = new ArrayList<>();
    private final List<double[]> cells = new ArrayList<>();
    private long[] seconds = new long[64];
    private boolean isUniversal;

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
     */
    void add(String written, TableTime time, boolean isUtc, double[] row) {
        if (cells.size() == seconds.length) {
            seconds = Arrays.copyOf(seconds, 2 * seconds.length);
        }
        if (time != null) {
            LocalDateTime start = time.start();
            seconds[cells.size()] = start.toEpochSecond(time.offset() == null ? ZoneOffset.UTC : time.offset());
            isUniversal = isUtc || time.offset() != null;
        }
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

    /** Seconds since 1970 of each row, in universal time or by the local clock. */
    long[] seconds() {
        return Arrays.copyOf(seconds, cells.size());
    }

    boolean isUniversal() {
        return isUniversal;
    }
}
