package org.calx.index.internal.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.calx.index.input.InputException;
import org.calx.index.input.TableReader;
import org.calx.index.input.UserTable;
import org.calx.support.AtomicFile;

/** The input that names the last day on which the weights of {@code calx-4} could change. Earlier prints recompute as they were. */
public final class FrozenWeights {
    private static final String COLUMN = "weights_frozen_after";
    private static final int MAX_ROWS = 10;

    private FrozenWeights() {}

    /** Whether a file with these columns is one. */
    public static boolean isHeader(List<String> header) {
        return List.of(COLUMN).equals(header);
    }

    /**
     * The earliest day in such files among the inputs; {@link LocalDate#MAX} if there is none.
     *
     * @throws InputException if one cannot be read
     */
    public static LocalDate among(List<Path> inputs) {
        List<LocalDate> days = new ArrayList<>(List.of(LocalDate.MAX));
        for (Path input : inputs) {
            try {
                if (UserTable.read(input, table -> isHeader(table.header()))) {
                    TableReader.read(input, MAX_ROWS, (_, _, cells) -> days.add(LocalDate.parse(cells[0])));
                }
            } catch (DateTimeParseException e) {
                throw new InputException(input + " must hold a date such as 2026-07-31", e);
            }
        }
        return Collections.min(days);
    }

    static void write(Path file, LocalDate lastDay) throws IOException {
        AtomicFile.write(file, COLUMN + "\n" + lastDay + "\n", AtomicFile.Sync.CONTENT);
    }
}
