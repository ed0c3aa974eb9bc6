package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A snapshot stands for its time here. */
class MinAgeTest {
    private static final long HOUR_MS = Duration.ofHours(1).toMillis();

    @Test
    void pruningEachHourAlwaysLeavesTwoDaysToReplayAndFewSnapshots() {
        List<Long> snapshots = new ArrayList<>();
        for (long nowMs = HOUR_MS; nowMs < 500 * HOUR_MS; nowMs += HOUR_MS) {
            long cutoffMs = nowMs - 48 * HOUR_MS;
            snapshots.addFirst(nowMs);
            snapshots = new MinAge(Path.of(""), cutoffMs).kept(snapshots, Math.min(3, snapshots.size()), time -> time);

            assertThat(snapshots.getLast()).isBetween(cutoffMs - 24 * HOUR_MS, Math.max(HOUR_MS, cutoffMs));
            assertThat(snapshots).hasSizeLessThanOrEqualTo(6).startsWith(nowMs);
        }
    }

    @Test
    void withoutAnAgeOnlyTheNewestStay() {
        assertThat(MinAge.of(Path.of(""), Duration.ZERO).kept(List.of(4L, 3L, 2L, 1L), 2, time -> time))
                .containsExactly(4L, 3L);
    }
}
