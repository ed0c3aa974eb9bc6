package org.calx.index.input;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.calx.table.Columns;

/** Reads any small table, CSV or Parquet, row by row. */
public final class TableReader {
    private TableReader() {}

    /** Takes one row. */
    public interface Sink {
        /** @param row data row from 1 */
        void accept(List<String> header, long row, String[] cells);
    }

    /** As {@link #read(Path, long, Consumer, Sink)}, of a file that a program wrote: nothing is left out, nobody is told. */
    public static void read(Path file, long mostRows, Sink sink) {
        read(file, mostRows, _ -> {}, sink);
    }

    /**
     * Gives all rows to the sink with these columns alone, whatever their order in the file.
     *
     * @throws InputException as {@link #read(Path, long, Consumer, Sink)}, and if a column is missing
     */
    public static void readColumns(
            Path file, List<String> columns, long mostRows, Consumer<String> notices, Sink sink) {
        int[] places = new int[columns.size()];
        read(file, mostRows, notices, (header, row, cells) -> {
            if (row == 1) {
                find(file, header, columns, places);
                List<String> others = new ArrayList<>(header);
                Arrays.stream(places).forEach(at -> others.remove(header.get(at)));
                if (!others.isEmpty()) {
                    notices.accept(file + ": takes no part: column " + String.join(", ", others));
                }
            }
            String[] chosen = new String[places.length];
            Arrays.setAll(chosen, at -> cells[places[at]]);
            sink.accept(columns, row, chosen);
        });
    }

    /**
     * Finds columns by their names.
     *
     * @param places takes the place of each in the header
     * @throws InputException if one is missing
     */
    public static void find(Path file, List<String> header, List<String> columns, int[] places) {
        Columns named = new Columns(header);
        try {
            for (int at = 0; at < places.length; at++) {
                places[at] = named.needed(columns.get(at));
            }
        } catch (IllegalArgumentException e) {
            throw new InputException(file + ": " + e.getMessage() + "; needed are " + String.join(",", columns), e);
        }
    }

    /**
     * Gives all rows to the sink.
     *
     * @param notices takes what is left out, a line each
     * @throws InputException if the file is absent, cannot be read, has too many rows or a row of the wrong length
     */
    public static void read(Path file, long mostRows, Consumer<String> notices, Sink sink) {
        try (Rows rows = Rows.open(file)) {
            List<String> header = rows.header();
            long row = 0;
            for (String[] cells = rows.next(); cells != null; cells = rows.next()) {
                row++;
                if (cells.length != header.size()) {
                    throw new InputException(file + ", row " + row + ": " + cells.length
                            + " cells where the header has " + header.size());
                }
                if (row > mostRows) {
                    throw new InputException(file + " has more than " + mostRows + " rows");
                }
                sink.accept(header, row, cells);
            }
            rows.leftOut().forEach(left -> notices.accept(file + ": " + left));
        } catch (IOException e) {
            throw new InputException(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
