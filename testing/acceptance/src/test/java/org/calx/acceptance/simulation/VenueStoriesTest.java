package org.calx.acceptance.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.Simulate;
import org.calx.acceptance.simulator.member.Assembly;
import org.calx.acceptance.simulator.venue.run.Shrinker;
import org.calx.acceptance.simulator.venue.run.Step;
import org.calx.app.ExitCode;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code calx simulate venue}, whose output says what a failing story has broken. */
class VenueStoriesTest {
    private static final List<Step> STEPS = IntStream.range(0, 300)
            .mapToObj(number -> new Step(Instant.EPOCH, "group" + number % 5 + ".action" + number % 7, 0, number))
            .toList();

    /** Two busy days up to a month's expiry, with all groups of actions. The seed is constant, so that CI finds nothing new by chance. */
    @Test
    void aBusyStoryBreaksOnlyWhatIsKnownToFail() {
        assertThat(simulate("venue --seed 3 --days 2 --pace 3 --shorten 0"
                        + " --start 2026-09-29 --maker false --china false --contracts short"
                        + " --only market,finance,machines,bank,books,card,keys,people,supervision,answers,fault"))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    @Tag("long")
    void anyStoryBreaksOnlyWhatIsKnownToFail() {
        assertThat(simulate("venue --seeds 3 --jobs 2 --days 30 --shorten 0 --seed " + Seeds.get()))
                .isEqualTo(ExitCode.OK);
    }

    @Test
    void shorteningKeepsExactlyTheStepsThatAFailureNeeds() {
        Random random = Seeds.random();
        for (int count = 0; count < 5; count++) {
            List<Step> needed = random.ints(count, 0, STEPS.size())
                    .distinct()
                    .sorted()
                    .mapToObj(STEPS::get)
                    .toList();

            assertThat(Shrinker.shrink(STEPS, 1_000, steps -> steps.containsAll(needed)))
                    .isEqualTo(needed);
        }
    }

    @Test
    void shorteningStopsAfterItsRunsWithAStoryThatFails() {
        AtomicInteger runs = new AtomicInteger();

        List<Step> shorter =
                Shrinker.shrink(STEPS, 4, steps -> runs.incrementAndGet() > 0 && steps.contains(STEPS.get(17)));

        assertThat(runs).hasValue(4);
        assertThat(shorter).contains(STEPS.get(17)).hasSizeLessThan(STEPS.size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "venue --days 0",
                "venue --pace NaN",
                "venue --jobs 2 --trace",
                "venue --only nothing",
                "venue --seeds 2 --minutes 1",
                "venue --steps 999999",
                "venue --strict nothing",
                "venue --start 1999-01-01",
                "--seed 7 venue"
            })
    void wrongOptionsAreRejected(String arguments) {
        assertThat(simulate(arguments)).isEqualTo(ExitCode.USAGE);
    }

    private static int simulate(String arguments) {
        return Simulate.execute(Assembly::new, arguments.split(" "));
    }
}
