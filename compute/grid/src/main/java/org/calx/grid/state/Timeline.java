package org.calx.grid.state;

import java.util.Map;
import java.util.TreeMap;

/** A number of units for each second, 0 unless set. Stating the same seconds twice counts them once. */
public final class Timeline {
    /** The value from each key until the next; neighbours differ, and the last is 0. */
    public TreeMap<Long, Integer> steps = new TreeMap<>();

    /** Replaces the value in an interval; an empty one changes nothing. */
    public void set(long fromS, long toS, int units) {
        if (fromS >= toS) {
            return;
        }
        int after = at(toS);
        steps.subMap(fromS, true, toS, true).clear();
        if (at(fromS) != units) {
            steps.put(fromS, units);
        }
        if (after != units) {
            steps.put(toS, after);
        }
    }

    /** Caps the value in an interval. */
    public void lower(long fromS, long toS, int units) {
        for (long startS = fromS; startS < toS; ) {
            long endS = nextStep(startS, toS);
            set(startS, endS, Math.min(units, at(startS)));
            startS = endS;
        }
    }

    /** Adds to the value in an interval. */
    public void add(long fromS, long toS, int units) {
        for (long startS = fromS; startS < toS; ) {
            long endS = nextStep(startS, toS);
            set(startS, endS, at(startS) + units);
            startS = endS;
        }
    }

    /** Adds another timeline's value to each second of an interval. */
    public void add(long fromS, long toS, Timeline other) {
        for (long startS = fromS; startS < toS; ) {
            long endS = other.nextStep(startS, toS);
            add(startS, endS, other.at(startS));
            startS = endS;
        }
    }

    /** Unit-seconds in an interval. */
    public long sum(long fromS, long toS) {
        long sum = 0;
        for (long startS = fromS; startS < toS; ) {
            long endS = nextStep(startS, toS);
            sum += at(startS) * (endS - startS);
            startS = endS;
        }
        return sum;
    }

    private long nextStep(long afterS, long limitS) {
        Long next = steps.higherKey(afterS);
        return next == null ? limitS : Math.min(next, limitS);
    }

    private int at(long timeS) {
        Map.Entry<Long, Integer> step = steps.floorEntry(timeS);
        return step == null ? 0 : step.getValue();
    }
}
