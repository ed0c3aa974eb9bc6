package org.calx.lab.demo;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.index.ReferencePrices;

/** Prices that demos are run with. */
final class TestPrices {
    static final ReferencePrices BUILT_IN = ReferencePrices.builtIn();

    /** An H200 for 4.00 in July: a demo without options, for what does not depend on how much is listed. */
    static final ReferencePrices FEW = of("H200", YearMonth.of(2026, 7), _ -> 4);

    private TestPrices() {}

    /** A month of one model, on whose price three providers agree; the demo begins on its third last business date. */
    static ReferencePrices of(String model, YearMonth month, ToIntFunction<LocalDate> dollars) {
        String rows = month.atDay(1)
                .datesUntil(month.plusMonths(1).atDay(1))
                .flatMap(day -> Stream.of("a", "b", "c")
                        .map(source ->
                                day + "," + model + "," + source + "," + dollars.applyAsInt(day) + ",USD/GPUh\n"))
                .collect(Collectors.joining("", "start,product,source,price,unit\n", ""));
        try {
            Path file = Files.createTempFile("prices", ".csv");
            try {
                return ReferencePrices.withFile(Files.writeString(file, rows), _ -> {});
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
