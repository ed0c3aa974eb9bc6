package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final Backlog backlog = new Backlog();

    @Test
    void aStoreThrottlesWhileItFallsFurtherBehindThanFiveSeconds() {
        assertThat(commitsWithMoreWaiting(1, 3, 5, 6, 8, 7, 4))
                .containsExactly(false, false, false, true, true, false, false);
    }

    @Test
    void aStoreThatCatchesUpAfterAStopThrottlesNothing() {
        assertThat(commitsWithMoreWaiting(3_600, 3_000, 60, 1)).containsOnly(false);
    }

    @Test
    void anOldEventIsNoBacklogIfItIsTheLast() {
        commitsWithMoreWaiting(1);

        assertThat(backlog.onCommit(TimeUnit.MINUTES.toNanos(1), false)).isFalse();
        assertThat(commitsWithMoreWaiting(120)).containsOnly(false);
    }

    private List<Boolean> commitsWithMoreWaiting(int... lagsS) {
        return IntStream.of(lagsS)
                .mapToObj(lagS -> backlog.onCommit(TimeUnit.SECONDS.toNanos(lagS), true))
                .toList();
    }
}
