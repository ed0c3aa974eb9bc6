package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.TimeUnit;
import org.calx.report.Ports;
import org.junit.jupiter.api.Test;

class LeaderProbeTest {
    private final MemberAddress leader = new MemberAddress("127.0.0.1", Ports.block(6));
    private final LeaderProbe probe = new LeaderProbe(Runnable::run);
    private long nowNs;

    @Test
    void aLeaderIsDeadOnlyWhenItIsSilentAndItsOpenPortHasClosed() throws IOException {
        assertThat(findsDead(true)).as("a port that was never open").isFalse();
        try (var _ = new ServerSocket(leader.basePort() + 5, 50, InetAddress.getByName(leader.host()))) {
            assertThat(findsDead(true))
                    .as("a paused process, which accepts nothing")
                    .isFalse();
        }
        assertThat(findsDead(false)).as("a leader that still sends heartbeats").isFalse();

        assertThat(findsDead(true)).isTrue();
        assertThat(findsDead(true)).as("the same evidence again").isFalse();
    }

    private boolean findsDead(boolean isSilent) {
        boolean isDead = false;
        for (int cycle = 0; cycle < 10; cycle++) {
            nowNs += TimeUnit.SECONDS.toNanos(1);
            isDead |= probe.isDead(leader, isSilent, nowNs);
        }
        return isDead;
    }
}
