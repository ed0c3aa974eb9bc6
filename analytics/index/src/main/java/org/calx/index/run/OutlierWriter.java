package org.calx.index.run;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.calx.api.internal.file.Unchecked;
import org.calx.index.DecimalMicros;
import org.calx.index.input.Observation;
import org.calx.index.methodology.IndexName;
import org.jspecify.annotations.NullMarked;

/** Writes {@code outliers.csv} of a run: the on-demand prices that were rejected as implausible, without their providers. */
@NullMarked
final class OutlierWriter implements AutoCloseable {
    private final Writer out;

    OutlierWriter(Path folder) throws IOException {
        out = Files.newBufferedWriter(folder.resolve("outliers.csv"));
        out.write("date,index,price,cause\n");
    }

    void write(Observation row, String cause) {
        if (row.series().term() != Observation.Term.ON_DEMAND) {
            return;
        }
        String date = LocalDate.ofEpochDay(row.epochDay()).toString();
        String index = IndexName.of(row.series().model(), row.series().currency());
        Unchecked.run(
                () -> out.write(String.join(",", date, index, DecimalMicros.text(row.priceMicros()), cause) + "\n"));
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
