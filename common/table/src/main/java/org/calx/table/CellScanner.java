package org.calx.table;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * Takes text apart into records of cells, forwards and in constant memory. A cell may stand in quotation marks, with separators, line ends
 * and doubled quotation marks inside; blanks around cells are dropped; a line ends with LF, CR or both.
 */
final class CellScanner {
    /** Most characters of a record, and so the memory that a file can ask for. */
    static final int MOST_CHARACTERS = 1 << 20;

    /** Stands for a skipped cell that holds something. */
    private static final String SKIPPED = "...";

    private static final int END = -1;
    private static final int FEW = 1 << 6;
    private static final int MANY = 1 << 13;

    private final String name;
    private final char separator;
    private final Reader more;
    private final ArrayList<String> cells = new ArrayList<>();
    private final SharedText shared;
    private boolean[] skipped = {};
    private char[] text;
    private int limit;
    private int record;
    private int at;
    private long line = 1;
    private long recordLine = 1;

    /**
     * @param text what has been read already, up to {@code limit}; the array is changed when more is read
     * @param more what follows; null if nothing does
     */
    CellScanner(String name, char separator, char[] text, int limit, Reader more) {
        this.name = name;
        this.separator = separator;
        this.text = text;
        this.limit = limit;
        this.more = more;
        this.shared = new SharedText(more == null ? FEW : MANY);
    }

    /** From now on, makes no text of these columns' cells, but only says whether they are empty. */
    void skip(boolean[] columns) {
        skipped = columns.clone();
    }

    /** The line on which the last record began, from 1. */
    long line() {
        return recordLine;
    }

    /** The next line whole if it begins with #; null if it does not. */
    String comment() {
        begin();
        if (peek() != '#') {
            return null;
        }
        while (peek() != END && peek() != '\n' && peek() != '\r') {
            at++;
        }
        String comment = new String(text, record, at - record);
        lineEnd();
        return comment;
    }

    /** The cells of the next record; null at the end of the text. An empty line is one empty cell. */
    String[] next() {
        begin();
        if (peek() == END) {
            return null;
        }
        cells.clear();
        do {
            cells.add(cell());
        } while (another());
        return cells.toArray(String[]::new);
    }

    private void begin() {
        record = at;
        recordLine = line;
    }

    /** Whether a separator follows, which is passed; else the end of the line is. */
    private boolean another() {
        if (peek() == separator) {
            at++;
            return true;
        }
        lineEnd();
        return false;
    }

    private void lineEnd() {
        int end = peek();
        if (end != END) {
            at++;
            line++;
            if (end == '\r' && peek() == '\n') {
                at++;
            }
        }
    }

    private String cell() {
        while (peek() != END && isBlank((char) peek())) {
            at++;
        }
        if (peek() == '"') {
            return quoted();
        }
        // Places are counted from the record's start: the text moves when more is read.
        int start = at - record;
        while (true) {
            passUntil(separator);
            if (at < limit || peek() == END) {
                return text(record + start, at);
            }
        }
    }

    /** Moves to the next such character or line end, or to the end of what has been read. */
    private void passUntil(char stop) {
        char[] letters = text;
        int end = limit;
        int place = at;
        while (place < end && letters[place] != stop && letters[place] != '\n' && letters[place] != '\r') {
            place++;
        }
        at = place;
    }

    private String text(int from, int to) {
        if (cells.size() >= skipped.length || !skipped[cells.size()]) {
            return shared.text(text, from, to);
        }
        for (int place = from; place < to; place++) {
            if (!SharedText.isBlank(text[place])) {
                return SKIPPED;
            }
        }
        return "";
    }

    private boolean endsCell(char letter) {
        return letter == separator || letter == '\n' || letter == '\r';
    }

    private String quoted() {
        long opened = line;
        at++;
        int start = at - record;
        boolean doubled = false;
        while (true) {
            passUntil('"');
            int letter = peek();
            if (letter == END) {
                throw new TableFault(name, opened, "a quotation mark is opened and never closed");
            }
            at++;
            if (letter == '"') {
                if (peek() != '"') {
                    break;
                }
                doubled = true;
                at++;
            } else if (letter == '\n' || letter == '\r' && peek() != '\n') {
                line++;
            }
        }
        int end = at - 1 - record;
        while (peek() != END && isBlank((char) peek())) {
            at++;
        }
        if (peek() != END && !endsCell((char) peek())) {
            throw new TableFault(
                    name, line, "has text behind a closed quotation mark; a mark inside a cell is doubled");
        }
        String cell = text(record + start, record + end);
        return doubled ? cell.replace("\"\"", "\"") : cell;
    }

    private boolean isBlank(char letter) {
        return letter != separator && letter != '\n' && letter != '\r' && SharedText.isBlank(letter);
    }

    /** The next character, which stays; {@link #END} if there is none. */
    private int peek() {
        return at < limit || fill() ? text[at] : END;
    }

    private boolean fill() {
        if (more == null) {
            return false;
        }
        int kept = limit - record;
        if (kept > MOST_CHARACTERS) {
            throw new TableFault(
                    name,
                    recordLine,
                    "a row of more than " + MOST_CHARACTERS + " characters; is a quotation mark never closed?");
        }
        if (kept > text.length / 2) {
            text = Arrays.copyOfRange(text, record, record + 2 * text.length);
        } else {
            System.arraycopy(text, record, text, 0, kept);
        }
        at -= record;
        limit = kept;
        record = 0;
        try {
            int read = more.read(text, limit, text.length - limit);
            limit += Math.max(read, 0);
            return read > 0;
        } catch (CharacterCodingException _) {
            throw new TableFault(name, line, DecodedText.WRONG_BYTES);
        } catch (IOException e) {
            throw new TableFault(name, line, "cannot be read further: " + e.getMessage());
        }
    }
}
