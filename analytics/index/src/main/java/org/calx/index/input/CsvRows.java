package org.calx.index.input;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.calx.model.SpreadsheetCell;
import org.calx.table.LeftOut;
import org.calx.table.Row;
import org.calx.table.TableFault;
import org.calx.table.TableForm;
import org.calx.table.TableRows;

/** The rows of a text table ({@link TableRows}); its numbers have decimal points, whatever the file writes. */
final class CsvRows implements Rows {
    private final TableRows rows;
    private long line;
    private boolean hasUnitsApart;
    /** The columns whose cells are converted; null for all. */
    private int[] needed;

    private CsvRows(TableRows rows) {
        this.rows = rows;
    }

    static CsvRows open(Path file) throws IOException {
        try {
            return new CsvRows(TableRows.open(file));
        } catch (TableFault e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    /** The rows of a text whose form is detected as that of a file, unless it begins with the index's own header. */
    static CsvRows ofAnyText(Path file, String text) {
        try {
            return text.startsWith(ObservationCsv.HEADER)
                    ? ofText(file, text)
                    : new CsvRows(TableRows.ofText(file.toString(), text));
        } catch (TableFault e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    /** The rows of a text that a program wrote; the file only names them in messages. */
    static CsvRows ofText(Path file, String text) {
        try {
            return new CsvRows(TableRows.ofText(file.toString(), text, TableForm.PLAIN));
        } catch (TableFault e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    CsvRows only(Predicate<String> isNeeded) {
        needed = IntStream.range(0, header().size())
                .filter(at -> isNeeded.test(header().get(at)))
                .toArray();
        rows.skipColumnsExcept(needed);
        return this;
    }

    @Override
    public List<String> writtenHeader() {
        return rows.writtenNames();
    }

    @Override
    public List<String> titles() {
        return rows.titles();
    }

    @Override
    public List<String> header() {
        return hasUnitsApart ? rows.namesWithoutUnits() : rows.columns().names();
    }

    @Override
    public Rows withUnitsApart() {
        hasUnitsApart = true;
        return this;
    }

    @Override
    public List<String> units() {
        return rows.units();
    }

    @Override
    public String[] next() {
        try {
            Row row = rows.nextOfAnyWidth();
            if (row == null) {
                return null;
            }
            line = row.line();
            String[] cells = row.cells();
            boolean convertsAll = needed == null || cells.length != header().size();
            for (int each = 0; each < (convertsAll ? cells.length : needed.length); each++) {
                int at = convertsAll ? each : needed[each];
                cells[at] = SpreadsheetCell.read(rows.decimals().cell(cells[at]));
            }
            return cells;
        } catch (TableFault e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public List<LeftOut> leftOut() {
        return rows.leftOut();
    }

    @Override
    public void close() throws IOException {
        rows.close();
    }
}
