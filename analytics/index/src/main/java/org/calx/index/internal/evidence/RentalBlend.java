package org.calx.index.internal.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.index.input.Observation;
import org.calx.index.input.RowLog;
import org.calx.index.input.SideInputs;
import org.calx.index.input.TableReader;
import org.calx.index.input.UserTable;
import org.calx.index.methodology.DayResult;
import org.calx.index.methodology.Fixing;
import org.calx.index.methodology.Methodology;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.Commodity;

/** Applies the rentals among a run's inputs to the fixings of their days. The chain never sees them, so nothing carries over. */
public final class RentalBlend {
    private static final int MAX_ROWS_PER_FILE = 5_000_000;
    /** The source of the compute market's observations for earlier methodologies. */
    private static final String GRID_SOURCE = "calx-grid";

    private final Methodology rules;
    private final RowLog log;
    private final Map<LocalDate, List<RentalRow>> byDate = new HashMap<>();
    private final Set<String> ids = new HashSet<>();
    private final RentalReport report = new RentalReport();

    /** Starts without rentals. */
    public RentalBlend(Methodology rules, RowLog log) {
        this.rules = rules;
        this.log = log;
    }

    /**
     * Reads the files of rentals, and logs each row that it rejects.
     *
     * @throws org.calx.index.input.InputException if one cannot be read or lacks a column
     */
    public void read(List<Path> inputs) {
        int[] files = IntStream.range(0, inputs.size())
                .filter(file -> UserTable.read(inputs.get(file), table -> RentalRow.isHeader(table.header())))
                .toArray();
        Accelerators models = files.length == 0 ? Accelerators.builtIn() : SideInputs.accelerators(inputs);
        for (int file : files) {
            TableReader.readColumns(
                    inputs.get(file),
                    RentalRow.COLUMNS,
                    MAX_ROWS_PER_FILE,
                    notice -> log.warn(file, 0, notice),
                    (_, row, cells) -> {
                        try {
                            RentalRow rental = RentalRow.parse(cells, models);
                            add(file, row, rules.prefersTrades() ? rental.withStandardNames(models) : rental);
                        } catch (IllegalArgumentException e) {
                            log.refuse(file, row, "rental", e.getMessage());
                            log.warn(file, row, "the rental is left out: " + e.getMessage());
                        }
                    });
        }
    }

    private void add(int file, long row, RentalRow rental) {
        if (!rules.blendsRentals()) {
            log.refuse(file, row, "rental", rules.name() + " takes no files of rentals");
        } else if (rental.buyer().equals(rental.provider())) {
            log.refuse(file, row, "wash trade", "the buyer and the provider are one party");
        } else if (!ids.add(rental.id())) {
            log.refuse(file, row, "duplicate", "an earlier row has this rental");
        } else {
            byDate.computeIfAbsent(rental.date(), _ -> new ArrayList<>()).add(rental);
        }
    }

    /** Whether an observation may take part. It logs a rental of the compute market in that form, which would bypass the floors. */
    public boolean admits(Observation row) {
        if (rules.blendsRentals() && GRID_SOURCE.equals(row.source())) {
            log.refuse(
                    row.file(), row.row(), "rental", "it names no buyer; " + rules.name() + " takes files of rentals");
            return false;
        } else if (rules.prefersTrades() && Commodity.ofModel(row.model()) == Commodity.PEAK) {
            log.refuse(row.file(), row.row(), "model", "a peak index takes only files of rentals");
            return false;
        }
        return true;
    }

    /** A day's rentals by index. */
    public Map<String, List<RentalRow>> on(int epochDay) {
        Map<String, List<RentalRow>> byIndex = new HashMap<>();
        for (RentalRow rental : byDate.getOrDefault(LocalDate.ofEpochDay(epochDay), List.of())) {
            rental.indices().forEach(index -> byIndex.computeIfAbsent(index, _ -> new ArrayList<>())
                    .add(rental));
        }
        return byIndex;
    }

    /** A day's result with the capped rentals of {@code calx-3}. */
    public DayResult apply(int epochDay, DayResult quoted) {
        Map<String, List<RentalRow>> byIndex = rules.prefersTrades() ? Map.of() : on(epochDay);
        List<Fixing> fixings = new ArrayList<>();
        for (Fixing fixing : quoted.fixings()) {
            fixings.add(byIndex.containsKey(fixing.index()) ? blend(fixing, byIndex.get(fixing.index())) : fixing);
        }
        return new DayResult(fixings, quoted.weights(), quoted.changes(), quoted.estimate());
    }

    private Fixing blend(Fixing quoted, List<RentalRow> rentals) {
        // Nothing settles on a generated fixing, so one simulated machine must not make a real fixing generated.
        Map<String, List<RentalRow>> byTerm = rentals.stream()
                .collect(Collectors.groupingBy(
                        rental -> rental.generated() && !quoted.generated() ? "simulated" : rental.term(),
                        TreeMap::new,
                        Collectors.toList()));
        Fixing blended = quoted;
        for (Map.Entry<String, List<RentalRow>> term : byTerm.entrySet()) {
            boolean isEligible =
                    RentalRow.ON_DEMAND.equals(term.getKey()) && quoted.status().isObserved();
            RentalDay day = RentalDay.of(term.getValue(), quoted.valueMicros(), isEligible);
            report.add(LocalDate.ofEpochDay(quoted.epochDay()), quoted.index(), term.getKey(), day);
            if (isEligible) {
                blended = new Fixing(
                        quoted.epochDay(),
                        quoted.index(),
                        day.shifted(quoted.valueMicros()),
                        quoted.contributors(),
                        day.shifted(quoted.lowMicros()),
                        day.shifted(quoted.highMicros()),
                        quoted.status(),
                        quoted.generated());
            }
        }
        return blended;
    }

    /** Writes the {@link RentalReport}, if the methodology caps rentals. */
    public void writeReport(Path folder) throws IOException {
        if (rules.blendsRentals() && !rules.prefersTrades()) {
            report.write(folder);
        }
    }
}
