package org.calx.index.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.index.DecimalMicros;
import org.calx.index.input.InputException;
import org.calx.index.power.PowerZone;
import org.calx.index.print.PrintLog;
import org.calx.index.print.PrintLogReader;

/** Reads the values that contracts may settle on. Those that await the committee, or rest on generated inputs, are left out. */
public final class IndexValues {
    private static final int STATUS = 6;

    private IndexValues() {}

    /** The standing prints of a folder's signed log. @throws InputException if the log is broken */
    public static List<IndexValue> ofPrints(Path folder) throws IOException {
        return ofPrints(folder, false);
    }

    /** The same; a rehearsal may also take generated values. */
    public static List<IndexValue> ofPrints(Path folder, boolean withGenerated) throws IOException {
        if (!Files.exists(folder.resolve(PrintLog.FILE))) {
            return List.of();
        }
        PrintLogReader log = PrintLogReader.read(folder.resolve(PrintLog.FILE));
        if (!log.faults().isEmpty()) {
            throw new InputException(
                    folder.resolve(PrintLog.FILE) + ": " + log.faults().getFirst());
        }
        return log.standing().entrySet().stream()
                .flatMap(print -> value(print.getKey() + "," + print.getValue(), withGenerated).stream())
                .toList();
    }

    /** The figures that a run has computed into a folder, printed or not. */
    public static List<IndexValue> ofFixings(Path folder) throws IOException {
        return ofFixings(folder, false);
    }

    /** The same; a rehearsal may also take generated values. */
    public static List<IndexValue> ofFixings(Path folder, boolean withGenerated) throws IOException {
        try (Stream<String> lines = Files.lines(folder.resolve("fixings.csv"))) {
            return lines.skip(1)
                    .flatMap(line -> value(line, withGenerated).stream())
                    .toList();
        }
    }

    /** @param line {@code date,index,value,contributors,low,high,status} */
    private static Optional<IndexValue> value(String line, boolean withGenerated) {
        String[] cells = line.split(",", -1);
        if (cells[STATUS].startsWith("committee") || !withGenerated && cells[STATUS].endsWith("-generated")) {
            return Optional.empty();
        }
        return Optional.of(new IndexValue(
                cells[1],
                LocalDate.parse(cells[0]),
                DecimalMicros.parse(cells[2]).orElseThrow(),
                Integer.parseInt(cells[3])));
    }

    /** German base and peak of the days that the files cover completely. @throws InputException if a file cannot be read */
    public static List<IndexValue> ofPower(List<Path> files, Consumer<String> notices) {
        return ZoneValues.of(PowerZone.DEFAULT, files, notices);
    }
}
