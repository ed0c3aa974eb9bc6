package org.calx.index.internal.evidence;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.api.internal.file.StrictFiles;
import org.calx.index.input.InputException;
import org.calx.index.methodology.Methodology;
import org.calx.index.print.PrintState;
import org.calx.support.AtomicFile;
import org.calx.table.internal.Commodity;
import org.calx.table.internal.Underlying;

/**
 * A running index's copy of its venue's rentals, in a file for each month. A day's rows are replaced until its print is final, and
 * never afterwards, so that the print can be verified. Only {@link #divergences} and {@link #problems} may be called from another thread.
 */
public final class RentalFiles {
    /** How often the running day's rentals are read for the indicative index. Each change adds a run to the signed log. */
    private static final Duration INDICATIVE_INTERVAL = Duration.ofMinutes(15);

    private final boolean isMetered;
    private final boolean isBlended;
    private final Path folder;
    private final Path lastFinalFile;
    private final Path listedFile;
    private final Path frozenFile;
    private boolean hasProducts;
    private Set<String> wanted = Set.of();
    private Set<String> listed = Set.of();
    private Instant nextRead = Instant.MIN;
    private Map<String, RentalPool> pools = Map.of();

    private RentalSource source = RentalSource.NONE;
    private volatile List<String> divergences = List.of();

    /** Creates the folder only once there is a source. */
    public RentalFiles(Path folder, Methodology rules) {
        isMetered = rules.prefersTrades();
        isBlended = isMetered && !rules.separatesRents();
        this.folder = folder;
        frozenFile = folder.resolve("frozen.csv");
        lastFinalFile = folder.resolve("last-final-date");
        listedFile = folder.resolve("listed.csv");
    }

    /** Sets the source, before the first update. */
    public void follow(RentalSource venue) {
        source = venue;
    }

    /** Sets the benchmarks of the venue's compute products. Rentals of CPU and peak hours are kept only for those. */
    public void want(Set<String> benchmarks) {
        hasProducts = !benchmarks.isEmpty();
        wanted = benchmarks.stream()
                .filter(index -> Set.of(Commodity.CPU, Commodity.PEAK).contains(Commodity.ofIndex(index)))
                .collect(Collectors.toSet());
    }

    /**
     * Reads the days that are due and not printed as final, if a run is due or the source has changed.
     *
     * @return whether a file has changed
     */
    public boolean update(Instant now, ZoneId zone, boolean isRunDue) throws IOException {
        boolean isListing = isMetered && !listed.containsAll(wanted);
        if (isListing) {
            // Names are never removed, because their prints must still verify.
            Set<String> all = ListedIndices.among(StrictFiles.exists(listedFile) ? List.of(listedFile) : List.of());
            if (all.addAll(wanted)) {
                ListedIndices.write(listedFile, all);
            }
            listed = all;
        }
        // Deals settle on a venue's blend, so a change of its weights would move money although no price has changed.
        boolean isFreezing = isBlended && hasProducts && !StrictFiles.exists(frozenFile);
        if (isFreezing) {
            FrozenWeights.write(frozenFile, lastDue(now, zone));
        }
        return readDue(now, zone, isRunDue || isListing) || isListing || isFreezing;
    }

    private boolean readDue(Instant now, ZoneId zone, boolean isRunDue) throws IOException {
        if (!source.hasChanged() && !isRunDue && (!isMetered || now.isBefore(nextRead))) {
            return false;
        }
        nextRead = now.plus(INDICATIVE_INTERVAL);
        LocalDate last = lastDue(now, zone);
        if (!StrictFiles.exists(lastFinalFile)) {
            if (RentalSource.NONE.equals(source)) {
                return false;
            }
            setLastFinal(last.minusDays(1));
        }
        LocalDate first = lastFinal().plusDays(1);
        if (!isMetered) {
            return replace(first, last, source.read(first, last, zone));
        }
        LocalDate running = last.plusDays(1);
        boolean hasPeaks = listed.stream().anyMatch(index -> Commodity.ofIndex(index) == Commodity.PEAK);
        Optional<List<RentalRow>> metered = source.readMetered(first, running, zone, hasPeaks)
                .map(rows -> rows.stream().filter(this::isKept).toList());
        // While a service is silent the rows stay, because the fixing would jump to the list prices without them.
        if (metered.isEmpty()) {
            return false;
        }
        pools = RentalPool.of(
                metered.get().stream().filter(row -> row.date().equals(last)).toList());
        List<RentalRow> rentals = metered.get().stream()
                .filter(row -> row.approved() || row.date().isBefore(running))
                .toList();
        return replace(first, running, PartyNumbers.replaceNames(rentals, folder.resolveSibling("rental-parties.txt")));
    }

    private boolean isKept(RentalRow row) {
        return Commodity.ofModel(row.model()) == Commodity.GPU
                || listed.stream()
                        .anyMatch(index -> Underlying.ofIndex(index).model().equals(row.model()));
    }

    private boolean replace(LocalDate first, LocalDate last, List<RentalRow> rentals) throws IOException {
        boolean hasChanged = false;
        for (YearMonth month = YearMonth.from(first); !month.atDay(1).isAfter(last); month = month.plusMonths(1)) {
            hasChanged |= replaceFrom(first, month, rentals);
        }
        return hasChanged;
    }

    private boolean replaceFrom(LocalDate first, YearMonth month, List<RentalRow> rentals) throws IOException {
        Path file = folder.resolve(month + ".csv");
        String header = String.join(",", RentalRow.COLUMNS);
        List<String> before = StrictFiles.exists(file) ? Files.readAllLines(file) : List.of(header);
        List<String> after = new ArrayList<>(List.of(header));
        // Lines begin with their ISO date, which sorts as text.
        before.stream()
                .skip(1)
                .filter(line -> line.compareTo(first.toString()) < 0)
                .forEach(after::add);
        rentals.stream()
                .filter(rental -> YearMonth.from(rental.date()).equals(month))
                .map(RentalRow::line)
                .forEach(after::add);
        if (after.equals(before)) {
            return false;
        }
        AtomicFile.write(file, String.join("\n", after) + "\n", AtomicFile.Sync.CONTENT);
        return true;
    }

    /** What the rentals of the last printed day could weigh, by benchmark; none before {@code calx-4}. */
    public Map<String, RentalPool> pools() {
        return pools;
    }

    /** The months, oldest first, and then the {@link FrozenWeights} and the {@link ListedIndices}. */
    public List<Path> inputs() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        return StrictFiles.list(folder).stream()
                .filter(file -> file.equals(listedFile)
                        || file.equals(frozenFile)
                        || file.getFileName().toString().matches("\\d{4}-\\d{2}\\.csv"))
                .toList();
    }

    /**
     * Closes the days that a run has printed as final.
     *
     * @param out the run's folder
     * @param lastComputed the run's last day; a later one stays open until its prices arrive
     */
    public void onPrinted(Path out, LocalDate lastComputed, Instant now, ZoneId zone) throws IOException {
        LocalDate printedFinal =
                Collections.min(List.of(lastComputed, lastDue(now, zone).minusDays(1)));
        if (StrictFiles.exists(lastFinalFile) && printedFinal.isAfter(lastFinal())) {
            setLastFinal(printedFinal);
        }
        divergences = RentalReport.divergences(out, printedFinal);
    }

    /** A sentence for each fixing that is not final and that diverging rentals have moved. */
    public List<String> divergences() {
        return divergences;
    }

    /** See {@link RentalSource#problems}. */
    public List<String> problems() {
        return source.problems();
    }

    private static LocalDate lastDue(Instant now, ZoneId zone) {
        return LocalDate.ofInstant(PrintState.nextHour(now, zone), zone).minusDays(1);
    }

    private LocalDate lastFinal() throws IOException {
        try {
            return LocalDate.parse(Files.readString(lastFinalFile).strip());
        } catch (DateTimeParseException e) {
            throw new InputException(lastFinalFile + " must hold the date of the last final print", e);
        }
    }

    private void setLastFinal(LocalDate date) throws IOException {
        AtomicFile.write(lastFinalFile, date + "\n", AtomicFile.Sync.CONTENT);
    }
}
