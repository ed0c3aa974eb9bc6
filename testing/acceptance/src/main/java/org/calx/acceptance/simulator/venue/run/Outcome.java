package org.calx.acceptance.simulator.venue.run;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.calx.acceptance.simulator.venue.story.Tally;

/**
 * How one story ended.
 *
 * @param broken the first violation of each check that no known failure explains
 * @param errors the failures of the simulator itself
 * @param knownFailures the descriptions of those that it met
 * @param succeeded the methods that succeeded
 * @param tally the cases of each check
 * @param unjudged the postponed cases that were never judged
 */
record Outcome(
        long seed,
        int days,
        String digest,
        List<String> broken,
        List<String> errors,
        List<String> knownFailures,
        Set<String> succeeded,
        Map<String, Tally.Count> tally,
        List<String> unjudged) {}
