package org.calx.index.power;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.table.internal.PeakHours;

/**
 * Averages of a zone's prices by block over days, months, quarters and years of local time. Every minute counts the same, so that quarter-hours,
 * hours and longer periods may stand in any mixture.
 */
public final class PowerAverages {
    private static final int HOURS = 24;

    private final ZoneId time;
    private final Holidays holidays;
    private final PeakHours peak;
    private final Map<LocalDate, Integer> peakMinutes = new HashMap<>();
    private final Map<String, Minutes> priced = new HashMap<>();
    private final TreeMap<Key, Sum> sums = new TreeMap<>();

    private record Key(String zone, PowerBlock block, int length, String period) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byZone = zone.compareTo(other.zone);
            int byBlock = byZone != 0 ? byZone : block.compareTo(other.block);
            int byLength = byBlock != 0 ? byBlock : Integer.compare(length, other.length);
            return byLength != 0 ? byLength : period.compareTo(other.period);
        }
    }

    private static final class Sum {
        private BigDecimal microMinutes = BigDecimal.ZERO;
        private long minutes;
        private long negativeMinutes;
        private LocalDate day;
    }

    /**
     * One average.
     *
     * @param period {@code 2024-07-31}, {@code 2024-07}, {@code 2024-Q3} or {@code 2024}
     * @param priceMicros mean price in micro-units per MWh, halves rounded away from zero
     * @param minutes minutes that it stands on
     * @param missingMinutes minutes of the block in the period that have no price
     * @param negativeMinutes minutes with a price below zero
     */
    public record Average(
            String zone,
            PowerBlock block,
            String period,
            long priceMicros,
            long minutes,
            long missingMinutes,
            long negativeMinutes) {}

    public PowerAverages(ZoneId time, Holidays holidays) {
        this(time, holidays, PeakHours.USUAL);
    }

    public PowerAverages(ZoneId time, Holidays holidays, PeakHours peak) {
        this.peak = peak;
        this.time = time;
        this.holidays = holidays;
    }

    /**
     * Takes a price for the minutes of its period that have none yet, each in the block and the day that it lies in by the local clock.
     *
     * @return false if all of its minutes have a price, which stands
     */
    public boolean add(PowerPrice price) {
        Instant end = price.start().plus(Duration.ofMinutes(price.minutes()));
        boolean taken = false;
        for (Instant from = price.start(); from.isBefore(end); ) {
            ZonedDateTime start = from.atZone(time);
            Instant edge = nextEdge(start);
            Instant to = edge.isBefore(end) ? edge : end;
            int minutes =
                    priced.computeIfAbsent(price.zone(), _ -> new Minutes()).take(from, to);
            if (minutes > 0) {
                add(price, start, minutes);
                taken = true;
            }
            from = to;
        }
        return taken;
    }

    /** The next time by the local clock at which a block or the day may end. */
    private Instant nextEdge(ZonedDateTime start) {
        int hour = start.getHour() + 1;
        while (hour < HOURS && peak.hours().contains(hour) == peak.hours().contains(start.getHour())) {
            hour++;
        }
        return start.toLocalDate().atStartOfDay().plusHours(hour).atZone(time).toInstant();
    }

    private int peakMinutesOn(LocalDate day) {
        return peakMinutes.computeIfAbsent(day, _ -> holidays.contains(day) ? 0 : peak.minutesOn(day, time));
    }

    private void add(PowerPrice price, ZonedDateTime start, int minutes) {
        boolean isPeak = peak.hours().contains(start.getHour()) && peakMinutesOn(start.toLocalDate()) > 0;
        List<String> periods = periodsOf(start.toLocalDate());
        for (PowerBlock block : PowerBlock.values()) {
            for (int length = 0; length < periods.size() && block.contains(isPeak); length++) {
                Key key = new Key(price.zone(), block, length, periods.get(length));
                Sum sum = sums.computeIfAbsent(key, _ -> new Sum());
                sum.microMinutes = sum.microMinutes.add(
                        BigDecimal.valueOf(price.priceMicros()).multiply(BigDecimal.valueOf(minutes)));
                sum.minutes += minutes;
                sum.negativeMinutes += price.priceMicros() < 0 ? minutes : 0;
                sum.day = start.toLocalDate();
            }
        }
    }

    private static List<String> periodsOf(LocalDate day) {
        String year = Integer.toString(day.getYear());
        return List.of(
                day.toString(), day.toString().substring(0, 7), year + "-Q" + (day.getMonthValue() + 2) / 3, year);
    }

    /** All averages, by zone, block, length of the period and period. */
    public List<Average> all() {
        List<Average> averages = new ArrayList<>();
        sums.forEach((key, sum) -> {
            long expected = expectedMinutes(key, sum.day);
            long mean = sum.microMinutes
                    .divide(BigDecimal.valueOf(sum.minutes), 0, RoundingMode.HALF_UP)
                    .longValueExact();
            averages.add(new Average(
                    key.zone, key.block, key.period, mean, sum.minutes, expected - sum.minutes, sum.negativeMinutes));
        });
        return averages;
    }

    private long expectedMinutes(Key key, LocalDate inside) {
        LocalDate first = inside;
        LocalDate after = inside.plusDays(1);
        if (key.length == 1) {
            first = inside.withDayOfMonth(1);
            after = first.plusMonths(1);
        } else if (key.length == 2) {
            first = inside.withDayOfMonth(1).minusMonths((inside.getMonthValue() - 1) % 3);
            after = first.plusMonths(3);
        } else if (key.length == 3) {
            first = inside.withDayOfYear(1);
            after = first.plusYears(1);
        }
        return first.datesUntil(after)
                .mapToLong(day -> key.block.minutesOf(minutesOf(day), peakMinutesOn(day)))
                .sum();
    }

    /** Minutes of a local day: 1,440, or 60 less or more when the clock changes. */
    private int minutesOf(LocalDate day) {
        return (int) Duration.between(day.atStartOfDay(time), day.plusDays(1).atStartOfDay(time))
                .toMinutes();
    }
}
