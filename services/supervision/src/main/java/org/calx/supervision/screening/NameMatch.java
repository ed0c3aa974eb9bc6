package org.calx.supervision.screening;

import java.util.List;

/**
 * How alike two names are.
 *
 * @param score from 0 to 1
 * @param reasons what was taken for equal, and what differs
 */
public record NameMatch(double score, List<String> reasons) {
    /** The lowest score of a match. */
    public static final double THRESHOLD = 0.7;

    /**
     * Compares two names of people, organisations or vessels, in any script.
     *
     * @throws IllegalArgumentException if one has more than 500 characters
     */
    public static NameMatch of(String first, String second) {
        return Alignment.compare(Name.of(first), Name.of(second), false);
    }

    /** Whether a compliance officer should look at the pair. */
    public boolean match() {
        return score >= THRESHOLD;
    }
}
