package org.calx.index.input;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.calx.annotation.Internal;
import org.calx.api.internal.file.Unchecked;
import org.calx.index.internal.rows.RejectedRow;
import org.calx.model.SpreadsheetCell;
import org.calx.table.LeftOut;

/** What was refused and what was adjusted, row by row, as {@code file,row,reason}. */
public final class RowLog implements AutoCloseable {
    private static final long NO_LINES = -1;
    private static final Teller NOBODY = (_, _, _, _) -> {};

    private final List<String> files;
    private final Writer refused;
    private final Writer adjusted;
    private final Teller teller;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final long[] linesAbove;
    private Consumer<String> warnings = _ -> {};
    private Consumer<RejectedRow> rejections = _ -> {};
    private BiConsumer<Observation, String> outliers = (_, _) -> {};

    /** Is told each row that is refused or adjusted. */
    public interface Teller {
        void tell(boolean refused, int file, long row, String reason);
    }

    /** A log in a folder: {@code rejected.csv} and {@code adjusted.csv}. */
    public RowLog(Path folder, List<Path> inputs) throws IOException {
        this(
                inputs,
                Files.newBufferedWriter(folder.resolve("rejected.csv")),
                Files.newBufferedWriter(folder.resolve("adjusted.csv")),
                NOBODY);
    }

    private RowLog(List<Path> inputs, Writer refused, Writer adjusted, Teller teller) throws IOException {
        this.files = inputs.stream()
                .map(path -> SpreadsheetCell.write(path.getFileName().toString()))
                .toList();
        this.linesAbove = new long[files.size()];
        this.refused = refused;
        this.adjusted = adjusted;
        this.teller = teller;
        refused.write("file,row,reason\n");
        adjusted.write("file,row,reason\n");
    }

    /** A log that only counts. */
    public static RowLog counting(List<Path> inputs) {
        return telling(inputs, NOBODY);
    }

    /** A log that writes nothing and tells. */
    public static RowLog telling(List<Path> inputs, Teller teller) {
        return Unchecked.get(() -> new RowLog(inputs, Writer.nullWriter(), Writer.nullWriter(), teller));
    }

    /** Sends the warnings about rows that take part unchanged to a consumer; without one they are dropped. */
    public RowLog warningTo(Consumer<String> consumer) {
        warnings = consumer;
        return this;
    }

    /** Also sends the observations that cannot be read to a consumer. Internal: not a supported API. */
    public RowLog rejectingTo(Consumer<RejectedRow> consumer) {
        rejections = consumer;
        return this;
    }

    /** Also sends each observation whose price is implausible to a consumer, with the cause. */
    @Internal
    public RowLog outliersTo(BiConsumer<Observation, String> consumer) {
        outliers = consumer;
        return this;
    }

    /** Rejects an observation because its price is implausible. */
    @Internal
    public void rejectOutlier(Observation row, String cause, String detail) {
        refuse(row.file(), row.row(), cause, detail);
        outliers.accept(row, cause);
    }

    void reject(int file, RejectedRow rejected) {
        refuse(file, rejected.row(), rejected.cause(), rejected.detail());
        rejections.accept(rejected);
    }

    /** Reports something doubtful about a row, without rejecting or changing it. */
    public void warn(int file, long row, String warning) {
        warnings.accept(place(file, row) + ": " + warning);
    }

    /** Keeps the reason for which a row takes no part. */
    public void refuse(int file, long row, String cause, String detail) {
        write(refused, file, row, cause, detail);
    }

    /** Keeps what was changed in a row that takes part. */
    public void adjust(int file, long row, String cause, String detail) {
        write(adjusted, file, row, cause, detail);
    }

    /** Is told on which line a row stands; 0 if it stands on none. */
    void place(int file, long row, long line) {
        long above = line - row;
        boolean isFirst = row == 1;
        linesAbove[file] = line > 0 && (isFirst || above == linesAbove[file]) ? above : NO_LINES;
    }

    /** Where a row stands, for messages: its file and line, or its number where a row takes several lines or none; the file alone for row 0. */
    public String place(int file, long row) {
        if (row == 0) {
            return files.get(file);
        }
        boolean hasLine = linesAbove[file] != NO_LINES;
        return files.get(file) + (hasLine ? ", line " + (row + linesAbove[file]) : ", row " + row);
    }

    /** Keeps a line of a text file that was no row, such as a title above the header. */
    void leaveOut(int file, LeftOut left) {
        counts.merge("no row", 1L, Long::sum);
        teller.tell(true, file, 0, left.toString());
        write(refused, file, "0", "no row: " + left);
    }

    private void write(Writer out, int file, long row, String cause, String detail) {
        counts.merge(cause, 1L, Long::sum);
        String reason = detail.isEmpty() ? cause : cause + ": " + detail;
        teller.tell(out == refused, file, row, reason);
        write(out, file, Long.toString(row), reason);
    }

    private void write(Writer out, int file, String row, String reason) {
        Unchecked.run(() -> out.write(files.get(file) + "," + row + ",\"" + reason.replace("\"", "'") + "\"\n"));
    }

    /** Rows by cause. */
    public SequencedMap<String, Long> counts() {
        return counts;
    }

    @Override
    public void close() throws IOException {
        refused.close();
        adjusted.close();
    }
}
