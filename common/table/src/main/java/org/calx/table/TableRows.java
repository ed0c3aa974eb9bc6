package org.calx.table;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.table.internal.ColumnMap;

/**
 * The rows of a text table, read forwards once, in memory that does not grow with the file. The separator, the decimal sign and the
 * header are found in its first lines ({@code docs/reference/input-files.md}).
 */
public final class TableRows implements AutoCloseable {
    private static final int FIRST_CHARACTERS = 1 << 16;
    private static final int MOST_LEFT_OUT = 20;

    private final String name;
    private final Reader text;
    private final CellScanner scanner;
    private final TableForm form;
    private final Decimals decimals;
    private final Columns columns;
    private final List<Comment> comments = new ArrayList<>();
    private final List<LeftOut> leftOut = new ArrayList<>();
    private final List<String> titles = new ArrayList<>();
    private final List<String> writtenNames;
    private final List<String> namesWithoutUnits;
    private final List<String> units;
    private final long headerLine;
    /** By column, the power of ten that its header gives its numbers. */
    private final int[] scaleDigits;

    private long lastLeftOut;
    private long moreLeftOut;

    /**
     * A line that begins with #.
     *
     * @param line from 1
     * @param text the whole line
     */
    public record Comment(long line, String text) {}

    /** @param text what follows the first characters; null if nothing does */
    private TableRows(String name, char[] first, int length, Reader text, FirstLines lines) {
        this.name = name;
        this.text = text;
        this.form = lines.form();
        this.decimals = new Decimals(form.decimalSign());
        this.scanner = new CellScanner(name, form.separator(), first, length, text);
        String[] header = header(lines.linesAbove());
        List<String> names = Arrays.asList(header).subList(0, FirstLines.usedWidth(header));
        this.writtenNames = names.stream().map(WideText::unscaled).toList();
        this.headerLine = scanner.line();
        LinesBelow below = lines.below();
        this.units = IntStream.range(0, names.size()).mapToObj(below::unit).toList();
        this.scaleDigits = new int[names.size()];
        Arrays.setAll(scaleDigits, at -> {
            int digits = WideText.digitsOfHeader(names.get(at));
            return digits != 0 ? digits : below.scaleDigits(at);
        });
        List<String> mapped = ColumnMap.apply(names);
        this.namesWithoutUnits = mapped.stream().map(WideText::unscaled).toList();
        this.columns = new Columns(below.units().isEmpty() ? namesWithoutUnits : withUnits(names, mapped, below));
        skipBelow(below.count());
    }

    /** A column can be mapped by its name with or without the unit. */
    private static List<String> withUnits(List<String> names, List<String> mapped, LinesBelow below) {
        List<String> longNames = ColumnMap.apply(IntStream.range(0, names.size())
                .mapToObj(at -> below.withUnit(names.get(at), at))
                .toList());
        return IntStream.range(0, names.size())
                .mapToObj(at -> mapped.get(at).equals(names.get(at)) ? longNames.get(at) : mapped.get(at))
                .map(WideText::unscaled)
                .toList();
    }

    private void skipBelow(int lines) {
        int skipped = 0;
        while (skipped < lines) {
            if (FirstLines.usedWidth(scanner.next()) > 0) {
                leaveOut(scanner.line(), "it belongs to the header");
                skipped++;
            }
        }
    }

    /**
     * Opens a file.
     *
     * @throws TableFault if it is absent, no text or empty
     * @throws IOException if the disk cannot be read
     */
    public static TableRows open(Path file) throws IOException {
        return of(file.toString(), TextFile.open(file));
    }

    /** The rows of a text, which is closed with them; the name stands for it in messages. */
    public static TableRows of(String name, Reader text) throws IOException {
        char[] first = new char[FIRST_CHARACTERS];
        int length = 0;
        try {
            for (int read = 0; read >= 0 && length < first.length; length += Math.max(read, 0)) {
                read = text.read(first, length, first.length - length);
            }
            return new TableRows(name, first, length, text, FirstLines.of(name, first, length, length < first.length));
        } catch (CharacterCodingException _) {
            text.close();
            long ends = new String(first, 0, length).lines().count();
            throw new TableFault(name, Math.max(1, ends), DecodedText.WRONG_BYTES);
        } catch (IOException | RuntimeException e) {
            text.close();
            throw e;
        }
    }

    /** The rows of a text in memory. */
    public static TableRows ofText(String name, String text) {
        char[] all = text.toCharArray();
        return new TableRows(name, all, all.length, null, FirstLines.of(name, all, all.length, true));
    }

    /** The rows of a text in memory that has this form and begins with its header. */
    public static TableRows ofText(String name, String text, TableForm form) {
        return new TableRows(name, text.toCharArray(), text.length(), null, new FirstLines(form, 0, LinesBelow.NONE));
    }

    /** The cells of one line that commas part. */
    public static String[] cells(String name, String line) {
        String[] cells =
                new CellScanner(name, TableForm.PLAIN.separator(), line.toCharArray(), line.length(), null).next();
        return cells == null ? new String[] {""} : cells;
    }

    private String[] header(int linesAbove) {
        int above = 0;
        while (true) {
            String comment = scanner.comment();
            if (comment != null) {
                comments.add(new Comment(scanner.line(), comment));
                continue;
            }
            String[] cells = scanner.next();
            if (cells == null) {
                throw new TableFault(name, 0, "is empty; it needs a header line and rows after it");
            }
            if (FirstLines.usedWidth(cells) == 0) {
                continue;
            }
            if (above == linesAbove) {
                return cells;
            }
            above++;
            // A spreadsheet's own note of the separator is no title.
            if (!cells[0].startsWith("sep=")) {
                leaveOut(scanner.line(), LeftOut.TITLE);
                titles.add(String.join(" ", cells).strip());
            }
        }
    }

    /** Makes a wide table cheaper to read: in later rows, the other columns' cells are only empty or not. */
    public void skipColumnsExcept(int[] needed) {
        boolean[] skipped = new boolean[columns.size()];
        // The first cell tells a note from a row.
        Arrays.fill(skipped, 1, skipped.length, true);
        for (int column : needed) {
            skipped[column] = false;
        }
        scanner.skip(skipped);
    }

    /** The next row, with as many cells as the header has; null at the end. @throws TableFault if it has others */
    public Row next() {
        return checked(nextOfAnyWidth());
    }

    /** As {@link #next()}, but a short row is filled with empty cells. */
    public Row nextPadded() {
        Row row = nextOfAnyWidth();
        if (row == null || row.cells().length >= columns.size()) {
            return checked(row);
        }
        String[] cells = Arrays.copyOf(row.cells(), columns.size());
        Arrays.fill(cells, row.cells().length, cells.length, "");
        return new Row(this, row.line(), cells);
    }

    private Row checked(Row row) {
        int width = columns.size();
        if (row != null && row.cells().length != width) {
            throw row.fault("has " + row.cells().length + " columns, the header has " + width);
        }
        return row;
    }

    /** As {@link #next()}, but a row may have too few or too many cells; empty ones behind the header's last are dropped. */
    public Row nextOfAnyWidth() {
        while (true) {
            String[] cells = scanner.next();
            if (cells == null) {
                return null;
            }
            int width = columns.size();
            if (cells.length > width) {
                cells = Arrays.copyOf(cells, Math.max(width, FirstLines.usedWidth(cells)));
            }
            if (!isEmpty(cells) && !isNote(cells)) {
                return new Row(this, scanner.line(), scaled(cells));
            }
        }
    }

    private String[] scaled(String[] cells) {
        for (int at = 0; at < Math.min(cells.length, scaleDigits.length); at++) {
            if (scaleDigits[at] != 0 && Decimals.isNumber(cells[at])) {
                try {
                    cells[at] = WideText.times(Double.toString(decimals.number(cells[at])), scaleDigits[at])
                            .replace('.', decimals.sign() == ',' ? ',' : '.');
                } catch (IllegalArgumentException e) {
                    throw fault(scanner.line(), columns.names().get(at) + " " + e.getMessage());
                }
            }
        }
        return cells;
    }

    private static boolean isEmpty(String[] cells) {
        return cells[0].isEmpty() && FirstLines.usedWidth(cells) == 0;
    }

    /** A line that begins with # and holds nothing else is no row of a table with more columns. */
    private boolean isNote(String[] cells) {
        if (!cells[0].startsWith("#") || columns.size() == 1 || FirstLines.usedWidth(cells) > 1) {
            return false;
        }
        leaveOut(scanner.line(), "it begins with # and has one cell");
        return true;
    }

    private void leaveOut(long line, String reason) {
        if (leftOut.size() < MOST_LEFT_OUT) {
            leftOut.add(new LeftOut(line, reason));
        } else {
            lastLeftOut = line;
            moreLeftOut++;
        }
    }

    public Columns columns() {
        return columns;
    }

    /** The names of the columns before any was mapped to another. */
    public List<String> writtenNames() {
        return writtenNames;
    }

    /** By column, the unit that a line below the header gives it; empty for none. */
    public List<String> units() {
        return units;
    }

    /** The names of the {@link #columns}, without those {@link #units} that they may end with. */
    public List<String> namesWithoutUnits() {
        return namesWithoutUnits;
    }

    /** The lines above the header that are not comments, each with blanks between its cells. */
    public List<String> titles() {
        return List.copyOf(titles);
    }

    /** The separator and decimal sign that were found. */
    public TableForm form() {
        return form;
    }

    /** Reads the file's numbers. */
    public Decimals decimals() {
        return decimals;
    }

    /** The lines above the header that begin with #, whole. */
    public List<Comment> comments() {
        return comments;
    }

    /** What has been passed over so far though it holds something: the first 20 lines, and the last with how many there are between. */
    public List<LeftOut> leftOut() {
        if (moreLeftOut == 0) {
            return leftOut;
        }
        List<LeftOut> all = new ArrayList<>(leftOut);
        all.add(new LeftOut(lastLeftOut, "so are " + (moreLeftOut - 1) + " more lines before it"));
        return all;
    }

    /** The refusal of a line from 1; of the whole file if it is 0. */
    public TableFault fault(long line, String reason) {
        return new TableFault(name, line, reason);
    }

    /** The refusal of the header. */
    public TableFault headerFault(String reason) {
        return fault(headerLine, reason);
    }

    @Override
    public void close() throws IOException {
        if (text != null) {
            text.close();
        }
    }
}
