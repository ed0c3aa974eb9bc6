package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.IdleStrategy;
import org.calx.api.client.internal.Wakeups;
import org.calx.api.client.internal.Wakeups.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the consensus thread's duty cycles. */
class GroupCommitTest {
    private static final int MAX_QUIET_CYCLES = 10;

    private final List<Role> wakes = new ArrayList<>();
    private long committedBytes;
    private boolean isAsleep;
    private final GroupCommit strategy = new GroupCommit(new Wakeups(), new Sleep(), () -> committedBytes, wakes::add);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 8, 100})
    void commandsGoToTheArchiveInTheCycleThatTakesThem(int commands) {
        for (int cycle = 1; cycle <= 6; cycle++) {
            strategy.idle(commands);

            assertThat(wakes).hasSize(cycle).containsOnly(Role.MEDIA);
            assertThat(isAsleep).isFalse();
        }
        runUntilAsleep();
        assertThat(wakes).hasSize(6);
    }

    @Test
    void aCommandBesideACommitWakesBoth() {
        committedBytes += 128;
        strategy.idle(2);

        assertThat(wakes).containsExactly(Role.EXCHANGE, Role.MEDIA);
    }

    @Test
    void aCommitThatTakesTwoCyclesWakesOnlyTheExchange() {
        runUntilAsleep();
        isAsleep = false;

        strategy.idle(0);
        committedBytes += 128;
        strategy.idle(1);

        assertThat(isAsleep).isFalse();
        assertThat(wakes).containsExactly(Role.EXCHANGE);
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
