package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.calx.provider.engine.JobKey;
import org.junit.jupiter.api.Test;

/** A lease is busy from 5 % of a core, which is 1.5 s in 30 s. */
class IdleWatchTest {
    @Test
    void aJobIsIdleOnlyIfTwoSamplesShowIt() {
        JobKey quiet = new JobKey(1, 1, 1);
        JobKey working = new JobKey(2, 2, 1);
        JobKey unseen = new JobKey(3, 3, 1);

        assertThat(IdleWatch.idleLeases(
                        Map.of(quiet, 9_000L, working, 0L), Map.of(quiet, 10_499L, working, 1_500L, unseen, 0L)))
                .containsExactly(1L);
    }
}
