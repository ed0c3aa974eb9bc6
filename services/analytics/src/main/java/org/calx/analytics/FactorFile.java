package org.calx.analytics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.calx.app.CsvTable;
import org.calx.app.UserError;
import org.calx.table.TimeForm;

/** The operator's own factors, such as hardware launches, in rows of {@code date,product,factor,value}. */
final class FactorFile {
    private static final int MAX_FACTORS = 10;

    private final Path file;
    private FileTime modified;

    /** Values by product, factor and day. */
    private Map<String, Map<String, NavigableMap<Integer, Double>>> values;

    /** @throws UserError if the file is wrong */
    FactorFile(Path file) {
        this.file = file;
        read();
    }

    /** A product's factors by name. A changed file is read again; if it is wrong, the last good values stay. */
    Map<String, NavigableMap<Integer, Double>> of(String product) {
        try {
            FileTime now = Files.getLastModifiedTime(file);
            if (!now.equals(modified)) {
                modified = now;
                read();
            }
        } catch (IOException | UserError e) {
            System.err.println("calx: keeping the earlier factors: " + e.getMessage());
        }
        return values.getOrDefault(product, Map.of());
    }

    private void read() {
        CsvTable table = CsvTable.read(file);
        table.requireColumns(List.of("date", "product", "factor", "value"));
        TimeForm form = TimeForm.of(table.texts(table.place("date")));
        Map<String, Map<String, NavigableMap<Integer, Double>>> read = new TreeMap<>();
        for (int row = 0; row < table.size(); row++) {
            Map<String, NavigableMap<Integer, Double>> factors =
                    read.computeIfAbsent(table.text(row, "product"), _ -> new TreeMap<>());
            try {
                int day =
                        Math.toIntExact(form.read(table.text(row, "date")).day().toEpochDay());
                factors.computeIfAbsent(table.text(row, "factor"), _ -> new TreeMap<>())
                        .put(day, table.number(row, "value"));
            } catch (IllegalArgumentException e) {
                throw table.refuseRow(row, "date " + e.getMessage());
            }
            if (factors.size() > MAX_FACTORS) {
                throw table.refuseRow(row, "a product has at most " + MAX_FACTORS + " factors");
            }
        }
        values = read;
    }
}
