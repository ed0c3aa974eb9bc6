package org.calx.index.input;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.calx.table.SeriesKeys;

/** Guards a file of fixed columns against a further one that tells series apart, such as region or board form, which the reader would merge. */
public final class UnusedKeys {
    private final List<String> header;
    private final int[] columns;
    private final Map<List<Object>, String> firstCells = new HashMap<>();

    /** @param used the places of the columns that the reader uses */
    public UnusedKeys(List<String> header, int[] used) {
        this.header = header;
        columns = IntStream.range(0, header.size())
                .filter(at -> SeriesKeys.namesMarket(header.get(at))
                        && !header.get(at).equalsIgnoreCase("index"))
                .filter(at -> IntStream.of(used).noneMatch(place -> place == at))
                .toArray();
    }

    /** @throws IllegalArgumentException if an earlier row of the product has another cell in such a column */
    public void check(String product, String[] cells) {
        for (int column : columns) {
            String first = firstCells.computeIfAbsent(List.of(product, column), _ -> cells[column]);
            if (!first.equalsIgnoreCase(cells[column])) {
                throw new IllegalArgumentException(
                        "column " + header.get(column) + " holds '" + first + "' and '" + cells[column] + "' for "
                                + product + "; give each series a name of its own, such as H100.EU or H100PCIE");
            }
        }
    }
}
