package org.calx.acceptance.simulator.venue.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Tally;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.finance.money.FinanceEntryType;
import org.calx.grid.money.journal.GridEntryType;
import org.junit.jupiter.api.Test;

/** A new type of journal entry needs a check of its amounts, and a story in which that check judges it. */
class EntryCoverageTest {
    private static final List<String> MODEL_FREE_CHECKS = List.of(
            "loss-never-accepted",
            "collateral-given-away",
            "act-changes-value",
            "fixing-moves-alone",
            "tax-in-index",
            "tax-in-sold-rent",
            "default-takes-too-much",
            "honest-customer-restricted");

    @Test
    void smallStoriesJudgeTheTypesOfEntryThroughAnOutageAndLossesOfData() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        Map<String, Tally.Count> counts = new TreeMap<>();
        for (String options : FixedStories.small()) {
            Journal journal = new Journal(_ -> {});
            StoryRun.play(SimulateVenue.storyOf(options.split(" ")), journal, _ -> false);
            System.out.println(options + ": " + journal.tally().counts());
            softly.assertThat(journal.violations()).as(options).isEmpty();
            softly.assertThat(journal.errors()).as(options).isEmpty();
            softly.assertThat(journal.tally().unjudged()).as(options).isEmpty();
            journal.tally().counts().forEach((check, count) -> counts.merge(check, count, Tally.Count::plus));
        }
        softly.assertAll();
        assertThat(counts).containsKeys("repair-of-outage", "repair-of-store_turned_back", "repair-of-restore");
        assertThat(counts.keySet()).as("checks that hardly judged").noneMatch(check -> counts.get(check)
                .hardlyJudged());
        assertThat(counts.keySet())
                .as("checks that had cases, and judged none")
                .noneMatch(check -> !World.READS_IN_FAULTS.equals(check)
                        && counts.get(check).judged() == 0
                        && counts.get(check).postponed() + counts.get(check).excused() > 0);
        assertThat(types().map(JournalFeed::checkName))
                .as("types without a check")
                .allMatch(counts::containsKey);
        assertThat(types().map(JournalFeed::checkName))
                .as("types that were never judged; add an action that produces them to a story")
                .allMatch(check -> counts.get(check).judged() > 0);
        assertThat(MODEL_FREE_CHECKS)
                .allMatch(
                        check -> counts.containsKey(check) && counts.get(check).judged() > 0);
    }

    @Test
    void aCheckThatSkipsMostOfItsCasesFailsTheRun() {
        assertThat(failsWith(new Tally.Count(19, 0, 0, 20, 0))).isTrue();
        assertThat(failsWith(new Tally.Count(20, 0, 0, 20, 0))).isFalse();
        assertThat(failsWith(new Tally.Count(0, 0, 20, 0, 20))).isFalse();
        assertThat(failsWith(new Tally.Count(0, 20, 0, 0, 0))).isTrue();
        assertThat(failsWith(new Tally.Count(1, 20, 0, 0, 0))).isFalse();
    }

    private static boolean failsWith(Tally.Count count) {
        Report report = new Report(List.of());
        report.add(
                new Outcome(1, 1, "none", List.of(), List.of(), List.of(), Set.of(), Map.of("check", count), List.of()),
                System.out);
        return report.hasFailed();
    }

    private static Stream<Enum<?>> types() {
        return Stream.concat(Stream.of(GridEntryType.values()), Stream.of(FinanceEntryType.values()));
    }
}
