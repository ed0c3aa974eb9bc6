package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;

class VenueClockTest {
    private static final int CASES = 200;
    private static final int MAX_DELAY_MS = 4_000;

    @Test
    void aCorrectedClockIsNeverAheadOfTheVenue() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        for (int i = 0; i < CASES; i++) {
            long trueOffsetMs = random.nextLong(60_000, 1_000_000) * (random.nextBoolean() ? 1 : -1);
            Instant asked = Instant.parse("2026-08-05T12:00:00Z").plusMillis(random.nextInt(1_000));
            Instant read = asked.plusMillis(random.nextInt(MAX_DELAY_MS));
            int returnMs = random.nextInt(MAX_DELAY_MS);
            VenueClock clock = new VenueClock();

            clock.observe(asked, read.plusMillis(trueOffsetMs).getEpochSecond(), read.plusMillis(returnMs));

            // Each of the two clocks is rounded by less than a second.
            assertThat(clock.offsetS * 1_000).isBetween(trueOffsetMs - returnMs - 2_000, trueOffsetMs);
        }
    }

    @Test
    void aSkipDoesNotMoveTheEndOfARun() {
        VenueClock clock = new VenueClock();
        JobKey job = new JobKey(1, 1, 1);
        clock.observe(Instant.ofEpochSecond(50), 10_050, Instant.ofEpochSecond(50));
        clock.venue(List.of(new Run(job, Run.State.RUNNING, null, 10L, null, 1)));

        clock.observe(Instant.ofEpochSecond(60), 20_060, Instant.ofEpochSecond(60));

        assertThat(clock.venue(List.of(new Run(job, Run.State.LOST, null, 10L, 50L, 1))))
                .extracting(Run::endS)
                .containsExactly(10_050L);
    }
}
