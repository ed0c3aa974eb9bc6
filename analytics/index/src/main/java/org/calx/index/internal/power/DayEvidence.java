package org.calx.index.internal.power;

import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a zone's files show of each day besides its averages: the size of its prices, and reasons to doubt them. */
public final class DayEvidence {
    /** Sources round an hour's mean of quarter-hours to cents. */
    private static final long ROUNDING_MICROS = 10_000;

    private static final int HOUR_MINUTES = 60;

    /** Real zeros come at noon or before dawn, and hardly ever last through the evening peak. */
    private static final LocalTime EVENING = LocalTime.of(17, 0);

    private record Period(Instant start, int minutes) {}

    private record Quote(Path file, long priceMicros) {}

    private record Hour(Path file, Instant start) {}

    private record Sum(long microMinutes, int minutes) {}

    private final ZoneId zone;
    private final Map<LocalDate, Long> maxMicros = new HashMap<>();
    private final Map<LocalDate, String> doubts = new HashMap<>();
    private final Map<LocalDate, Long> eveningMaxMicros = new HashMap<>();
    private final Map<Period, Quote> quotes = new HashMap<>();
    private final Map<Hour, Sum> hours = new HashMap<>();
    private final List<String> unusedFiles = new ArrayList<>();

    /** @param zone local time of the days */
    public DayEvidence(ZoneId zone) {
        this.zone = zone;
    }

    /**
     * Takes a file's price per MWh, once for each period.
     *
     * @param doubt about the whole file
     */
    public void add(Path file, Instant start, int minutes, long priceMicros, Optional<String> doubt) {
        LocalDate day = LocalDate.ofInstant(start, zone);
        maxMicros.merge(day, Math.abs(priceMicros), Math::max);
        if (!LocalTime.ofInstant(start, zone).isBefore(EVENING)) {
            eveningMaxMicros.merge(day, Math.abs(priceMicros), Math::max);
        }
        doubt.ifPresent(text -> doubts.computeIfAbsent(day, _ -> file.getFileName() + ": " + text));
        compare(day, new Period(start, minutes), new Quote(file, priceMicros));
        if (minutes < HOUR_MINUTES) {
            Hour hour = new Hour(
                    file, start.atZone(zone).truncatedTo(ChronoUnit.HOURS).toInstant());
            Sum sum = hours.merge(
                    hour,
                    new Sum(priceMicros * minutes, minutes),
                    (one, other) -> new Sum(one.microMinutes + other.microMinutes, one.minutes + other.minutes));
            if (sum.minutes == HOUR_MINUTES) {
                hours.remove(hour);
                compare(day, new Period(hour.start, HOUR_MINUTES), new Quote(file, sum.microMinutes / HOUR_MINUTES));
            }
        }
    }

    private void compare(LocalDate day, Period period, Quote quote) {
        Quote first = quotes.putIfAbsent(period, quote);
        if (first != null && Math.abs(first.priceMicros - quote.priceMicros) > ROUNDING_MICROS) {
            doubts.putIfAbsent(
                    day,
                    "%s and %s give different prices for %s; remove the wrong one"
                            .formatted(
                                    first.file.getFileName(),
                                    quote.file.getFileName(),
                                    LocalTime.ofInstant(period.start, zone)));
        }
    }

    /** Records a reason to hold a day's fixing. */
    public void addDoubt(LocalDate day, String reason) {
        doubts.putIfAbsent(day, reason);
    }

    /** Records the message about a file that gave the zone no price. */
    public void addUnusedFile(String message) {
        unusedFiles.add(message);
    }

    /** A message for each file that gave the zone no price. */
    public List<String> unusedFiles() {
        return List.copyOf(unusedFiles);
    }

    /** The day's largest absolute price in micros per MWh; empty if it has none. */
    public Optional<Long> maxMicros(LocalDate day) {
        return Optional.ofNullable(maxMicros.get(day));
    }

    /** Why the day's prices may have been misread. */
    public Optional<String> doubt(LocalDate day) {
        boolean endsWithZeros = eveningMaxMicros.getOrDefault(day, -1L) == 0;
        return Optional.ofNullable(doubts.get(day))
                .or(() -> endsWithZeros
                        ? Optional.of("all prices from " + EVENING + " are 0, as in an export of unpublished hours")
                        : Optional.empty());
    }
}
