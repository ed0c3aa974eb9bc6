package org.calx.index.power;

import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.index.times.Spacing;

/**
 * How long prices last whose file says only when they start.
 *
 * <p>Some sources leave out a price that repeats the one before, so that it lasts until the next, at the longest to the end of the local day.
 * They are known by this: within the days of some months rows are missing, and no price ever stands twice in a row. Elsewhere a price lasts as long as
 * the day's rows usually lie apart, and what is missing is missing.
 */
final class OpenEnds {
    private static final long HOUR = 3_600;
    private static final long DAY = 24 * HOUR;
    /** Gaps between hourly prices, in months that follow one another, that are no accident. */
    private static final int FEWEST_GAPS = 3;

    private final long[] starts;
    private final long[] micros;
    private final ZoneId time;
    private final Set<YearMonth> leavingOut = new HashSet<>();
    private final Map<YearMonth, int[]> evidence = new TreeMap<>();

    /**
     * Prices of one zone.
     *
     * @param starts seconds since 1970 in universal time, each after the one before
     * @param micros the prices
     */
    OpenEnds(long[] starts, long[] micros, ZoneId time) {
        this.starts = starts;
        this.micros = micros;
        this.time = time;
    }

    /** The length of each price in minutes. */
    int[] minutes() {
        long[] usual = new long[starts.length];
        boolean isDaily = starts.length > 1 && Spacing.of(starts).seconds() >= DAY;
        for (int from = 0, to; from < starts.length; from = to) {
            to = from + 1;
            while (to < starts.length && starts[to] < endOfDay(from)) {
                to++;
            }
            long before = from > 0 ? usual[from - 1] : HOUR;
            long apart = to - from > 1
                    ? Spacing.of(Arrays.copyOfRange(starts, from, to)).seconds()
                    : before;
            Arrays.fill(usual, from, to, isDaily ? endOfDay(from) - starts[from] : apart);
            weigh(from, to);
        }
        judge();
        int[] minutes = new int[starts.length];
        for (int at = 0; at < starts.length; at++) {
            long next = at + 1 < starts.length ? Math.min(endOfDay(at), starts[at + 1]) : endOfDay(at);
            // Files often end with the first price of a day that they do not hold.
            boolean isStray = at == starts.length - 1 && at > 0 && !day(at - 1).equals(day(at));
            boolean lasts = !isStray && leavingOut.contains(YearMonth.from(day(at)));
            minutes[at] = (int) ((lasts ? next - starts[at] : Math.min(usual[at], next - starts[at])) / 60);
        }
        return minutes;
    }

    /** Finds runs of months without a price that stands twice in a row, and with enough gaps. */
    private void judge() {
        List<YearMonth> run = new ArrayList<>();
        int gaps = 0;
        for (Map.Entry<YearMonth, int[]> one : evidence.entrySet()) {
            int[] found = one.getValue();
            if (found[1] > 0) {
                run.clear();
                gaps = 0;
                continue;
            }
            run.add(one.getKey());
            gaps += found[0] > 0 && found[2] != HOUR ? FEWEST_GAPS : found[0];
            if (gaps >= FEWEST_GAPS) {
                leavingOut.addAll(run);
                run.clear();
            }
        }
    }

    /** Whether any price was found to last until the next because repeated ones are left out. */
    boolean leavesOutRepeats() {
        return !leavingOut.isEmpty();
    }

    /** Counts of a day's month: gaps, prices that stand twice in a row, and the least distance. */
    private void weigh(int from, int to) {
        int[] found = evidence.computeIfAbsent(YearMonth.from(day(from)), _ -> new int[] {0, 0, Integer.MAX_VALUE});
        long least = Long.MAX_VALUE;
        for (int at = from + 1; at < to; at++) {
            least = Math.min(least, starts[at] - starts[at - 1]);
        }
        for (int at = from + 1; at < to; at++) {
            boolean isGap = starts[at] - starts[at - 1] > least;
            found[0] += isGap ? 1 : 0;
            found[1] += !isGap && micros[at] == micros[at - 1] ? 1 : 0;
        }
        found[2] = (int) Math.min(found[2], least);
    }

    private long endOfDay(int at) {
        return day(at).plusDays(1).atStartOfDay(time).toEpochSecond();
    }

    private LocalDate day(int at) {
        return LocalDate.ofInstant(Instant.ofEpochSecond(starts[at]), time);
    }
}
