package org.calx.index.input;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.calx.table.LeftOut;

/** The rows of a user's file, text in any form that {@code docs/reference/input-files.md} names or Parquet, read forwards once. */
public final class UserTable {
    private static final Set<String> ABSENT = Set.of("", "-", "n/e", "n/a", "na", "nan", "null");
    private static final int LONGEST_ABSENT = 4;

    private final Path file;
    private final Rows rows;
    private long row;

    private UserTable(Path file, Rows rows) {
        this.file = file;
        this.rows = rows;
    }

    /** What is done with an open table. */
    public interface Work<T> {
        T with(UserTable table) throws IOException;
    }

    /** As {@link #read(Path, Consumer, Work)} for a first look: what is left out is told when the file is read whole. */
    public static <T> T read(Path file, Work<T> work) {
        return read(file, _ -> {}, work);
    }

    /**
     * Opens a file, works on it and closes it.
     *
     * @param notices takes what was left out, a line each
     * @throws InputException with file, row and reason if it cannot be used
     */
    public static <T> T read(Path file, Consumer<String> notices, Work<T> work) {
        return read(file, () -> Rows.open(file), notices, work);
    }

    /** As {@link #read(Path, Consumer, Work)}, but a table with a column for each period or day gives one row for each price. */
    public static <T> T readUnpivoted(Path file, Consumer<String> notices, Work<T> work) {
        return read(file, () -> UnpivotedRows.open(file), notices, work);
    }

    /**
     * As {@link #read(Path, Consumer, Work)}, for a wide table of which few columns are needed. A nested Parquet column is named by its
     * path, such as {@code sku.description}, and the numbers in a list are summed.
     */
    public static <T> T readColumns(Path file, Predicate<String> isNeeded, Consumer<String> notices, Work<T> work) {
        return read(file, () -> Rows.open(file, isNeeded), notices, work);
    }

    private interface Opener {
        Rows open() throws IOException;
    }

    private static <T> T read(Path file, Opener opener, Consumer<String> notices, Work<T> work) {
        try (Rows rows = opener.open()) {
            T result = work.with(new UserTable(file, rows));
            rows.leftOut().forEach(left -> notices.accept(file + ": " + left));
            return result;
        } catch (IOException e) {
            throw new InputException(file + " cannot be read: " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new InputException(file + ": " + e.getMessage(), e);
        }
    }

    /** Whether a cell says that there is no value: empty, {@code -}, {@code n/e} and the like. */
    public static boolean isAbsent(String cell) {
        return cell.length() <= LONGEST_ABSENT && ABSENT.contains(cell.toLowerCase(Locale.ROOT));
    }

    /** The names of the columns as the file writes them. */
    public List<String> header() {
        return rows.header();
    }

    /** The header before any column was mapped to another name. */
    public List<String> writtenHeader() {
        return rows.writtenHeader();
    }

    /** By column, the unit in a line below the header; empty for none. */
    public List<String> units() {
        return rows.units();
    }

    /** The lines above the header. */
    public List<String> titles() {
        return rows.titles();
    }

    /** Returns the lines that have been left out so far. */
    public List<LeftOut> leftOut() {
        return rows.leftOut();
    }

    /** The cells of the next row, absent ones empty and numbers with a decimal point; null at the end. */
    public String[] next() throws IOException {
        String[] cells = rows.next();
        if (cells == null) {
            return null;
        }
        row++;
        int width = header().size();
        if (cells.length == width - 1
                && (header().getLast().startsWith("BZN|") || header().getLast().startsWith("Percent"))) {
            // The rows of ENTSO-E's old export lack the last column, and so do the totals of Google's Reports.
            String[] whole = Arrays.copyOf(cells, width);
            whole[width - 1] = "";
            return whole;
        }
        if (cells.length != width) {
            throw fault(cells.length + " cells where the header has " + width);
        }
        return cells;
    }

    /** The cells of one column, from a row that has been given to the last. */
    public Iterator<String> column(int column, String[] from) {
        return StreamSupport.stream(rows(from).spliterator(), false)
                .map(cells -> cells[column])
                .iterator();
    }

    /** The cells of a later row. @param wanted from 1, the header not counted */
    String[] skipTo(long wanted) throws IOException {
        String[] cells = next();
        while (cells != null && row < wanted) {
            cells = next();
        }
        return cells;
    }

    /** A row that has been given and all after it; they can be iterated once. */
    public Iterable<String[]> rows(String[] from) {
        return () -> new Iterator<>() {
            private String[] cells = from;

            @Override
            public boolean hasNext() {
                return cells != null;
            }

            @Override
            public String[] next() {
                if (cells == null) {
                    throw new NoSuchElementException();
                }
                String[] given = cells;
                try {
                    cells = UserTable.this.next();
                } catch (IOException e) {
                    throw new InputException(file + " cannot be read: " + e.getMessage(), e);
                }
                return given;
            }
        };
    }

    /** The number of the last row given, from 1, the header not counted. */
    public long row() {
        return row;
    }

    /** The refusal of the last row given. */
    public InputException fault(String reason) {
        String line = rows.line() > 0 ? " (line " + rows.line() + ")" : "";
        return new InputException(file + ", row " + row + line + ": " + reason);
    }
}
