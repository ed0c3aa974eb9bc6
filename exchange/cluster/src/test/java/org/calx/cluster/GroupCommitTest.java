package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.calx.api.client.internal.Wakeups;
import org.calx.api.client.internal.Wakeups.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the consensus thread's duty cycles on a clock that moves only while the thread is parked. */
class GroupCommitTest {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(4);
    private static final int MAX_QUIET_CYCLES = 10;

    private final Wakeups wakeups = new Wakeups();
    private final List<Wake> wakes = new ArrayList<>();
    private long nowNs;
    private long committedBytes;
    private boolean isAsleep;
    private final GroupCommit strategy = new GroupCommit(
            wakeups,
            new Sleep(),
            () -> committedBytes,
            new GroupCommit.Scheduling(
                    () -> nowNs, parkNs -> nowNs += parkNs, role -> wakes.add(new Wake(role, nowNs))));

    private record Wake(Role role, long atNs) {}

    @Test
    void aLoneClientNeverWaits() {
        for (int order = 0; order < 5; order++) {
            strategy.idle(2);
            runUntilAsleep();
        }

        assertThat(wakes).hasSize(5).containsOnly(new Wake(Role.MEDIA, 0));
    }

    @Test
    void aBusyLogIsWrittenOnceInEachInterval() {
        for (int cycle = 0; cycle < 6; cycle++) {
            strategy.idle(8);
        }

        assertThat(wakes).extracting(Wake::atNs).containsExactly(0L, INTERVAL_NS, 2 * INTERVAL_NS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theLastCommandOfABurstIsWrittenBeforeTheThreadSleeps(int earlierCycles) {
        for (int cycle = 0; cycle < earlierCycles; cycle++) {
            strategy.idle(0);
        }
        strategy.idle(8);
        strategy.idle(1);
        runUntilAsleep();

        assertThat(wakes).containsExactly(new Wake(Role.MEDIA, 0), new Wake(Role.MEDIA, INTERVAL_NS));
        assertThat(wakeups.collectCommands(false))
                .as("the next command would leave it asleep")
                .isFalse();
    }

    @Test
    void aCommitThatTakesTwoCyclesWakesOnlyTheExchange() {
        runUntilAsleep();
        isAsleep = false;

        strategy.idle(0);
        committedBytes += 128;
        strategy.idle(1);

        assertThat(isAsleep).isFalse();
        assertThat(wakes).containsExactly(new Wake(Role.EXCHANGE, 0));
    }

    private void runUntilAsleep() {
        isAsleep = false;
        for (int cycle = 0; cycle < MAX_QUIET_CYCLES && !isAsleep; cycle++) {
            strategy.idle(0);
        }
        assertThat(isAsleep).as("asleep without work").isTrue();
    }

    private final class Sleep implements IdleStrategy {
        @Override
        public void idle(int workCount) {
            isAsleep = workCount == 0;
        }

        @Override
        public void idle() {
            isAsleep = true;
        }

        @Override
        public void reset() {
            isAsleep = false;
        }
    }
}
