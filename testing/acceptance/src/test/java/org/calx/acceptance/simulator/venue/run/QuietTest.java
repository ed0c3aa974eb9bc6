package org.calx.acceptance.simulator.venue.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.acceptance.simulator.venue.story.JournalFeed.FINANCE;
import static org.calx.acceptance.simulator.venue.story.JournalFeed.GRID;

import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Journal;
import org.calx.acceptance.simulator.venue.story.Quiet;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Tally;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.money.journal.DealId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A check judges a deal only when nothing is under way for it, and no case is dropped uncounted. */
class QuietTest {
    private static final String CHECK = "check";
    private static final DealId LEASE = new DealId("lease", 1);

    private World world;
    private Quiet quiet;

    @BeforeEach
    void openVenue(@TempDir Path folder) {
        Setup setup = new Setup(1, 1, new Setup.Choices(false, false, LocalDate.of(2026, 9, 1), "short", true), folder);
        world = new World(setup, setup.create(), new Journal(_ -> {}), List.of());
        quiet = world.quiet();
    }

    @AfterEach
    void closeVenue() {
        world.venue().close();
    }

    @Test
    void aChangePostponesOnlyItsDealAndOnlyUntilTheWaitIsOver() {
        quiet.onChanged(GRID, LEASE);

        assertThat(quiet.judges(CHECK, GRID, LEASE)).isFalse();
        assertThat(quiet.judges(CHECK, GRID, new DealId("lease", 2))).isTrue();
        assertThat(quiet.judges(CHECK, FINANCE, new DealId("loan", 1))).isTrue();

        quiet.await();
        assertThat(quiet.judges(CHECK, GRID, LEASE)).isTrue();

        quiet.finish();
        assertThat(world.tally().counts()).containsEntry(CHECK, new Tally.Count(3, 1, 0, 0, 0));
        assertThat(world.tally().unjudged()).isEmpty();
    }

    @Test
    void aCaseThatIsNeverJudgedAfterARepairIsCountedAndNamed() {
        world.incidents().end(world.incidents().begin(Incident.Kind.BAD_NETWORK, Incident.VENUE));
        assertThat(quiet.judges(CHECK, GRID, LEASE)).isFalse();
        assertThat(quiet.judges(CHECK, GRID, 1)).isFalse();

        quiet.await();
        assertThat(quiet.judges(CHECK, GRID, 1)).isTrue();

        quiet.finish();
        assertThat(world.tally().counts()).containsEntry(CHECK, new Tally.Count(1, 2, 0, 1, 0));
        assertThat(world.tally().unjudged()).singleElement().asString().contains("lease 1", "fault");
    }
}
