package org.calx.index.internal.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import org.calx.index.DecimalMicros;

/** A run's comparison of rentals with quotes, by day, index and term. */
public final class RentalReport {
    /** Its name in the run's folder. */
    public static final String FILE = "rental-review.csv";

    private static final String HEADER =
            "date,index,term,gpu_hours,buyers,providers,price,quoted,weight,fixing,diverges";
    private static final List<String> COLUMNS = List.of(HEADER.split(","));

    private final StringBuilder text = new StringBuilder(HEADER + "\n");

    RentalReport() {}

    void add(LocalDate date, String index, String term, RentalDay day) {
        text.append(String.format(
                Locale.ROOT,
                "%s,%s,%s,%.2f,%d,%d,%s,%s,%.6f,%s,%d\n",
                date,
                index,
                term,
                day.gpuHours(),
                day.buyers(),
                day.providers(),
                DecimalMicros.text(day.meanMicros()),
                DecimalMicros.text(day.quotedMicros()),
                day.weight(),
                DecimalMicros.text(day.shifted(day.quotedMicros())),
                RentalRow.ON_DEMAND.equals(term) && day.diverges() ? 1 : 0));
    }

    void write(Path folder) throws IOException {
        Files.writeString(folder.resolve(FILE), text);
    }

    /** A sentence for each fixing after a date in which diverging rentals have weight. */
    static List<String> divergences(Path folder, LocalDate after) throws IOException {
        Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return List.of();
        }
        return Files.readAllLines(file).stream()
                .skip(1)
                .map(line -> line.split(","))
                .filter(row -> "1".equals(cell(row, "diverges")) && Double.parseDouble(cell(row, "weight")) > 0)
                .filter(row -> LocalDate.parse(cell(row, "date")).isAfter(after))
                .map(row ->
                        "rentals of %s on %s average %s and move the fixing from %s to %s; check for related parties before it is final (%s)"
                                .formatted(
                                        cell(row, "index"),
                                        cell(row, "date"),
                                        cell(row, "price"),
                                        cell(row, "quoted"),
                                        cell(row, "fixing"),
                                        file))
                .toList();
    }

    private static String cell(String[] row, String column) {
        return row[COLUMNS.indexOf(column)];
    }
}
