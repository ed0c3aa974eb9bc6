package org.calx.acceptance.simulator.venue.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.Tally;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every guard is judged, for a maker of futures and for one of options. */
class KeyMakersTest {
    private static final List<String> CHECKS = List.of(
            "maker-protection-exceeded",
            "maker-position-exceeded",
            "maker-loss-exceeded",
            "maker-price-bound-exceeded",
            "maker-freezes-without-cause",
            "maker-stops-without-cause");

    /** A loss stops a maker for the date, so it comes after the sweeps, which also leave positions to close. */
    private static final String STORY = """
            --seed 5 --days 2 --start 2026-09-01 --china false --maker false --contracts short
            --only makers.deposit@0,makers.sweep@0,makers.withdraw@0,makers.order@0,makers.restart@0,makers.sweep@0
            --only makers.lose@0,makers.lose@0,makers.lose@0,makers.restart@1
            --only makers.sweep@4,fault.crash@4,fault.network@5,makers.sweep@5,fault.cut-off@5,makers.sweep@6,makers.lose@6
            """;

    @Test
    @Tag("long")
    void makersWithOnlyAKeyKeepTheirGuards() {
        Journal journal = new Journal(_ -> {});
        StoryRun.play(SimulateVenue.storyOf(STORY.split("\\s+")), journal, _ -> false);
        Map<String, Tally.Count> counts = journal.tally().counts();
        System.out.println(counts);

        assertThat(journal.violations()).isEmpty();
        assertThat(journal.errors()).isEmpty();
        assertThat(counts.values()).noneMatch(Tally.Count::hardlyJudged);
        List<String> judged = counts.keySet().stream()
                .filter(check -> counts.get(check).judged() > 0)
                .toList();
        assertThat(judged).contains("repair-of-crash", "repair-of-bad_network", "repair-of-cut_off_gateway");
        for (String check : CHECKS) {
            assertThat(judged).contains(check + ".futures", check + ".options");
        }
    }
}
