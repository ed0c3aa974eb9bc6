package org.calx.cluster;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ConsensusModule.State;
import io.aeron.cluster.ElectionState;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Starts an election once the leader is dead or has timed out, and tells Aeron not to wait for that node's vote.
 * Aeron does so by itself only after a leader's clean stop. It has no public call for it, hence the reflection.
 */
final class Failover {
    /** The max time between a leader's heartbeats. A leader that has missed two counts as silent. */
    static final long HEARTBEAT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The time between two followers' candidacies, as a share of half the election timeout. */
    private static final double TURN = 0.2;

    private static final Field AGENT;
    private static final Field LEADER;
    private static final Field HEARD_NS;
    private static final Method ENTER_ELECTION;

    static {
        try {
            AGENT = ConsensusModule.class.getDeclaredField("conductor");
            LEADER = AGENT.getType().getDeclaredField("leaderMember");
            HEARD_NS = AGENT.getType().getDeclaredField("timeOfLastLogUpdateNs");
            ENTER_ELECTION = AGENT.getType().getDeclaredMethod("enterElection", boolean.class, String.class);
            AccessibleObject.setAccessible(new AccessibleObject[] {AGENT, LEADER, HEARD_NS, ENTER_ELECTION}, true);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("unsupported version of Aeron", e);
        }
    }

    private final ClusterNodeConfig config;
    private volatile ConsensusModule module;
    private volatile LeaderProbe probe;

    /** How many followers stand before this one in the next ballot; negative for a random delay. */
    private int turn = -1;

    Failover(ClusterNodeConfig config) {
        this.config = config;
    }

    /** Launches the consensus module with the check of the leader in its duty cycle. */
    ConsensusModule launch(ConsensusModule.Context context) {
        if (config.members().size() > 1) {
            var duties = context.clusterTimeConsumerSupplier();
            context.random(new Turns()).clusterTimeConsumerSupplier(duties.andThen(duty -> duty.andThen(this::check)));
        }
        module = ConsensusModule.launch(context);
        return module;
    }

    /** Probes leaders if this node's admin port follows its cluster ports, since the others' ports are unknown otherwise. */
    void setAdminPort(int port) {
        if (!config.isSingle() && port == LeaderProbe.adminPort(config.members().get(config.memberId()))) {
            probe = new LeaderProbe(Thread::startVirtualThread);
        }
    }

    /** Whether this node has finished an election and is in no other. */
    boolean isElected() {
        var election = module.context().electionStateCounter();
        return !election.isClosed() && ElectionState.get(election) == ElectionState.CLOSED;
    }

    private void check(long nowNs) {
        if (module == null || !isElected() || State.get(module.context().moduleStateCounter()) != State.ACTIVE) {
            return;
        }
        turn = -1;
        try {
            Object agent = AGENT.get(module);
            int leaderId = ((ClusterMember) LEADER.get(agent)).id();
            if (leaderId != config.memberId() && isLost(leaderId, nowNs - HEARD_NS.getLong(agent), nowNs)) {
                turn = config.memberId() < leaderId ? config.memberId() : config.memberId() - 1;
                ENTER_ELECTION.invoke(agent, true, "leader lost");
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot start an election", e);
        }
    }

    private boolean isLost(int leaderId, long silentNs, long nowNs) {
        return silentNs >= config.leaderHeartbeatTimeout().toNanos()
                || probe != null && probe.isDead(config.members().get(leaderId), silentNs > 2 * HEARTBEAT_NS, nowNs);
    }

    /** Aeron's source of a candidate's delay. Followers stand in turns at first, and at random after a split vote. */
    @SuppressWarnings("serial")
    private final class Turns extends Random {
        @Override
        public double nextDouble() {
            double share = turn < 0 ? super.nextDouble() : turn * TURN;
            turn = -1;
            return share;
        }
    }
}
