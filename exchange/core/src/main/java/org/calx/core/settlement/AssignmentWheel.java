package org.calx.core.settlement;

import java.util.Arrays;

/** Who is assigned: all short lots stand on a wheel, and those from a drawn place on are. So each lot has the same chance. */
final class AssignmentWheel {
    private AssignmentWheel() {}

    /**
     * The lots assigned to each writer.
     *
     * @param exercisedLots from 1 to the sum of the short lots
     * @param place any number; counted around the wheel
     */
    static long[] assign(long[] shortLots, long exercisedLots, long place) {
        long all = Arrays.stream(shortLots).sum();
        long from = Math.floorMod(place, all);
        long to = from + exercisedLots;
        long[] assigned = new long[shortLots.length];
        long first = 0;
        for (int i = 0; i < assigned.length; i++) {
            long end = first + shortLots[i];
            assigned[i] = Math.clamp(to, first, end)
                    - Math.clamp(from, first, end)
                    + Math.clamp(to - all, first, end)
                    - first;
            first = end;
        }
        return assigned;
    }

    /** A place from numbers of the log, so that a replay draws the same: the finaliser of SplitMix64. */
    static long draw(long timeNs, int instrumentId) {
        long mixed = timeNs + instrumentId * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ mixed >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return mixed ^ mixed >>> 31;
    }
}
