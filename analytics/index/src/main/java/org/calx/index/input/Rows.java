package org.calx.index.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.calx.table.LeftOut;

/** The rows of one file, read forwards once. */
interface Rows extends AutoCloseable {

    /** Opens a file by its name: {@code .parquet}, or by what it begins with. */
    static Rows open(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new InputException("there is no file " + file);
        }
        String start = firstBytes(file);
        if (file.toString().endsWith(".parquet") || start.startsWith("PAR1")) {
            return ParquetRows.open(file);
        }
        if (start.contains(OmieReportRows.TITLE)) {
            return new OmieReportRows(file);
        }
        return start.contains(OmieRows.TITLE) ? new OmieRows(file) : CsvRows.open(file);
    }

    /** Opens a wide file of which few columns are needed. The others may be missing, or hold a placeholder. */
    static Rows open(Path file, Predicate<String> isNeeded) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new InputException("there is no file " + file);
        }
        return firstBytes(file).startsWith("PAR1")
                ? ParquetRows.open(file, isNeeded)
                : CsvRows.open(file).only(isNeeded);
    }

    /** Enough for a byte-order mark and a title. */
    private static String firstBytes(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            return new String(bytes.readNBytes(OmieReportRows.TITLE.length() + 4), StandardCharsets.ISO_8859_1);
        }
    }

    List<String> header();

    /** The header before any column was mapped to another name. */
    default List<String> writtenHeader() {
        return header();
    }

    /** For a reader that converts units: the header's names then lack those of {@link #units}. */
    default Rows withUnitsApart() {
        return this;
    }

    /** By column, the unit in a line below the header; empty for none. */
    default List<String> units() {
        return Collections.nCopies(header().size(), "");
    }

    /** The lines above the header. */
    default List<String> titles() {
        return List.of();
    }

    /** The cells of the next row as text, absent ones empty; null at the end. A row may have the wrong number of cells. */
    String[] next() throws IOException;

    /** The line of the last row, from 1; 0 where a file has no lines. */
    default long line() {
        return 0;
    }

    /** What has been passed over so far though it holds something, such as a title. */
    default List<LeftOut> leftOut() {
        return List.of();
    }

    @Override
    void close() throws IOException;
}
