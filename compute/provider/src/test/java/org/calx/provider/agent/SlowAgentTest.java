package org.calx.provider.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.internal.Availability;
import org.junit.jupiter.api.Test;

/** What the venue sees of an agent that does not cycle. */
class SlowAgentTest extends AgentTestBase {
    @Override
    String gridConfig() {
        return "dispute-window = 0s, silence-timeout = 60s";
    }

    @Test
    void aBusyAgentKeepsItsLeasesAndAStuckOneFallsSilent() {
        assertThat(stateAfter(50)).isEqualTo(NodeState.HEALTHY);
        assertThat(stateAfter(200)).isEqualTo(NodeState.DRAINING);
        cycle();
        assertThat(stateAfter(0)).isEqualTo(NodeState.HEALTHY);
        assertThat(stateAfter(1_900)).isEqualTo(NodeState.FAILED);
    }

    @Test
    void aQuickRebootIsNotBilled() {
        Journal.noteBoot(folder, "first");
        pass(20);
        now = now.plusSeconds(40);
        Journal.noteBoot(folder, "second");
        restartAgent();
        cycle();
        pass(10);
        assertThat(buyer.lease(lease.leaseId()).usedS()).isEqualTo(30);
    }

    private NodeState stateAfter(int seconds) {
        for (int passedS = 0; passedS < seconds; passedS += HEARTBEAT_S) {
            now = now.plusSeconds(HEARTBEAT_S);
            agent.nodes().heartbeats().onInterval(link, HEARTBEAT_S);
            work();
        }
        return link.rpc()
                .call(
                        "public/grid.agent_get_offer",
                        new Availability.AgentCluster(SECRET),
                        Availability.ClusterOffer.class)
                .nodes()
                .getFirst()
                .state();
    }
}
