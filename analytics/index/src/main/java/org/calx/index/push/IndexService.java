package org.calx.index.push;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.api.client.SigningKey;
import org.calx.api.internal.hash.Hashes;
import org.calx.index.barometer.Barometer;
import org.calx.index.input.InputException;
import org.calx.index.input.ObservationCsv;
import org.calx.index.input.ObservationReader;
import org.calx.index.input.RowLog;
import org.calx.index.input.SideInputs;
import org.calx.index.internal.evidence.RentalFiles;
import org.calx.index.market.RowCorrection;
import org.calx.index.methodology.Methodology;
import org.calx.index.print.PrintSigner;
import org.calx.index.print.PrintState;
import org.calx.index.run.Publication;
import org.calx.support.AtomicFile;

/** An index that takes observations while it runs, and prints from what it has. Thread-safe: one caller at a time. */
public final class IndexService {
    /** Longest body in bytes. */
    public static final int MAX_BODY_BYTES = 1 << 20;
    /** Most rows of a body. */
    public static final int MAX_ROWS = 5_000;
    /** Most rows of one key that are kept on one day. */
    public static final int MAX_ROWS_A_DAY = 200_000;

    private static final Path BODY = Path.of("body");
    private static final String GENERATED = "-generated";

    /** It reads all inputs once more, and pushes can come every second. */
    private static final Duration BAROMETER_INTERVAL = Duration.ofHours(1);

    private final Path out;
    private final Methodology rules;
    private final PrintSigner signingKey;
    private final PushStore store;
    private final OwnTradeFiles ownTrades;
    private final RentalFiles rentals;
    private List<Path> otherInputs;
    private boolean changed = true;
    private Instant published = Instant.MIN;
    private boolean isBarometerStale;
    private String barometerVersion;
    private Instant barometerDue = Instant.MIN;
    private ZoneId zone = ZoneOffset.UTC;

    /**
     * Goes on with what the folder holds.
     *
     * @param folder {@code inputs}, {@code receipts.csv}, {@code refused.csv}, and in {@code out} the figures
     * @param otherInputs files that are read beside what is sent
     */
    public IndexService(Path folder, Methodology rules, List<Path> otherInputs, SigningKey signingKey)
            throws IOException {
        this(folder, rules, otherInputs, PrintSigner.of(signingKey));
    }

    /** The same with a key of either kind. */
    public IndexService(Path folder, Methodology rules, List<Path> otherInputs, PrintSigner signingKey)
            throws IOException {
        this.out = folder.resolve("out");
        this.rules = rules;
        this.otherInputs = List.copyOf(otherInputs);
        this.signingKey = signingKey;
        this.rentals = new RentalFiles(folder.resolve("rentals"), rules);
        this.store = new PushStore(folder);
        this.ownTrades = new OwnTradeFiles(store.inputsFolder());
    }

    /**
     * Takes a body of rows under the schema's header, and keeps them before it answers.
     *
     * @throws PushRefusal if the body is refused whole
     */
    public synchronized PushAnswer accept(PushKey key, String body, Instant now) throws IOException {
        String sha256 = Hashes.sha256Hex(body);
        if (store.knows(key, sha256)) {
            return new PushAnswer(sha256, true, List.of());
        }
        List<String> rows = rows(body);
        if (store.rowsOn(now, key) + rows.size() > MAX_ROWS_A_DAY) {
            throw new PushRefusal("a key sends at most " + MAX_ROWS_A_DAY + " rows a day");
        }
        List<PushAnswer.Outcome> outcomes = judge(key, rows);
        List<String> lines = outcomes.stream()
                .filter(one -> one.verdict() != PushAnswer.Verdict.REFUSED)
                .map(one -> withSource(rows.get((int) one.row() - 1), key.name()))
                .toList();
        PushAnswer answer = new PushAnswer(sha256, false, outcomes);
        store.keep(key, now, answer, lines);
        changed |= !lines.isEmpty();
        return answer;
    }

    /** Replaces the files that are read beside what is pushed; the next {@link #publishIfDue} computes with them. */
    public synchronized void setOtherInputs(List<Path> files) {
        otherInputs = List.copyOf(files);
        changed = true;
    }

    /** Sets the clock by which prints fall due. */
    public synchronized void setTimeZone(ZoneId timeZone) {
        zone = timeZone;
    }

    /** Its copy of the venue's rentals. Internal: not a supported API. */
    public RentalFiles rentals() {
        return rentals;
    }

    /** The folder of the figures and the log of prints. */
    public Path outFolder() {
        return out;
    }

    /** Number of the last event of our own market whose trade is kept; 0 if none is. */
    public synchronized long lastTradeEvent() {
        return ownTrades.lastEvent();
    }

    /**
     * Keeps trades of our own market, each once.
     *
     * @param day their business date, which does not go back
     * @param rows under the schema's header, without line ends
     * @param event number of the last one's event
     */
    public synchronized void acceptTrades(LocalDate day, List<String> rows, long event) throws IOException {
        ownTrades.keep(day, rows, event);
        changed = true;
    }

    /** Removes or reprices a kept trade of our own market, once for each correction. */
    public synchronized void correctTrade(RowCorrection correction) throws IOException {
        ownTrades.correct(correction);
        changed = true;
    }

    private static List<String> rows(String body) {
        List<String> lines = body.lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        if (lines.isEmpty() || !lines.getFirst().equals(ObservationCsv.HEADER)) {
            throw new PushRefusal("the body begins with the header " + ObservationCsv.HEADER);
        }
        if (lines.size() < 2 || lines.size() > MAX_ROWS + 1) {
            throw new PushRefusal("a body has 1 to " + MAX_ROWS + " rows");
        }
        return lines.subList(1, lines.size());
    }

    private static List<PushAnswer.Outcome> judge(PushKey key, List<String> rows) {
        PushAnswer.Outcome[] outcomes = new PushAnswer.Outcome[rows.size()];
        Arrays.setAll(outcomes, at -> new PushAnswer.Outcome(at + 1, PushAnswer.Verdict.ACCEPTED, ""));
        RowLog log = RowLog.telling(List.of(BODY), (refused, _, row, reason) -> {
            PushAnswer.Verdict verdict = refused ? PushAnswer.Verdict.REFUSED : PushAnswer.Verdict.ADJUSTED;
            outcomes[(int) row - 1] = new PushAnswer.Outcome(row, verdict, reason);
        });
        String text = ObservationCsv.HEADER + "\n" + String.join("\n", rows) + "\n";
        try {
            ObservationReader.readText(BODY, text, log, observation -> {
                if (!key.mayTell(observation.provider())) {
                    log.refuse(
                            0,
                            observation.row(),
                            "provider",
                            "the key may not tell prices of " + observation.provider());
                }
            });
        } catch (InputException e) {
            throw new PushRefusal(e.getMessage());
        }
        return List.of(outcomes);
    }

    /** The line with the key's name as its source: nobody says that a row came from somewhere else. */
    private static String withSource(String line, String source) {
        String[] cells = ObservationReader.cells(BODY, line);
        cells[ObservationCsv.PROVIDER] = cells[ObservationCsv.PROVIDER].toLowerCase(Locale.ROOT);
        cells[ObservationCsv.SOURCE] = source;
        return ObservationCsv.line(Arrays.asList(cells));
    }

    /**
     * Computes and prints if anything has come or a print has fallen due since the last time.
     *
     * @return whether it did
     */
    public synchronized boolean publishIfDue(Instant now) throws IOException {
        boolean isDue = changed || !PrintState.nextHour(published, zone).isAfter(now);
        if (!rentals.update(now, zone, isDue) && !isDue) {
            return false;
        }
        List<Path> inputs = new ArrayList<>(otherInputs);
        inputs.addAll(store.inputs());
        changed = false;
        published = now;
        if (inputs.stream().allMatch(SideInputs::isCatalogue)) {
            return false;
        }
        inputs.addAll(rentals.inputs());
        LocalDate lastDay = new LastRun(out).compute(inputs, rules);
        Publication.publish(inputs, rules, out, now, signingKey, zone);
        rentals.onPrinted(out, lastDay, now, zone);
        isBarometerStale = true;
        return true;
    }

    /**
     * Writes {@code barometer.csv} beside the folder of figures, if new inputs or days have been printed since and the file is older than an
     * hour. Each status ends in {@code -generated} if any of the last day's fixings does.
     *
     * @throws InputException if an input cannot be used
     */
    public synchronized void updateBarometer(Instant wallTime) throws IOException {
        if (!isBarometerStale || wallTime.isBefore(barometerDue)) {
            return;
        }
        isBarometerStale = false;
        List<String> fixings = fixings(null);
        LocalDate today = LocalDate.ofInstant(published, zone);
        String version = new LastRun(out).version() + " " + today;
        if (fixings.size() == 1 || version.equals(barometerVersion)) {
            return;
        }
        barometerDue = wallTime.plus(BAROMETER_INTERVAL);
        String mark = fixings.stream().anyMatch(line -> line.endsWith(GENERATED)) ? GENERATED : "";
        List<Path> inputs =
                Stream.concat(otherInputs.stream(), store.inputs().stream()).toList();
        Barometer.Result result = Barometer.of(inputs, rules, Map.of(), RowLog.counting(inputs), today);
        StringBuilder text = new StringBuilder("date,measure,scope,value,standard_error,status,note\n");
        result.readings()
                .forEach(reading ->
                        text.append(result.date() + "," + reading.line().replaceFirst(",\"", mark + ",\"") + "\n"));
        AtomicFile.write(out.resolveSibling("barometer.csv"), text.toString(), AtomicFile.Sync.FULL);
        barometerVersion = version;
    }

    /** The lines of {@code fixings.csv} of a day, header first; of the last day that has any if none is named. */
    public synchronized List<String> fixings(LocalDate day) throws IOException {
        Path file = out.resolve("fixings.csv");
        List<String> lines = new ArrayList<>(List.of("date,index,value,contributors,low,high,status"));
        if (Files.exists(file)) {
            try (Stream<String> all = Files.lines(file)) {
                String[] last = {day == null ? "" : day.toString()};
                all.skip(1).forEach(line -> {
                    String date = line.substring(0, line.indexOf(','));
                    if (day == null && !date.equals(last[0])) {
                        lines.subList(1, lines.size()).clear();
                        last[0] = date;
                    }
                    if (date.equals(last[0])) {
                        lines.add(line);
                    }
                });
            }
        }
        return lines;
    }
}
