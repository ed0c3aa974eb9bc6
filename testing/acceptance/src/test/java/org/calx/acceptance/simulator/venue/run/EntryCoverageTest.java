package org.calx.acceptance.simulator.venue.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Tally;
import org.calx.finance.internal.money.FinanceEntryType;
import org.calx.grid.internal.money.GridEntryType;
import org.junit.jupiter.api.Test;

/** A new type of journal entry needs a check of its amounts, and a story in which that check judges it. */
class EntryCoverageTest {
    /** Options of {@code calx simulate venue}. The seeds are constant, so that CI finds nothing new by chance. */
    static final List<String> STORIES = List.of(
            "--small --seed 21 --days 2 --pace 14 --start 2026-09-01 --china true --only machines.re,machines.extend,machines.bid,"
                    + "machines.offer,machines.contract,machines.dispute,machines.maintenance,machines.terms,machines.green,"
                    + "machines.lower-usage,machines.node-failure,tax.details,fault.store",
            "--small --seed 22 --days 4 --pace 8 --start 2026-09-01 --china false"
                    + " --only finance,market.trade,machines.reserve,fault.store,fault.restore",
            "--small --seed 23 --days 2 --start 2026-09-01 --china false --only machines.rent,fault.outage");

    /** The types that these stories miss, mostly because they need weeks. They must still have a check. This list may only shrink. */
    private static final Set<Enum<?>> BEYOND_SHORT_STORIES = Set.of(
            GridEntryType.AVAILABILITY_CREDIT,
            GridEntryType.MAINTENANCE_CREDIT,
            GridEntryType.CLOSE_OUT,
            GridEntryType.CLOSE_OUT_CORRECTION,
            GridEntryType.DEPOSIT_PAYOUT,
            GridEntryType.INDEX_ADJUSTMENT,
            GridEntryType.DEBT_PAYMENT,
            GridEntryType.OUTAGE_USAGE,
            FinanceEntryType.HEDGE_DRAW,
            FinanceEntryType.INSTALMENT,
            FinanceEntryType.RECEIVABLE_SALE,
            FinanceEntryType.RECEIVABLE_PAYMENT,
            FinanceEntryType.POOL_PAYOUT,
            FinanceEntryType.DEBT_PAYMENT);

    @Test
    void smallStoriesJudgeTheTypesOfEntryThroughAnOutageAndLossesOfData() {
        SoftAssertions softly = new SoftAssertions();
        Map<String, Tally.Count> counts = new TreeMap<>();
        for (String options : STORIES) {
            Journal journal = new Journal(_ -> {});
            StoryRun.play(SimulateVenue.storyOf(options.split(" ")), journal, _ -> false);
            System.out.println(options + ": " + journal.tally().counts());
            softly.assertThat(journal.violations()).as(options).isEmpty();
            softly.assertThat(journal.errors()).as(options).isEmpty();
            journal.tally().counts().forEach((check, count) -> counts.merge(check, count, Tally.Count::plus));
        }
        softly.assertAll();
        assertThat(counts).containsKeys("repair-of-outage", "repair-of-store_turned_back", "repair-of-restore");
        assertThat(counts.keySet()).as("checks that hardly judged").noneMatch(check -> counts.get(check)
                .hardlyJudged());
        assertThat(types().map(JournalFeed::checkName))
                .as("types without a check")
                .allMatch(counts::containsKey);
        assertThat(types().filter(type -> !BEYOND_SHORT_STORIES.contains(type)).map(JournalFeed::checkName))
                .as("types that were never judged; add an action that produces them to a story")
                .allMatch(check -> counts.get(check).judged() > 0);
    }

    @Test
    void aCheckThatSkipsMostOfItsCasesFailsTheRun() {
        assertThat(failsWith(new Tally.Count(19, 20))).isTrue();
        assertThat(failsWith(new Tally.Count(20, 20))).isFalse();
    }

    private static boolean failsWith(Tally.Count count) {
        Report report = new Report(List.of());
        report.add(
                new Outcome(1, 1, "none", List.of(), List.of(), List.of(), Set.of(), Map.of("check", count)),
                System.out);
        return report.hasFailed();
    }

    private static Stream<Enum<?>> types() {
        return Stream.concat(Stream.of(GridEntryType.values()), Stream.of(FinanceEntryType.values()));
    }
}
