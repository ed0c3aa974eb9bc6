package org.calx.index.forecast;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.calx.index.input.InputException;
import org.calx.index.input.UserTable;
import org.calx.table.Columns;

/** The demand of a job trace: the mean GPUs in use in each hour, if every job had started when it was submitted. */
public final class JobDemand {
    private static final double HOUR_SECONDS = 3_600;
    private static final int MAX_HOURS = 100_000;
    private static final List<String> COLUMNS = List.of("submit_s", "duration_s", "gpus");

    private JobDemand() {}

    /**
     * The whole hours from the first submission to the last; later ones lack the jobs that were still to come.
     *
     * @throws InputException if the file is no such trace
     */
    public static SeriesFile.Series read(Path file) {
        List<double[]> jobs = UserTable.read(file, table -> {
            Columns columns = new Columns(table.header());
            int[] places = COLUMNS.stream()
                    .mapToInt(name -> SeriesColumns.needed(file, columns, name))
                    .toArray();
            List<double[]> rows = new ArrayList<>();
            for (String[] cells = table.next(); cells != null; cells = table.next()) {
                String[] row = cells;
                double[] job = Arrays.stream(places)
                        .mapToDouble(at -> SeriesFile.number(table, row[at]))
                        .toArray();
                if (job[1] < 0 || job[2] < 0 || rows.size() == SeriesFile.MAX_VALUES) {
                    throw table.fault("a trace has up to " + SeriesFile.MAX_VALUES
                            + " jobs, with durations and GPUs of 0 or more");
                }
                rows.add(job);
            }
            return rows;
        });
        double first = jobs.stream().mapToDouble(job -> job[0]).min().orElse(0);
        double span = (jobs.stream().mapToDouble(job -> job[0]).max().orElse(0) - first) / HOUR_SECONDS;
        if (span > MAX_HOURS) {
            throw new InputException(file + " spans more than " + MAX_HOURS + " hours; submit_s is in seconds");
        }
        int hours = (int) span;
        double[] changes = new double[hours + 2];
        for (double[] job : jobs) {
            add(changes, (job[0] - first) / HOUR_SECONDS, job[2]);
            add(changes, (job[0] + job[1] - first) / HOUR_SECONDS, -job[2]);
        }
        Arrays.parallelPrefix(changes, Double::sum);
        List<String> times =
                IntStream.range(0, hours).mapToObj(hour -> "hour " + hour).toList();
        return new SeriesFile.Series(times, Arrays.copyOf(changes, hours), Map.of(), Steps.UNKNOWN, List.of());
    }

    /** A change counts in its own hour for the rest of that hour, and in full from the next. */
    private static void add(double[] changes, double hour, double gpus) {
        if (hour < changes.length - 1) {
            int whole = (int) hour;
            changes[whole] += gpus * (whole + 1 - hour);
            changes[whole + 1] += gpus * (hour - whole);
        }
    }
}
