package org.calx.acceptance.simulator.venue.story;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts how often each check has judged a case, and how often it has not. */
public final class Tally {
    /**
     * The cases of one check.
     *
     * @param postponed those for which something was still under way
     * @param excused those whose promise did not hold, because of a fault or the customer's own act
     * @param skipped those that should have been judged, and never were
     * @param unavailable those that a small venue lacks the service for
     */
    public record Count(long judged, long postponed, long excused, long skipped, long unavailable) {
        /** A single fault can hide fewer cases than this by chance. */
        private static final int MIN_SKIPPED = 20;

        /** Returns the sum of both counts. */
        public Count plus(Count other) {
            return new Count(
                    judged + other.judged,
                    postponed + other.postponed,
                    excused + other.excused,
                    skipped + other.skipped,
                    unavailable + other.unavailable);
        }

        /** Returns whether the check has skipped many cases and more than it has judged, or postponed many and judged none. */
        public boolean hardlyJudged() {
            return skipped >= MIN_SKIPPED && skipped > judged || postponed >= MIN_SKIPPED && judged == 0;
        }
    }

    private final Map<String, Count> counts = new TreeMap<>();
    private final List<String> unjudged = new ArrayList<>();

    /** Lists a check in the report even if it never has a case. */
    public void declare(String check) {
        counts.putIfAbsent(check, new Count(0, 0, 0, 0, 0));
    }

    /** Counts a case that a check has found right or wrong. */
    public void judged(String check) {
        counts.merge(check, new Count(1, 0, 0, 0, 0), Count::plus);
    }

    void postponed(String check) {
        counts.merge(check, new Count(0, 1, 0, 0, 0), Count::plus);
    }

    /** Counts a case in which a fault or the customer's own act has lifted the promise. */
    public void excused(String check) {
        counts.merge(check, new Count(0, 0, 1, 0, 0), Count::plus);
    }

    /** Counts a case as excused or as judged, and returns whether it is to be judged. */
    public boolean judgesUnless(String check, boolean isExcused) {
        if (isExcused) {
            excused(check);
        } else {
            judged(check);
        }
        return !isExcused;
    }

    /** Counts a case that a check could not decide. */
    public void skipped(String check) {
        counts.merge(check, new Count(0, 0, 0, 1, 0), Count::plus);
    }

    void neverJudged(String check, String subject) {
        skipped(check);
        unjudged.add(check + " of " + subject);
    }

    /** Counts a case that only a whole venue can decide. It never fails a run. */
    public void needsWholeVenue(String check) {
        counts.merge(check, new Count(0, 0, 0, 0, 1), Count::plus);
    }

    /** Returns the counts by the name of the check. */
    public Map<String, Count> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** Returns the postponed cases that the story's end has left unjudged, each with what was under way. */
    public List<String> unjudged() {
        return List.copyOf(unjudged);
    }
}
