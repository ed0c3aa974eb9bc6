package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.protocol.Usage;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.protocol.internal.Stamping;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfirmedUsageTest {
    @TempDir
    Path folder;

    private static Interval interval(long leaseId, long fromS, long toS, int units) {
        return new Interval(leaseId, "n1", fromS, toS, units, Optional.empty());
    }

    private void confirm(long sequence, Interval... intervals) {
        new ConfirmedUsage(folder)
                .add(new Usage.Report(sequence, List.of(intervals), List.of()), Map.of(1L, 11, 2L, 22, 3L, 33));
    }

    @Test
    void whatTheVenueLacksReturnsWithItsCorrectionsButNotForAnotherLease() {
        confirm(1, interval(1, 0, 10, 8), interval(3, 0, 10, 1));
        confirm(2, interval(1, 10, 20, 8), interval(2, 10, 20, 4));
        confirm(3, interval(1, 15, 20, 0));
        List<Stamping.Stamped> leases = List.of(new Stamping.Stamped(1, 11), new Stamping.Stamped(2, 99));

        ConfirmedUsage restarted = new ConfirmedUsage(folder);
        assertThat(restarted.takeLost(new Stamping.ClusterStamps(leases, List.of(), 3)))
                .isEmpty();
        assertThat(restarted.takeLost(new Stamping.ClusterStamps(leases, List.of(), 1)))
                .containsExactly(interval(1, 0, 20, 8), interval(1, 15, 20, 0));
    }
}
