package org.calx.venue.internal.collect;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.index.input.Observation;
import org.calx.index.venue.DueFixings;
import org.calx.venue.internal.collect.Source.Prices;

/** One source on its schedule. Times are the venue's. One thread at a time collects; any may ask for the state. */
final class Collector {
    /** How many earlier days one request for power covers, and how many a new collector starts with. */
    static final int WINDOW_DAYS = 7;

    private static final Duration FIRST_RETRY = Duration.ofMinutes(5);
    private static final Duration MAX_RETRY = Duration.ofHours(1);

    /** A few odd rows are usual; more mean that the source has changed its form. */
    private static final int MAX_UNREADABLE_PERCENT = 5;

    /** @param newestDay null if there are no prices @param attempt null before the first @param fault null if the last attempt had none */
    private record State(LocalDate newestDay, Instant attempt, String fault, Instant next) {}

    private final CollectorSettings settings;
    private final ZoneId zone;
    private final CollectedFiles files;
    private final AnswerArchive archive;
    private final Predicate<LocalDate> isBusinessDate;
    private final Consumer<String> log;
    private volatile State state = new State(null, null, null, Instant.MIN);
    private volatile Batch lastBatch;
    private Duration retry = FIRST_RETRY;

    /** @param printZone the clock by which the index prints; power has no print, and keeps UTC */
    Collector(
            CollectorSettings settings,
            ZoneId printZone,
            Path prices,
            Path archives,
            Predicate<LocalDate> isBusinessDate,
            Consumer<String> log) {
        this.settings = settings;
        zone = settings.prices == Prices.POWER ? ZoneOffset.UTC : printZone;
        this.isBusinessDate = isBusinessDate;
        this.log = log;
        files = new CollectedFiles(prices, settings);
        archive = new AnswerArchive(archives.resolve(settings.name()));
    }

    CollectorSettings settings() {
        return settings;
    }

    CollectedFiles files() {
        return files;
    }

    boolean isDue(Instant now) {
        return !now.isBefore(state.next());
    }

    void collect(Fetcher fetcher, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        LocalDate newest = state.newestDay();
        String fault = null;
        try {
            newest = files.newestDay().orElse(null);
            LocalDate keptThrough = archive.open(settings, newest);
            for (LocalDate day = firstDay(newest, today); !day.isAfter(today); day = day.plusDays(1)) {
                fault = collectDay(fetcher, day, now, keptThrough);
            }
            LocalDate before = newest;
            newest = files.newestDay().orElse(null);
            // A source that is still down gets no requests for its history.
            if (before != null && (fault == null || !before.equals(newest))) {
                catchUp(fetcher, olderDays(before, today), now, keptThrough);
            }
        } catch (IOException | RuntimeException e) {
            // Neither a full disk nor an answer that no reader foresaw may stop the other sources or the fixings.
            fault = "the collection failed: " + e;
        }
        if (fault != null && !fault.equals(state.fault())) {
            log.accept("collector " + settings.name() + ": " + fault);
        }
        if (!Objects.equals(newest, state.newestDay())) {
            log.accept("collector " + settings.name() + ": prices until " + newest);
        }
        boolean isComplete = fault == null && newest != null && !newest.isBefore(expectedDay(today));
        state = new State(newest, now, fault, next(now, isComplete));
    }

    private LocalDate firstDay(LocalDate newest, LocalDate today) {
        if (!settings.url.contains(CollectorSettings.DATE) || newest != null && !newest.isBefore(today)) {
            return today;
        }
        LocalDate earliest = today.minusDays(WINDOW_DAYS + settings.lagDays);
        return newest == null || newest.isBefore(earliest) ? earliest : newest.plusDays(1);
    }

    /** The days to ask for, so that nothing is missing before those of a regular collection. */
    private List<LocalDate> olderDays(LocalDate lastStored, LocalDate today) throws IOException {
        LocalDate next = lastStored.plusDays(1);
        if (settings.source != Source.ENTSOE && settings.source != Source.SMARD) {
            LocalDate end = firstDay(lastStored, today);
            return settings.url.contains(CollectorSettings.DATE) && next.isBefore(end)
                    ? next.datesUntil(end).toList()
                    : List.of();
        }

        // Power has a price on every day, so each gap is asked for again while it can still get a fixing.
        LocalDate from = Collections.min(List.of(lastStored, today.minusDays(DueFixings.MAX_DAYS_BEHIND)));
        List<LocalDate> windowEnds = new ArrayList<>();
        for (LocalDate missing : files.missingDays(from, today.minusDays(WINDOW_DAYS))) {
            if (windowEnds.isEmpty() || missing.isAfter(windowEnds.getLast())) {
                windowEnds.add(missing.plusDays(WINDOW_DAYS));
            }
        }
        return windowEnds;
    }

    private void catchUp(Fetcher fetcher, List<LocalDate> days, Instant now, LocalDate keptThrough) throws IOException {
        for (LocalDate day : days) {
            try {
                Batch batch = archive.collect(settings, fetcher, day, now.atZone(zone));
                files.merge(batch.lines(), now.atZone(zone), keptThrough);
            } catch (SourceException e) {
                log.accept("collector " + settings.name() + ": " + day + ": " + e.getMessage());
            }
        }
    }

    /** @return what went wrong; null if nothing did */
    private String collectDay(Fetcher fetcher, LocalDate day, Instant now, LocalDate keptThrough) throws IOException {
        try {
            Batch batch = archive.collect(settings, fetcher, day, now.atZone(zone));
            files.merge(batch.lines(), now.atZone(zone), keptThrough);
            if (lastBatch == null || !lastBatch.report().equals(batch.report())) {
                batch.report().forEach(line -> log.accept("collector " + settings.name() + ": " + line));
            }
            lastBatch = batch;
            return batch.warnings().isEmpty() ? null : String.join("; ", batch.warnings());
        } catch (SourceException e) {
            return e.getMessage();
        }
    }

    private Instant next(Instant now, boolean isComplete) {
        long everySeconds = settings.every.toSeconds();
        Instant regular = Instant.ofEpochSecond((now.getEpochSecond() / everySeconds + 1) * everySeconds);
        if (isComplete) {
            retry = FIRST_RETRY;
            return regular;
        }
        Instant again = now.plus(retry);
        retry = Stream.of(retry.multipliedBy(2), MAX_RETRY)
                .min(Comparator.naturalOrder())
                .orElseThrow();
        // One more attempt at the time of the alert, so that it never rests on an old one.
        Instant alert = now.atZone(zone).with(settings.alertAt).toInstant();
        return Stream.of(regular, again, alert)
                .filter(now::isBefore)
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** The day whose prices should arrive on a day. Power is auctioned the day before its delivery, on every day. */
    private LocalDate expectedDay(LocalDate today) {
        LocalDate day = today.minusDays(settings.lagDays);
        if (settings.prices == Prices.POWER) {
            return day.plusDays(1);
        }
        return Stream.iterate(day, earlier -> earlier.minusDays(1))
                .limit(WINDOW_DAYS * 2L)
                .filter(isBusinessDate)
                .findFirst()
                .orElse(day);
    }

    /** Says so if the last attempt left the source without the prices that were due by then. */
    Optional<String> silence() {
        State last = state;
        if (last.attempt() == null) {
            return Optional.empty();
        }
        LocalDate expected = expectedDay(LocalDateTime.ofInstant(last.attempt(), zone)
                .minusSeconds(settings.alertAt.toSecondOfDay())
                .toLocalDate());
        if (last.newestDay() != null && !last.newestDay().isBefore(expected)) {
            return Optional.empty();
        }
        return Optional.of("collector %s has no prices of %s: %s"
                .formatted(
                        settings.name(),
                        expected,
                        last.fault() == null ? "its newest are of " + last.newestDay() : last.fault()));
    }

    /** The GPU rows of the last usable answer. */
    List<Observation> observations() {
        return lastBatch == null ? List.of() : lastBatch.observations();
    }

    /** How many rows of the last usable answer were dropped, if any were. */
    Optional<String> summary() {
        return Optional.ofNullable(lastBatch)
                .filter(batch -> batch.dropped().count() > 0)
                .map(batch -> "collector %s dropped %s of %s rows, %s of them unreadable"
                                .formatted(
                                        settings.name(),
                                        batch.dropped().count(),
                                        batch.dropped().count() + batch.lines().size(),
                                        batch.dropped().unreadable())
                        + (batch.isLegacy() ? ", with the outdated reader 1" : ""));
    }

    /** The causes, if too much of the last usable answer was not understood. */
    Optional<String> unreadable() {
        return Optional.ofNullable(lastBatch)
                .filter(batch -> batch.dropped().unreadable() * 100L
                        > MAX_UNREADABLE_PERCENT
                                * (long) (batch.dropped().unreadable()
                                        + batch.lines().size()))
                .map(batch -> "collector " + settings.name() + " cannot read all of its source: "
                        + String.join("; ", batch.report()));
    }

    Map<String, Object> status() {
        State last = state;
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("name", settings.name());
        status.put("source", settings.source.key());
        status.put("licence", settings.licence());
        status.put("newestDay", Objects.toString(last.newestDay(), ""));
        status.put("lastAttempt", Objects.toString(last.attempt(), ""));
        status.put("lastFault", Objects.toString(last.fault(), ""));
        status.put("report", lastBatch == null ? List.of() : lastBatch.report());
        return status;
    }
}
