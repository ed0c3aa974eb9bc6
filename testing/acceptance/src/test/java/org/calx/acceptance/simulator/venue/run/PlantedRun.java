package org.calx.acceptance.simulator.venue.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.logging.LogManager;
import java.util.stream.Collectors;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.Violation;

/** Plays stories in a JVM that has the planted faults: each once without a fault, and then with each fault that it reaches. */
final class PlantedRun {

    /** A story's run without a fault: the checks that failed in it, and the faults whose code it reached. */
    private record Baseline(Story story, List<Long> amountsMicros, Set<String> failing, Set<String> reached) {}

    private final Set<String> faults = new TreeSet<>();
    private final Set<String> caught = new TreeSet<>();
    private final Set<String> missed = new TreeSet<>();
    private boolean hasFalseAlarm;

    private PlantedRun() {}

    /** Takes a pattern of the faults' names, and then each story's options as one argument. Exits with 1 after a miss, or if a fault is never caught. */
    static void main(String[] arguments) throws IOException {
        LogManager.getLogManager().reset();
        PlantedRun run = new PlantedRun();
        PlantedFault.all().stream()
                .map(PlantedFault::name)
                .filter(name -> name.matches(arguments[0]))
                .forEach(run.faults::add);
        List.of(arguments).subList(1, arguments.length).stream()
                .map(run::playClean)
                .toList()
                .forEach(run::playFaults);
        System.exit(run.report() ? 0 : 1);
    }

    private Baseline playClean(String options) {
        Story story = SimulateVenue.storyOf(options.split(" "));
        Journal clean = new Journal(_ -> {});
        FaultSwitch.select("");
        StoryRun.play(story, clean, _ -> false);
        System.out.println(options + " reaches " + FaultSwitch.reached());
        System.out.println("  cases: " + clean.tally().counts());
        if (!clean.violations().isEmpty() || !clean.errors().isEmpty()) {
            hasFalseAlarm = true;
            System.out.println("  FAILS WITHOUT A FAULT: " + clean.violations() + clean.errors());
        }
        Set<String> failing = clean.violations().stream().map(Violation::check).collect(Collectors.toSet());
        return new Baseline(story, clean.amountsMicros(), failing, FaultSwitch.reached());
    }

    private void playFaults(Baseline clean) {
        for (String fault : clean.reached) {
            if (faults.contains(fault)) {
                System.out.println("seed " + clean.story.seed() + ", " + fault + ": " + playWith(fault, clean));
            }
        }
    }

    /** Returns the verdict. A check that also fails without the fault has caught nothing. */
    private String playWith(String fault, Baseline clean) {
        Journal journal = new Journal(_ -> {});
        Supplier<Optional<Violation>> found = () -> journal.violations().stream()
                .filter(each -> !clean.failing.contains(each.check()))
                .findFirst();
        FaultSwitch.select(fault);
        StoryRun.play(clean.story, journal, _ -> found.get().isPresent());
        if (found.get().isPresent()) {
            caught.add(fault);
            return "caught by " + found.get().orElseThrow();
        }
        if (journal.amountsMicros().equals(clean.amountsMicros)) {
            return "changes no amount";
        }
        missed.add(fault);
        return "MISSED " + journal.errors();
    }

    private boolean report() {
        caught.removeAll(missed);
        List<String> idle = faults.stream()
                .filter(fault -> !caught.contains(fault) && !missed.contains(fault))
                .toList();
        System.out.printf(
                "Always caught: %d of %d; missed: %s; without effect: %s%n",
                caught.size(), faults.size(), missed, idle);
        return !hasFalseAlarm && missed.isEmpty() && idle.isEmpty();
    }
}
