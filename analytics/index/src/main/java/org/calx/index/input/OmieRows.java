package org.calx.index.input;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.calx.table.TableFault;
import org.calx.table.TextFile;

/** OMIE's day-ahead file {@code marginalpdbc}: a title, lines of year, month, day, period and the Portuguese and Spanish price, and a star. */
final class OmieRows implements Rows {
    static final String TITLE = "MARGINALPDBC";

    private static final List<String> HEADER =
            List.of("Date (CET)", "Period", "PT Price (EUR/MWh)", "ES Price (EUR/MWh)");
    private static final int FIELDS = 6;

    private final Path file;
    private final BufferedReader text;
    private long line;

    OmieRows(Path file) throws IOException {
        this.file = file;
        try {
            text = new BufferedReader(TextFile.open(file));
        } catch (TableFault e) {
            throw new InputException(e.getMessage(), e);
        }
    }

    @Override
    public List<String> header() {
        return HEADER;
    }

    @Override
    public String[] next() throws IOException {
        for (String row = text.readLine(); row != null; row = text.readLine()) {
            line++;
            if (row.isBlank() || row.startsWith(TITLE) || row.startsWith("*")) {
                continue;
            }
            String[] fields = row.strip().split(";");
            if (fields.length != FIELDS) {
                throw new InputException(file + ", line " + line + ": is not year;month;day;period;price PT;price ES");
            }
            String date = fields[0] + "-" + fields[1] + "-" + fields[2];
            return new String[] {date, fields[3], fields[4].replace(',', '.'), fields[5].replace(',', '.')};
        }
        return null;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public void close() throws IOException {
        text.close();
    }
}
