package org.calx.index.times;

import java.util.Comparator;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;

/** The order in which a file has its rows. */
public enum RowOrder {
    OLDEST_FIRST,
    /** As price histories are often saved. */
    NEWEST_FIRST,
    /** Neither, so that only sorting helps. */
    MIXED;

    /**
     * The order of times; rows of the same time say nothing.
     *
     * @param times of the rows, on any scale that grows with time
     * @param comesTwice whether a time is one that the clock shows twice, on the day when it goes back: from there a later row may have an
     *     earlier time
     */
    public static RowOrder of(long[] times, LongPredicate comesTwice) {
        boolean up = false;
        boolean down = false;
        for (int row = 1; row < times.length; row++) {
            if (times[row] != times[row - 1] && !(comesTwice.test(times[row]) && comesTwice.test(times[row - 1]))) {
                up |= times[row] > times[row - 1];
                down |= times[row] < times[row - 1];
            }
        }
        if (up && down) {
            return MIXED;
        }
        return down ? NEWEST_FIRST : OLDEST_FIRST;
    }

    /** The places of the rows from the oldest to the newest; rows of the same time keep their order unless all are turned round. */
    public int[] oldestFirst(long[] times) {
        int last = times.length - 1;
        return switch (this) {
            case OLDEST_FIRST -> IntStream.range(0, times.length).toArray();
            case NEWEST_FIRST ->
                IntStream.range(0, times.length).map(at -> last - at).toArray();
            case MIXED ->
                IntStream.range(0, times.length)
                        .boxed()
                        .sorted(Comparator.comparingLong(at -> times[at]))
                        .mapToInt(Integer::intValue)
                        .toArray();
        };
    }
}
