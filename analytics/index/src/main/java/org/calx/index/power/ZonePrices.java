package org.calx.index.power;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.index.input.PriceConflict;
import org.calx.index.times.RowOrder;
import org.calx.table.TableTime;

/** The prices that a file has of one zone: put in order, in universal time, each with its length. Takes 36 bytes a price. */
public final class ZonePrices {
    /** Stands for an end that the file does not tell. */
    public static final long OPEN = Long.MIN_VALUE;

    private static final int FIRST_SIZE = 64;

    private final String zone;
    private final ZoneId time;
    private final DeliveryClock clock;
    private long[] starts = new long[FIRST_SIZE];
    private long[] ends = new long[FIRST_SIZE];
    private long[] micros = new long[FIRST_SIZE];
    /** Seconds since 1970 of a start whose offset is known, among local times; else {@link #OPEN}. Its end is then in seconds too. */
    private long[] exact = new long[FIRST_SIZE];

    private int[] rows = new int[FIRST_SIZE];
    private int size;

    /** Prices whose times are seconds since 1970 in universal time; days are those of the local time. */
    public ZonePrices(String zone, ZoneId time) {
        this(zone, time, null);
    }

    /** @param clock of local times; null if the times are seconds since 1970 in universal time */
    ZonePrices(String zone, ZoneId time, DeliveryClock clock) {
        this.zone = zone;
        this.time = time;
        this.clock = clock;
    }

    /** Takes a price; times are local ones of {@link DeliveryClock} or seconds. An end that does not come after the start tells nothing. */
    public void add(long start, long end, long priceMicros) {
        add(start, clock == null ? start : OPEN, end > start ? end : OPEN, priceMicros, 0);
    }

    /** Takes the price of a file's row, counted from 1. */
    void add(TableTime period, long priceMicros, int row) {
        boolean hasEnd = period.end() != null && period.end().isAfter(period.start());
        if (period.offset() == null) {
            long end = hasEnd ? DeliveryClock.local(period.end()) : OPEN;
            add(DeliveryClock.local(period.start()), OPEN, end, priceMicros, row);
        } else {
            long start = period.start().toEpochSecond(period.offset());
            long end = hasEnd ? period.end().toEpochSecond(period.offset()) : OPEN;
            add(clock.localOf(start), start, end, priceMicros, row);
        }
    }

    private void add(long start, long exactStart, long end, long priceMicros, int row) {
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
            micros = Arrays.copyOf(micros, 2 * size);
            exact = Arrays.copyOf(exact, 2 * size);
            rows = Arrays.copyOf(rows, 2 * size);
        }
        starts[size] = start;
        exact[size] = exactStart;
        ends[size] = end;
        rows[size] = row;
        micros[size++] = priceMicros;
    }

    /** Whether every price of this series is the other's for the same local time. */
    boolean repeats(ZonePrices other) {
        Set<List<Long>> known = new HashSet<>();
        for (int at = 0; at < other.size; at++) {
            known.add(List.of(other.starts[at], other.micros[at]));
        }
        return IntStream.range(0, size).allMatch(at -> known.contains(List.of(starts[at], micros[at])));
    }

    /** Gives all prices to the sink, the oldest first and as often as their time stands there, and what is to be told of them to the notices. */
    public void give(Consumer<PowerPrice> sink, Consumer<String> notices) {
        give(zone, sink, notices);
    }

    /** As {@link #give(Consumer, Consumer)}, under a name. @throws PriceConflict if two rows give one time different prices */
    void give(String name, Consumer<PowerPrice> sink, Consumer<String> notices) {
        long[] written = Arrays.copyOf(starts, size);
        RowOrder order = RowOrder.of(written, clock == null ? _ -> false : clock::comesTwice);
        if (order != RowOrder.OLDEST_FIRST) {
            notices.accept(
                    name + ": the rows " + (order == RowOrder.MIXED ? "are in no order" : "begin with the newest")
                            + "; they were sorted by time");
        }
        int[] places = order.oldestFirst(written);
        long[] seconds = seconds(places, order);
        int[] doubles = new int[size];
        int[] kept = distinct(name, places, seconds, doubles);
        long[] begins = Arrays.stream(kept).mapToLong(at -> seconds[at]).toArray();
        long[] prices = Arrays.stream(kept).mapToLong(at -> micros[at]).toArray();
        OpenEnds open = new OpenEnds(begins, prices, time);
        boolean isOpen = Arrays.stream(kept).anyMatch(at -> ends[at] == OPEN);
        int[] usual = isOpen ? open.minutes() : new int[0];
        if (open.leavesOutRepeats()) {
            notices.accept(name + ": prices that repeat the one before are left out, so each lasts until the next");
        }
        int gaps = 0;
        Instant firstGap = null;
        for (int at = 0; at < kept.length; at++) {
            int row = kept[at];
            long next = at + 1 < kept.length ? (begins[at + 1] - begins[at]) / 60 : Long.MAX_VALUE;
            long length = ends[row] == OPEN ? usual[at] : Math.min(next, length(row, begins[at]));
            if (length < next && at + 1 < kept.length) {
                firstGap = gaps++ == 0 ? Instant.ofEpochSecond(begins[at] + length * 60) : firstGap;
            }
            if (length > 0) {
                PowerPrice price = new PowerPrice(name, Instant.ofEpochSecond(begins[at]), (int) length, prices[at]);
                IntStream.rangeClosed(0, doubles[at]).forEach(_ -> sink.accept(price));
            }
        }
        if (gaps > 0) {
            notices.accept(name + ": prices are missing in " + gaps + (gaps == 1 ? " place" : " places, the first")
                    + " from " + firstGap.atZone(time).toLocalDateTime());
        }
        int doubled = size - kept.length;
        if (doubled > 0) {
            notices.accept(name + ": " + doubled + (doubled == 1 ? " row has" : " rows have")
                    + " the same time as another row, whose price is used");
        }
    }

    /** Universal time of each row. In no order, only the second of two equal times is the clock's second round. */
    private long[] seconds(int[] places, RowOrder order) {
        long[] seconds = new long[size];
        long before = Long.MIN_VALUE;
        for (int at = 0; at < size; at++) {
            int row = places[at];
            boolean isSecond = at > 0 && starts[row] == starts[places[at - 1]];
            long last = order == RowOrder.MIXED && !isSecond ? Long.MIN_VALUE : before;
            seconds[row] = exact[row] != OPEN ? exact[row] : clock.seconds(starts[row], last);
            before = seconds[row];
        }
        return seconds;
    }

    private long length(int row, long start) {
        return exact[row] != OPEN ? (ends[row] - start) / 60 : clock.minutes(starts[row], start, ends[row]);
    }

    /** The rows in order of time, of equal ones the first in the file; and how many others each has. */
    private int[] distinct(String name, int[] places, long[] seconds, int[] doubles) {
        boolean isSorted = IntStream.range(1, size).allMatch(at -> seconds[places[at]] >= seconds[places[at - 1]]);
        int[] sorted = isSorted
                ? places
                : Arrays.stream(places)
                        .boxed()
                        .sorted((left, right) -> Long.compare(seconds[left], seconds[right]))
                        .mapToInt(Integer::intValue)
                        .toArray();
        int[] kept = new int[size];
        int count = 0;
        for (int row : sorted) {
            if (count == 0 || seconds[kept[count - 1]] != seconds[row]) {
                kept[count++] = row;
            } else {
                rejectConflict(name, kept[count - 1], row, seconds[row]);
                kept[count - 1] = Math.min(kept[count - 1], row);
                doubles[count - 1]++;
            }
        }
        return Arrays.copyOf(kept, count);
    }

    /** Files that give every day 24 hours have a price for the hour that the clock skips; it falls on the next hour and is no conflict. */
    private void rejectConflict(String name, int one, int other, long seconds) {
        if (micros[one] != micros[other]
                && rows[one] > 0
                && !clock.isSkipped(starts[one])
                && !clock.isSkipped(starts[other])) {
            throw new PriceConflict(
                    name + " at " + LocalDateTime.ofInstant(Instant.ofEpochSecond(seconds), time),
                    rows[one],
                    rows[other]);
        }
    }
}
