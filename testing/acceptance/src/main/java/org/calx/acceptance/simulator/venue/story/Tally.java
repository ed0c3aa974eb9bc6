package org.calx.acceptance.simulator.venue.story;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Counts how often each check has judged a case, and how often it had to skip one. */
public final class Tally {
    /**
     * The cases of one check.
     *
     * @param unavailable those that a small venue lacks the service for
     */
    public record Count(long judged, long skipped, long unavailable) {
        /** A single fault can hide fewer cases than this by chance. */
        private static final int MIN_SKIPPED = 20;

        /** Returns the sum of both counts. */
        public Count plus(Count other) {
            return new Count(judged + other.judged, skipped + other.skipped, unavailable + other.unavailable);
        }

        /** Returns whether the check has skipped many cases, and more than it has judged. */
        public boolean hardlyJudged() {
            return skipped >= MIN_SKIPPED && skipped > judged;
        }
    }

    private final Map<String, Count> counts = new TreeMap<>();

    /** Lists a check in the report even if it never has a case. */
    public void declare(String check) {
        counts.putIfAbsent(check, new Count(0, 0, 0));
    }

    /** Counts a case that a check has found right or wrong. */
    public void judged(String check) {
        counts.merge(check, new Count(1, 0, 0), Count::plus);
    }

    /** Counts a case that a check could not decide. */
    public void skipped(String check) {
        counts.merge(check, new Count(0, 1, 0), Count::plus);
    }

    /** Counts a case that only a whole venue can decide. It never fails a run. */
    public void needsWholeVenue(String check) {
        counts.merge(check, new Count(0, 0, 1), Count::plus);
    }

    /** Returns the counts by the name of the check. */
    public Map<String, Count> counts() {
        return Collections.unmodifiableMap(counts);
    }
}
