package org.calx.index.input;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.calx.index.DecimalMicros;
import org.calx.index.internal.evidence.FrozenWeights;
import org.calx.index.internal.evidence.ListedIndices;
import org.calx.index.internal.evidence.RentalRow;
import org.calx.table.Columns;
import org.calx.table.TableFault;
import org.calx.table.TimeForm;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.Underlying;

/** Inputs that hold no observations: an operator's accelerator models, exchange rates and rentals. The log of prints names them like any input. */
public final class SideInputs {
    private static final List<String> RATE_COLUMNS = List.of("date", "from", "to", "rate", "source");
    private static final int MAX_RATES = 1_000_000;

    private SideInputs() {}

    static boolean isHeader(List<String> header) {
        return Accelerators.isHeader(header)
                || hasRates(header)
                || RentalRow.isHeader(header)
                || FrozenWeights.isHeader(header)
                || ListedIndices.isHeader(header);
    }

    private static boolean hasRates(List<String> header) {
        return RATE_COLUMNS.stream().allMatch(name -> Columns.place(header, name) >= 0);
    }

    /** Whether a file is a catalogue of accelerator models. */
    public static boolean isCatalogue(Path input) {
        return UserTable.read(input, table -> Accelerators.isHeader(table.header()));
    }

    /** The built-in models and those of the inputs. */
    public static Accelerators accelerators(List<Path> inputs) {
        Accelerators all = Accelerators.builtIn();
        try {
            for (Path input : inputs) {
                all = isCatalogue(input) ? all.with(input) : all;
            }
        } catch (TableFault | UncheckedIOException e) {
            throw new InputException(e.getMessage(), e);
        }
        return all;
    }

    /** The name under which a rate is printed, such as {@code USD/CNY} for the yuan that a dollar buys. */
    public static String rateName(String from, String to) {
        return from + "/" + to;
    }

    /** The rates in micros, by day and name. @throws InputException at the first row that is none */
    public static NavigableMap<LocalDate, SortedMap<String, Long>> rates(List<Path> inputs) {
        NavigableMap<LocalDate, SortedMap<String, Long>> rates = new TreeMap<>();
        for (Path input : inputs) {
            if (UserTable.read(input, table -> hasRates(table.header()))) {
                TableReader.readColumns(input, RATE_COLUMNS, MAX_RATES, _ -> {}, (_, row, cells) -> {
                    try {
                        add(rates.computeIfAbsent(TimeForm.day(cells[0]), _ -> new TreeMap<>()), cells);
                    } catch (IllegalArgumentException e) {
                        throw new InputException(input + ", row " + row + ": " + e.getMessage(), e);
                    }
                });
            }
        }
        return rates;
    }

    private static void add(SortedMap<String, Long> ofDay, String[] cells) {
        long micros = DecimalMicros.parse(cells[3]).orElse(0);
        if (!Underlying.isCurrency(cells[1])
                || !Underlying.isCurrency(cells[2])
                || cells[1].equals(cells[2])
                || micros <= 0
                || cells[4].isBlank()) {
            throw new IllegalArgumentException(
                    "a rate has two different currencies such as USD and CNY, a value above 0 and a source");
        }
        if (ofDay.containsKey(rateName(cells[2], cells[1]))
                || ofDay.putIfAbsent(rateName(cells[1], cells[2]), micros) != null) {
            throw new IllegalArgumentException(
                    "another row has a rate between " + cells[1] + " and " + cells[2] + " on " + cells[0]);
        }
    }
}
