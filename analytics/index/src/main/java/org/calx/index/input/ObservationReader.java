package org.calx.index.input;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.calx.table.TableFault;
import org.calx.table.TableRows;
import org.calx.table.internal.Accelerators;

/** Reads files row by row: each row becomes an observation or leaves its reason in the log. */
public final class ObservationReader {
    /** Most input files of one run. */
    public static final int MAX_FILES = 1_000;

    private ObservationReader() {}

    /**
     * Reads all files in order; {@link Decisions} and {@link SideInputs} among them are passed over.
     *
     * @return rows read
     * @throws InputException if a file is absent, cannot be read or has columns that no mapping knows
     */
    public static long read(List<Path> files, RowLog log, Consumer<Observation> sink) {
        if (files.size() > MAX_FILES) {
            throw new InputException("at most " + MAX_FILES + " input files");
        }
        long rows = 0;
        Accelerators accelerators = SideInputs.accelerators(files);
        for (int file = 0; file < files.size(); file++) {
            rows += readFile(file, files.get(file), log, sink, accelerators);
        }
        return rows;
    }

    private static long readFile(
            int file, Path path, RowLog log, Consumer<Observation> sink, Accelerators accelerators) {
        try (Rows rows = Rows.open(path)) {
            return readRows(file, path, rows, log, sink, accelerators);
        } catch (IOException e) {
            throw new InputException(path + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Reads the rows of a CSV text.
     *
     * @param name names the text in messages
     * @return rows read
     */
    public static long readText(Path name, String text, RowLog log, Consumer<Observation> sink) {
        try (Rows rows = CsvRows.ofText(name, text)) {
            return readRows(0, name, rows, log, sink, Accelerators.builtIn());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The cells of one line of CSV. */
    public static String[] cells(Path name, String line) {
        try {
            return TableRows.cells(name.toString(), line);
        } catch (TableFault e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    private static long readRows(
            int file, Path path, Rows rows, RowLog log, Consumer<Observation> sink, Accelerators accelerators)
            throws IOException {
        if (Decisions.isHeader(rows.header()) || SideInputs.isHeader(rows.header())) {
            while (rows.next() != null) {
                // Only what is no row is of interest here.
            }
            rows.leftOut().forEach(left -> log.leaveOut(file, left));
            return 0;
        }
        Mapping mapping = mapping(path, rows.header()).of(path);
        RowParser parser = new RowParser(mapping, rows.header(), file, log, accelerators);
        long row = 0;
        for (String[] cells = rows.next(); cells != null; cells = rows.next()) {
            row++;
            log.place(file, row, rows.line());
            try {
                sink.accept(parser.parse(row, cells));
            } catch (RowFault fault) {
                log.refuse(file, row, fault.faultCause(), fault.getMessage());
            }
        }
        rows.leftOut().forEach(left -> log.leaveOut(file, left));
        return row;
    }

    private static Mapping mapping(Path path, List<String> header) {
        try {
            return Mapping.forHeader(header).orElseThrow(() -> unknown(path, header));
        } catch (IllegalArgumentException e) {
            throw new InputException(path + ": " + e.getMessage(), e);
        }
    }

    private static InputException unknown(Path path, List<String> header) {
        String known = Mapping.builtIn().stream().map(Mapping::toString).collect(Collectors.joining("; "));
        return new InputException(path + " has the columns " + String.join(",", header)
                + ", which no mapping knows; the mappings are " + known);
    }
}
