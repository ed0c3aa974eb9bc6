package org.calx.index.input;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.calx.table.TableFault;
import org.calx.table.TableRows;
import org.calx.table.internal.Accelerators;

/** Reads files row by row: each row becomes an observation or leaves its reason in the log. */
public final class ObservationReader {
    /** Most input files of one run. */
    public static final int MAX_FILES = 1_000;

    /** The mappings of files in which one row can change the meaning of another, so that they are read twice. */
    private static final Set<String> WITH_BARE_NAMES = Set.of("gpu-rental-open", "price-list", "skypilot-catalogue");

    /** Opens an input from its start. */
    private interface Input {
        Rows open() throws IOException;
    }

    private ObservationReader() {}

    /**
     * Reads all files in order; {@link Decisions} and {@link SideInputs} among them are passed over.
     *
     * @return rows read
     * @throws InputException if a file is absent, cannot be read or has columns that no mapping knows
     */
    public static long read(List<Path> files, RowLog log, Consumer<Observation> sink) {
        return read(files, false, log, sink);
    }

    /**
     * Reads all files in order.
     *
     * @param resolvesNames whether ambiguous names of models and places are resolved, as from {@code calx-3} on
     * @return rows read
     */
    public static long read(List<Path> files, boolean resolvesNames, RowLog log, Consumer<Observation> sink) {
        return read(files, resolvesNames, false, log, sink);
    }

    /**
     * Reads all files in order.
     *
     * @param hasLatestNames whether the second edition of models and regions applies, as from {@code calx-4} on
     * @return rows read
     */
    public static long read(
            List<Path> files, boolean resolvesNames, boolean hasLatestNames, RowLog log, Consumer<Observation> sink) {
        if (files.size() > MAX_FILES) {
            throw new InputException("at most " + MAX_FILES + " input files");
        }
        long rows = 0;
        Accelerators accelerators = SideInputs.accelerators(files);
        for (int file = 0; file < files.size(); file++) {
            rows += readFile(
                    file, files.get(file), log, sink, accelerators, new OfferNames(resolvesNames, hasLatestNames));
        }
        return rows;
    }

    private static long readFile(
            int file, Path path, RowLog log, Consumer<Observation> sink, Accelerators accelerators, OfferNames names) {
        try (Rows rows = Rows.open(path)) {
            if (!Decisions.isHeader(rows.header())
                    && !SideInputs.isHeader(rows.header())
                    && WITH_BARE_NAMES.contains(mapping(path, rows.header()).name())) {
                preview(path, () -> Rows.open(path), accelerators, names);
            }
            return readRows(file, path, rows, log, sink, accelerators, names);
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
        return readText(name, text, false, log, sink);
    }

    /**
     * Reads the rows of a CSV text.
     *
     * @param resolvesNames whether ambiguous names of models and places are resolved, and the text's separator and decimals detected
     * @return rows read
     */
    public static long readText(Path name, String text, boolean resolvesNames, RowLog log, Consumer<Observation> sink) {
        try (Rows rows = resolvesNames ? CsvRows.ofAnyText(name, text) : CsvRows.ofText(name, text)) {
            OfferNames names = new OfferNames(resolvesNames, false);
            if (resolvesNames) {
                preview(name, () -> CsvRows.ofAnyText(name, text), Accelerators.builtIn(), names);
            }
            return readRows(0, name, rows, log, sink, Accelerators.builtIn(), names);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void preview(Path path, Input input, Accelerators accelerators, OfferNames names)
            throws IOException {
        names.setPreview(true);
        try (Rows rows = input.open()) {
            readRows(0, path, rows, RowLog.counting(List.of(path)), _ -> {}, accelerators, names);
        }
        names.setPreview(false);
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
            int file,
            Path path,
            Rows rows,
            RowLog log,
            Consumer<Observation> sink,
            Accelerators accelerators,
            OfferNames names)
            throws IOException {
        if (Decisions.isHeader(rows.header()) || SideInputs.isHeader(rows.header())) {
            while (rows.next() != null) {
                // Only what is no row is of interest here.
            }
            rows.leftOut().forEach(left -> log.leaveOut(file, left));
            return 0;
        }
        Mapping mapping = mapping(path, rows.header()).of(path);
        RowParser parser = new RowParser(mapping, rows.header(), file, log, accelerators, names);
        long row = 0;
        for (String[] cells = rows.next(); cells != null; cells = rows.next()) {
            row++;
            log.place(file, row, rows.line());
            try {
                sink.accept(parser.parse(row, cells));
            } catch (RowFault fault) {
                log.reject(file, fault.at(row));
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
