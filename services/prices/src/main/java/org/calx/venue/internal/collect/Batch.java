package org.calx.venue.internal.collect;

import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.index.DecimalMicros;
import org.calx.index.input.InputException;
import org.calx.index.input.Observation;
import org.calx.index.input.ObservationCsv;
import org.calx.index.input.ObservationReader;
import org.calx.index.input.RowLog;
import org.calx.index.internal.evidence.OfferSources;
import org.calx.table.internal.Commodity;
import org.calx.venue.internal.collect.Source.Prices;
import tools.jackson.core.JacksonException;

/** The rows of one collection, as lines of the files that the index reads. Each line begins with its day. */
final class Batch {
    static final int DAY_LENGTH = "2026-07-31".length();

    private static final Map<Observation.Term, String> TERMS = Map.of(
            Observation.Term.ON_DEMAND, "on-demand",
            Observation.Term.SPOT, "spot",
            Observation.Term.RESERVED_MONTH, "1m",
            Observation.Term.RESERVED_YEAR, "1y",
            Observation.Term.RESERVED_THREE_YEARS, "3y");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mmxxx");
    /** The index's own schema, and a column from which it tells the board form. */
    static final List<String> OFFER_COLUMNS = List.of((ObservationCsv.HEADER + ",instance").split(","));

    private record PowerDay(LocalDate day, int minutes) {}

    private final CollectorSettings settings;
    private final LocalDate today;
    private final List<String> lines = new ArrayList<>();
    private final List<Map<String, String>> offers = new ArrayList<>();
    private final Map<PowerDay, SortedMap<Instant, Long>> power = new HashMap<>();
    private final Map<LocalDate, Long> values = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();
    private final List<Observation> observations = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final DroppedRows dropped = new DroppedRows();
    private final int readerVersion;
    private String firstRejection;

    private Batch(CollectorSettings settings, LocalDate today, int readerVersion) {
        this.readerVersion = readerVersion;
        if (isLegacy()) {
            notes.add("it has the outdated reader 1; docs/operating/collectors.md explains reader = 4");
        }
        this.settings = settings;
        this.today = today;
    }

    /** Asks the source, or the archive, for one day. @throws SourceException if no row can be used */
    static Batch collect(CollectorSettings settings, Fetcher fetcher, LocalDate day) {
        return collect(settings, fetcher, day, AnswerArchive.READER_VERSION);
    }

    /** Reads the answer as one version of the readers did, so that it gives the same rows. */
    static Batch collect(CollectorSettings settings, Fetcher fetcher, LocalDate day, int readerVersion) {
        Batch batch = new Batch(settings, day, readerVersion);
        Answers answers = new Answers(fetcher);
        String url = settings.url.replace(CollectorSettings.DATE, day.toString());
        try {
            switch (settings.source) {
                case GPURENTALPRICES -> {
                    if (batch.isLegacy()) {
                        Catalogues.rentalPrices(answers, url, batch);
                    } else {
                        RentalFeed.read(answers, url, batch);
                    }
                }
                case GPUHUNT -> Catalogues.gpuhunt(answers, settings, batch);
                case SKYPILOT -> Catalogues.skyPilot(answers, settings, batch);
                case AZURE -> CloudLists.azure(answers, url, batch);
                case AWS -> CloudLists.aws(answers, settings, batch);
                case ORACLE -> CloudLists.oracle(answers, url, batch);
                case MODELSDEV -> TokenPrices.read(answers, settings, batch);
                case SMARD -> Smard.read(answers, url, batch);
                case ENTSOE -> Entsoe.read(answers, settings, batch);
                case CSV, JSON -> MappedRows.read(answers, url, settings, batch);
            }
            batch.finish();
        } catch (IllegalArgumentException
                | DateTimeException
                | ArithmeticException
                | InputException
                | JacksonException e) {
            throw new SourceException("the answer cannot be read: " + e.getMessage(), e);
        }
        return batch;
    }

    static String header(Prices prices) {
        return switch (prices) {
            case GPU -> ObservationCsv.HEADER;
            case POWER -> "timestamp,end,zone,price";
            case BENCHMARK -> "date,price";
        };
    }

    LocalDate today() {
        return today;
    }

    List<String> lines() {
        return lines;
    }

    boolean isLegacy() {
        return readerVersion == 1;
    }

    /** Whether descriptions are looked up in the catalogue of models. */
    boolean usesCatalogue() {
        return readerVersion >= AnswerArchive.CATALOGUE_VERSION;
    }

    /** Whether a price without a currency of its own may be in another than dollars. */
    boolean checksCurrencies() {
        return readerVersion > AnswerArchive.CATALOGUE_VERSION;
    }

    DroppedRows dropped() {
        return dropped;
    }

    /** The GPU rows, each with the collector's name as its source. */
    List<Observation> observations() {
        return observations;
    }

    /** What was dropped, and what is doubtful in the stored rows, a line each. */
    List<String> report() {
        return Stream.concat(dropped.lines().stream(), notes.stream()).toList();
    }

    List<String> warnings() {
        return warnings;
    }

    /** Reads one of several independent parts, so that a provider that fails does not hold back the others. */
    void part(String name, Runnable reader) {
        int before = offers.size();
        try {
            reader.run();
        } catch (SourceException | InputException e) {
            offers.subList(before, offers.size()).clear();
            warnings.add(name + ": " + e.getMessage());
        }
    }

    /** @param cells by the index's columns; one that is left out is today, a list price, in USD, or empty */
    void offer(Map<String, String> cells) {
        Map<String, String> row = new HashMap<>(Map.of("date", today.toString(), "kind", "list", "currency", "USD"));
        row.putAll(cells);
        offers.add(row);
    }

    /** Adds a table in any form that the index reads. @param source replaces that of its rows */
    void table(String name, String text, String source) {
        table(name, text, source, row -> name + ", row " + row);
    }

    private void table(String name, String text, String source, LongFunction<String> place) {
        Path file = Path.of(name);
        RowLog log = RowLog.telling(List.of(file), (isRejected, _, row, reason) -> {
                    if (isRejected && firstRejection == null) {
                        firstRejection = "row " + row + ": " + reason;
                    }
                    if (isRejected && row == 0) {
                        dropped.skip("no row", reason);
                    }
                })
                .rejectingTo(rejected ->
                        dropped.reject(place.apply(rejected.row()), rejected, settings.source == Source.SKYPILOT))
                .warningTo(warning -> notes.add(warning.substring(warning.indexOf(": ") + 2)));
        List<Observation> read = new ArrayList<>();
        ObservationReader.readText(file, text, !isLegacy(), log, read::add);
        for (Observation row : read) {
            if (row.epochDay() > today.toEpochDay()) {
                dropped.skip("dated in the future", place.apply(row.row()));
            } else if (settings.isExcluded(row.provider())) {
                dropped.skip("excluded provider", row.provider());
            } else {
                lines.add(line(row, withOrigin(source, row)));
                observations.add(new Observation(
                        0,
                        row.row(),
                        row.epochDay(),
                        row.series().ofKind(row.kind(), settings.name()),
                        row.group(),
                        row.priceMicros(),
                        row.gpuHoursMicros(),
                        row.generated()));
            }
        }
    }

    /** A new origin starts a new series: the feed names its own, and the operator can declare one. */
    private String withOrigin(String source, Observation row) {
        String origin = (settings.source == Source.GPURENTALPRICES ? row.source() : "")
                + settings.lastBreak(row.provider(), LocalDate.ofEpochDay(row.epochDay()))
                        .map(day -> "/" + day)
                        .orElse("");
        return origin.isEmpty() ? source : source + OfferSources.VIA + origin;
    }

    private static String line(Observation row, String source) {
        return ObservationCsv.line(List.of(
                LocalDate.ofEpochDay(row.epochDay()).toString(),
                row.kind().name().toLowerCase(Locale.ROOT),
                row.provider(),
                row.group(),
                row.region(),
                row.model(),
                Integer.toString(row.gpuCount()),
                TERMS.get(row.term()),
                row.currency(),
                Commodity.ofModel(row.model()) == Commodity.TOKENS ? TokenPrices.UNIT : "gpu-hour",
                DecimalMicros.text(row.priceMicros()),
                row.gpuHoursMicros() == 0 ? "" : DecimalMicros.text(row.gpuHoursMicros()),
                source,
                Boolean.toString(row.generated())));
    }

    /** @param price per MWh; empty if it is not known yet */
    void power(Instant start, int minutes, String price) {
        if (!price.isEmpty()) {
            PowerDay day = new PowerDay(LocalDate.ofInstant(start, settings.timeZone), minutes);
            putOnce(power.computeIfAbsent(day, _ -> new TreeMap<>()), start, micros(price));
        }
    }

    /** @param price empty on a day without a value */
    void benchmark(LocalDate day, String price) {
        if (!price.isEmpty() && !day.isAfter(today)) {
            putOnce(values, day, micros(price));
        }
    }

    private static <K> void putOnce(Map<K, Long> prices, K when, long micros) {
        Long earlier = prices.put(when, micros);
        if (earlier != null && earlier != micros) {
            throw new SourceException("the answer has two prices for " + when);
        }
    }

    private static long micros(String price) {
        return DecimalMicros.parse(price).orElseThrow(() -> new SourceException("'" + price + "' is not a price"));
    }

    private void finish() {
        if (!offers.isEmpty()) {
            List<List<String>> rows = offers.stream()
                    .map(offer -> OFFER_COLUMNS.stream()
                            .map(column -> offer.getOrDefault(column, ""))
                            .toList())
                    .toList();
            // The index prefers a provider's direct report to a catalogue's.
            boolean isDirect = Set.of(Source.AWS, Source.AZURE, Source.ORACLE).contains(settings.source);
            table(
                    settings.name(),
                    text(OFFER_COLUMNS, rows),
                    isDirect ? "direct" : settings.name(),
                    row -> offers.get((int) row - 1).get("provider") + " "
                            + offers.get((int) row - 1).get("model"));
        }
        values.forEach((day, micros) -> lines.add(day + "," + DecimalMicros.text(micros)));
        finishPower();
        if (lines.isEmpty()) {
            String why = warnings.isEmpty() ? firstRejection : String.join("; ", warnings);
            why = why == null && dropped.count() > 0 ? String.join("; ", dropped.lines()) : why;
            String what = settings.prices == Prices.POWER ? "no complete day" : "no usable price";
            throw new SourceException("the answer has " + what + (why == null ? "" : " (" + why + ")"));
        }
    }

    /** Only whole days count, each at its finest resolution. */
    private void finishPower() {
        Map<LocalDate, PowerDay> whole = new TreeMap<>();
        power.keySet().stream()
                .filter(this::isWhole)
                .forEach(day ->
                        whole.merge(day.day(), day, (one, other) -> one.minutes() < other.minutes() ? one : other));
        for (PowerDay day : whole.values()) {
            power.get(day)
                    .forEach((start, micros) -> lines.add(String.join(
                            ",",
                            TIME.format(start.atZone(settings.timeZone)),
                            TIME.format(start.plus(Duration.ofMinutes(day.minutes()))
                                    .atZone(settings.timeZone)),
                            settings.zone(),
                            DecimalMicros.text(micros))));
        }
    }

    private boolean isWhole(PowerDay day) {
        Instant next = day.day().atStartOfDay(settings.timeZone).toInstant();
        for (Instant start : power.get(day).keySet()) {
            if (!start.equals(next)) {
                return false;
            }
            next = start.plus(Duration.ofMinutes(day.minutes()));
        }
        return next.equals(day.day().plusDays(1).atStartOfDay(settings.timeZone).toInstant());
    }

    static String text(List<String> columns, List<List<String>> rows) {
        StringBuilder text = new StringBuilder(String.join(",", columns)).append('\n');
        for (List<String> row : rows) {
            text.append(row.stream()
                            .map(cell ->
                                    '"' + cell.replaceAll("\\p{Cntrl}", " ").replace("\"", "\"\"") + '"')
                            .collect(Collectors.joining(",")))
                    .append('\n');
        }
        return text.toString();
    }
}
