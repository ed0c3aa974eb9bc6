package org.calx.index.run;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.calx.index.DecimalMicros;
import org.calx.index.input.InputException;
import org.calx.index.input.TableReader;
import org.calx.table.TimeForm;

/** Reads published figures: {@code fixings.csv}, or another table with the columns {@code date,index,value}. */
public final class FixingsFile {
    /** Most rows of a file. */
    public static final int MAX_FIXINGS = 5_000_000;

    private static final List<String> COLUMNS = List.of("date", "index", "value");

    private FixingsFile() {}

    /** Takes one figure. */
    public interface Sink {
        /** @param micros millionths of the index's unit */
        void accept(LocalDate date, String index, long micros);
    }

    /**
     * Gives all figures to the sink, in the file's order.
     *
     * @param notices takes what is left out, a line each
     * @throws InputException with the row that is no fixing
     */
    public static void read(Path file, Consumer<String> notices, Sink sink) {
        int[] places = new int[COLUMNS.size()];
        TableReader.read(file, MAX_FIXINGS, notices, (header, row, cells) -> {
            if (row == 1) {
                TableReader.find(file, header, COLUMNS, places);
            }
            try {
                sink.accept(
                        TimeForm.day(cells[places[0]]),
                        cells[places[1]],
                        DecimalMicros.parse(cells[places[2]]).orElseThrow());
            } catch (IllegalArgumentException | NoSuchElementException e) {
                throw new InputException(
                        file + ", row " + row + " is not a fixing: a day, an index and a value are needed", e);
            }
        });
    }
}
