package org.calx.venue.internal.collect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.api.internal.file.StrictFiles;
import org.calx.index.DecimalMicros;
import org.calx.index.input.ObservationCsv;
import org.calx.index.input.ObservationReader;
import org.calx.index.print.PrintState;
import org.calx.index.venue.IndexValue;
import org.calx.support.AtomicFile;
import org.calx.venue.internal.collect.Source.Prices;

/** A collector's files in the folder of prices. There is one a month, because the index reads at most 1,000 files. */
final class CollectedFiles {
    private static final int MONTH_LENGTH = "2026-07".length();

    private final Path folder;
    private final String prefix;
    private final Prices prices;

    CollectedFiles(Path pricesFolder, CollectorSettings settings) {
        prices = settings.prices;
        prefix = "collected-" + settings.name() + "-";
        folder = switch (prices) {
            case GPU -> pricesFolder;
            case POWER -> pricesFolder.resolve("power");
            case BENCHMARK -> pricesFolder.resolve("benchmarks");
        };
    }

    /**
     * Stores lines. They replace those of the same day, provider and region until the day is final; after that only a missing day is added,
     * so that a source cannot restate history.
     *
     * @param keptThrough stored GPU prices up to this day count as final; null for none
     */
    void merge(List<String> lines, ZonedDateTime now, LocalDate keptThrough) throws IOException {
        Map<String, List<String>> months =
                lines.stream().collect(Collectors.groupingBy(line -> line.substring(0, MONTH_LENGTH)));
        for (Map.Entry<String, List<String>> month : months.entrySet()) {
            Path file = folder.resolve(prefix + month.getKey() + ".csv");
            List<String> before = read(file);
            Set<LocalDate> closed = before.stream()
                    .map(CollectedFiles::day)
                    .filter(day -> prices == Prices.GPU && keptThrough != null && !day.isAfter(keptThrough)
                            || PrintState.at(day, now.toInstant(), now.getZone())
                                    .equals(Optional.of(PrintState.FINAL)))
                    .collect(Collectors.toSet());
            List<String> added = month.getValue().stream()
                    .filter(line -> !closed.contains(day(line)))
                    .toList();
            Set<String> replaced = added.stream().map(this::part).collect(Collectors.toSet());
            List<String> after = Stream.concat(
                            before.stream().filter(line -> !replaced.contains(part(line))), added.stream())
                    .sorted(Comparator.comparing(this::part))
                    .toList();
            if (!after.equals(before)) {
                AtomicFile.write(
                        file, Batch.header(prices) + "\n" + String.join("\n", after) + "\n", AtomicFile.Sync.FULL);
            }
        }
    }

    /** A later answer that lacks a provider or a region leaves its earlier rows of the day. */
    private String part(String line) {
        if (prices != Prices.GPU) {
            return line.substring(0, Batch.DAY_LENGTH);
        }
        String[] cells = ObservationReader.cells(folder, line);
        return cells[0] + "," + cells[ObservationCsv.PROVIDER] + "," + cells[Batch.OFFER_COLUMNS.indexOf("region")];
    }

    /** The last day that has prices. */
    Optional<LocalDate> newestDay() throws IOException {
        List<Path> files = files();
        return files.isEmpty()
                ? Optional.empty()
                : read(files.getLast()).stream().map(CollectedFiles::day).max(Comparator.naturalOrder());
    }

    /** The days without prices from one day until before another, oldest first. Days before the first stored one are not missing. */
    List<LocalDate> missingDays(LocalDate from, LocalDate end) throws IOException {
        List<Path> files = files();
        TreeSet<LocalDate> stored = new TreeSet<>();
        for (Path file : files) {
            if (file.equals(files.getFirst())
                    || file.getFileName().toString().compareTo(prefix + YearMonth.from(from)) > 0) {
                read(file).forEach(line -> stored.add(day(line)));
            }
        }
        return from.datesUntil(end)
                .filter(day -> stored.lower(day) != null && !stored.contains(day))
                .toList();
    }

    /** The values of an outside benchmark. */
    List<IndexValue> values(String name) throws IOException {
        List<IndexValue> values = new ArrayList<>();
        for (Path file : files()) {
            for (String line : read(file)) {
                long micros = DecimalMicros.parse(line.substring(line.indexOf(',') + 1))
                        .orElseThrow(() -> new IOException(file + " has no price in the line " + line));
                values.add(new IndexValue(name, day(line), micros, 1));
            }
        }
        return values;
    }

    private List<Path> files() throws IOException {
        return Files.isDirectory(folder) ? StrictFiles.list(folder, prefix + "\\d{4}-\\d\\d\\.csv") : List.of();
    }

    private static List<String> read(Path file) throws IOException {
        List<String> lines = StrictFiles.exists(file) ? Files.readAllLines(file) : List.of();
        List<String> rows =
                lines.stream().skip(1).filter(line -> !line.isBlank()).toList();
        if (!rows.stream().allMatch(line -> line.matches("\\d{4}-\\d\\d-\\d\\d[,T].*"))) {
            throw new IOException(file + " has a line without a date; restore it with calx index rebuild");
        }
        return rows;
    }

    static LocalDate day(String line) {
        return LocalDate.parse(line.substring(0, Batch.DAY_LENGTH));
    }
}
