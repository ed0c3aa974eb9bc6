package org.calx.index.power;

import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** The minutes of a zone that have a price: 180 bytes for each day. */
final class Minutes {
    private static final int A_DAY = 24 * 60;

    private final Map<Long, BitSet> days = new HashMap<>();

    /** Takes the minutes from a time to before another. @return how many had not been taken */
    int take(Instant from, Instant to) {
        int free = 0;
        long end = to.getEpochSecond() / 60;
        for (long minute = from.getEpochSecond() / 60; minute < end; ) {
            long day = Math.floorDiv(minute, A_DAY);
            int first = (int) (minute - day * A_DAY);
            int last = (int) Math.min(A_DAY, end - day * A_DAY);
            BitSet taken = days.computeIfAbsent(day, _ -> new BitSet(A_DAY));
            for (int at = taken.nextClearBit(first); at < last; at = taken.nextClearBit(at + 1)) {
                free++;
            }
            taken.set(first, last);
            minute = day * A_DAY + last;
        }
        return free;
    }
}
