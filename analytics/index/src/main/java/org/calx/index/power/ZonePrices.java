package org.calx.index.power;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.index.times.RowOrder;

/** The prices that a file has of one zone: put in order, in universal time, each with its length. Takes 24 bytes a price. */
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
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
            micros = Arrays.copyOf(micros, 2 * size);
        }
        starts[size] = start;
        ends[size] = end > start ? end : OPEN;
        micros[size++] = priceMicros;
    }

    /** Gives all prices to the sink, the oldest first and as often as their time stands there, and what is to be told of them to the notices. */
    public void give(Consumer<PowerPrice> sink, Consumer<String> notices) {
        long[] written = Arrays.copyOf(starts, size);
        RowOrder order = RowOrder.of(written, clock == null ? _ -> false : clock::comesTwice);
        if (order != RowOrder.OLDEST_FIRST) {
            notices.accept(
                    zone + ": the rows " + (order == RowOrder.MIXED ? "are in no order" : "begin with the newest")
                            + "; they were sorted by time");
        }
        int[] places = order.oldestFirst(written);
        long[] seconds = seconds(places, order);
        int[] doubles = new int[size];
        int[] kept = distinct(places, seconds, doubles);
        long[] begins = Arrays.stream(kept).mapToLong(at -> seconds[at]).toArray();
        long[] prices = Arrays.stream(kept).mapToLong(at -> micros[at]).toArray();
        OpenEnds open = new OpenEnds(begins, prices, time);
        boolean isOpen = Arrays.stream(kept).anyMatch(at -> ends[at] == OPEN);
        int[] usual = isOpen ? open.minutes() : new int[0];
        if (open.leavesOutRepeats()) {
            notices.accept(zone + ": prices that repeat the one before are left out, so each lasts until the next");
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
                PowerPrice price = new PowerPrice(zone, Instant.ofEpochSecond(begins[at]), (int) length, prices[at]);
                IntStream.rangeClosed(0, doubles[at]).forEach(_ -> sink.accept(price));
            }
        }
        if (gaps > 0) {
            notices.accept(zone + ": prices are missing in " + gaps + (gaps == 1 ? " place" : " places, the first")
                    + " from " + firstGap.atZone(time).toLocalDateTime());
        }
        int doubled = size - kept.length;
        if (doubled > 0) {
            notices.accept(zone + ": " + doubled + (doubled == 1 ? " row has" : " rows have")
                    + " the time of another, whose price stands");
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
            seconds[row] = clock == null ? starts[row] : clock.seconds(starts[row], last);
            before = seconds[row];
        }
        return seconds;
    }

    private long length(int row, long start) {
        return clock == null ? (ends[row] - start) / 60 : clock.minutes(starts[row], start, ends[row]);
    }

    /** The rows in order of time, of equal ones the first in the file; and how many others each has. */
    private int[] distinct(int[] places, long[] seconds, int[] doubles) {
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
                kept[count - 1] = Math.min(kept[count - 1], row);
                doubles[count - 1]++;
            }
        }
        return Arrays.copyOf(kept, count);
    }
}
