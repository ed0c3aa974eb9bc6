package org.calx.acceptance.simulator.venue.run;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.KnownFailure;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Tally;
import org.calx.acceptance.simulator.venue.story.Violation;

/** What all stories of a run have met and missed. */
final class Report {
    private final List<KnownFailure> known;
    private final Map<String, Set<Long>> seedsByFailure = new TreeMap<>();
    private final Set<String> missedMethods = Areas.calledMethods();
    private final Set<Long> brokenSeeds = new TreeSet<>();
    private final Map<String, Tally.Count> tally = new TreeMap<>();
    private int stories;
    private int failed;
    private int days;

    Report(List<KnownFailure> known) {
        this.known = known;
    }

    /** The violations that no known failure explains. */
    List<Violation> unknown(Journal journal) {
        return journal.violations().stream()
                .filter(violation -> known.stream().noneMatch(each -> each.matches(violation)))
                .toList();
    }

    Outcome judge(Story story, Journal journal, String digest) {
        Map<String, String> broken = new LinkedHashMap<>();
        unknown(journal).forEach(each -> broken.putIfAbsent(each.check(), each.toString()));
        return new Outcome(
                story.seed(),
                story.days() + Setup.SETTLING_DAYS,
                digest,
                List.copyOf(broken.values()),
                journal.errors(),
                known.stream()
                        .filter(each -> journal.violations().stream().anyMatch(each::matches))
                        .map(KnownFailure::description)
                        .toList(),
                journal.succeeded(),
                journal.tally().counts(),
                journal.tally().unjudged());
    }

    /** Counts and prints a story's end. Any thread may call it. */
    synchronized void add(Outcome outcome, PrintStream out) {
        stories++;
        days += outcome.days();
        failed += outcome.broken().isEmpty() && outcome.errors().isEmpty() ? 0 : 1;
        if (!outcome.broken().isEmpty()) {
            brokenSeeds.add(outcome.seed());
        }
        outcome.tally().forEach((check, count) -> tally.merge(check, count, Tally.Count::plus));
        missedMethods.removeAll(outcome.succeeded());
        outcome.knownFailures().forEach(each -> seedsByFailure
                .computeIfAbsent(each, _ -> new TreeSet<>())
                .add(outcome.seed()));
        out.println("seed " + outcome.seed() + " has ended with the digest " + outcome.digest());

        outcome.unjudged().forEach(left -> out.println("  never judged: " + left));
        outcome.errors().forEach(error -> out.println("  error: " + error));
        outcome.broken().forEach(violation -> out.println("  broken: " + violation));
    }

    Optional<Long> firstBrokenSeed() {
        return brokenSeeds.stream().findFirst();
    }

    boolean hasFailed() {
        return failed > 0 || tally.values().stream().anyMatch(Tally.Count::hardlyJudged);
    }

    void print(PrintStream out) {
        out.println("Known failures that were met: " + seedsByFailure.size() + " of "
                + known.stream().map(KnownFailure::description).distinct().count());
        seedsByFailure.forEach((description, seeds) -> out.println("  " + description + "; seeds " + seeds));
        out.println("Methods that never succeeded: " + missedMethods.size() + " of "
                + Areas.calledMethods().size());
        missedMethods.stream()
                .collect(Collectors.groupingBy(
                        method -> method.replaceFirst("\\w+$", ""),
                        TreeMap::new,
                        Collectors.mapping(
                                method -> method.replaceFirst(".*\\W", ""), Collectors.joining(", ", "{", "}"))))
                .forEach((prefix, names) -> out.println("  " + prefix + names));
        out.printf(
                "%-40s %9s %10s %9s %9s %12s%n", "Check", "judged", "postponed", "excused", "skipped", "unavailable");
        tally.forEach((check, count) -> out.printf(
                "  %-38s %9d %10d %9d %9d %12d%s%n",
                check,
                count.judged(),
                count.postponed(),
                count.excused(),
                count.skipped(),
                count.unavailable(),
                count.hardlyJudged() ? "  FAILED: it hardly judged" : ""));
        out.println("Stories: " + stories + ", failed: " + failed + ", simulated days: " + days);
    }
}
