package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.env.Environment;
import org.calx.api.internal.env.Waits;
import org.calx.grid.client.RpcException;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;

/** Sends the nodes' health, and repeats it while slow work holds up the agent's cycle. Any thread may call it. */
final class Heartbeats {
    private static final System.Logger LOG = System.getLogger(Heartbeats.class.getName());

    /** After this long the nodes get no new leases, which the agent could not start in time. */
    private static final long MAX_SELLING_S = 60;

    /** After this long the agent counts as stuck, and falls silent so that its leases move. */
    private static final long MAX_REPEATING_S = 1_800;

    private List<NodeHealth> last = List.of();
    private long ageS;

    synchronized void send(Link link, List<NodeHealth> health) {
        last = health;
        ageS = 0;
        link.heartbeat(health);
    }

    /** Stops repeating, because the engine does not answer. */
    synchronized void forget() {
        last = List.of();
    }

    /** Repeats the last states, without their readings, if a whole interval has passed without a report. */
    synchronized void onInterval(Link link, int intervalS) {
        ageS += intervalS;
        if (ageS <= intervalS || ageS > MAX_REPEATING_S) {
            return;
        }
        try {
            link.heartbeat(last.stream().map(this::repeat).toList());
        } catch (RpcException e) {
            LOG.log(Level.DEBUG, "cannot repeat the heartbeat", e);
        }
    }

    private NodeHealth repeat(NodeHealth node) {
        return ageS > MAX_SELLING_S && node.state() != NodeState.FAILED
                ? NodeHealth.of(node.name(), NodeState.DRAINING, "its agent is busy, such as with measuring it")
                : NodeHealth.of(node.name(), node.state(), node.reason().orElse(null));
    }

    /** Repeats on a new thread until that is interrupted. */
    Thread start(Link link, int heartbeatS) {
        // Longer than a heartbeat, so that an agent that keeps up is never repeated.
        int intervalS = heartbeatS + 2;
        return Environment.start(
                Thread.ofPlatform().daemon().name("calx-heartbeat").unstarted(() -> {
                    Waits.parkNanos(TimeUnit.SECONDS.toNanos(intervalS));
                    while (!Thread.currentThread().isInterrupted()) {
                        onInterval(link, intervalS);
                        Waits.parkNanos(TimeUnit.SECONDS.toNanos(intervalS));
                    }
                }));
    }
}
