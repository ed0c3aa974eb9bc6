package org.calx.acceptance.simulator.book;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds a few commands that fail in many that do. */
final class Shrinking {
    private Shrinking() {}

    /** Leaves out parts, first large ones, as long as the rest still fails. */
    static List<BookCommand> shrink(List<BookCommand> failing, Predicate<List<BookCommand>> fails) {
        List<BookCommand> left = failing;
        for (int part = Math.max(1, left.size() / 2); ; part = Math.max(1, part / 2)) {
            int before = left.size();
            for (int from = 0; from < left.size(); ) {
                List<BookCommand> without = new ArrayList<>(left.subList(0, from));
                without.addAll(left.subList(Math.min(left.size(), from + part), left.size()));
                if (fails.test(without)) {
                    left = without;
                } else {
                    from += part;
                }
            }
            if (part == 1 && left.size() == before) {
                return left;
            }
        }
    }
}
