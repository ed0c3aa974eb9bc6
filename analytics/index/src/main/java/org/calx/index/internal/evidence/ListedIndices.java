package org.calx.index.internal.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.calx.index.input.TableReader;
import org.calx.index.input.UserTable;
import org.calx.support.AtomicFile;

/** The input that names a venue's indices of CPU and peak hours. A run prints a peak index only if such a file names it. */
public final class ListedIndices {
    private static final List<String> COLUMNS = List.of("listed_index");
    private static final int MAX_ROWS = 10_000;

    private ListedIndices() {}

    /** Whether a file with these columns is one. */
    public static boolean isHeader(List<String> header) {
        return COLUMNS.equals(header);
    }

    /**
     * The names in all such files among the inputs.
     *
     * @throws org.calx.index.input.InputException if one cannot be read
     */
    public static SortedSet<String> among(List<Path> inputs) {
        SortedSet<String> names = new TreeSet<>();
        for (Path input : inputs) {
            if (UserTable.read(input, table -> isHeader(table.header()))) {
                TableReader.read(input, MAX_ROWS, (_, _, cells) -> names.add(cells[0]));
            }
        }
        return names;
    }

    static void write(Path file, Set<String> names) throws IOException {
        AtomicFile.write(file, COLUMNS.getFirst() + "\n" + String.join("\n", names) + "\n", AtomicFile.Sync.CONTENT);
    }
}
