package org.calx.acceptance.simulator.venue.run;

import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** What the code of a planted fault calls. All faults are compiled in together, and at most one is on. */
public final class FaultSwitch {
    private static final int WHOLE_PERCENT = 100;
    private static final Set<String> REACHED = new TreeSet<>();
    private static String active = "";

    private FaultSwitch() {}

    /** Returns an amount, or a percentage of it while this fault is on. */
    public static long scale(String fault, long amount, int percent) {
        long wrong = Math.multiplyExact(amount, percent) / WHOLE_PERCENT;
        return wrong != amount && acts(fault) ? wrong : amount;
    }

    /** Returns the right value, or the wrong one while this fault is on. */
    public static <T> T replace(String fault, T right, T wrong) {
        return !Objects.equals(right, wrong) && acts(fault) ? wrong : right;
    }

    private static boolean acts(String fault) {
        REACHED.add(fault);
        return fault.equals(active);
    }

    /** Switches one fault on for the next story, or none for an empty name. */
    public static void select(String fault) {
        active = fault;
        REACHED.clear();
    }

    /** Returns the faults that have acted in this story, or would have if they were on. */
    public static Set<String> reached() {
        return new TreeSet<>(REACHED);
    }
}
