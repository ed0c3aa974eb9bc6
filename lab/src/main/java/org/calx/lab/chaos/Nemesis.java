package org.calx.lab.chaos;

import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.IoUtil;
import org.calx.lab.local.LocalCluster;
import org.calx.lab.local.LocalCluster.Member;
import org.calx.lab.local.LocalProcess;

/**
 * Does harm to processes of a cluster, one after another, and mends it: but for the {@link Drills} never more than one member is
 * away at a time.
 */
final class Nemesis {
    private static final Duration FULL_PATIENCE = Duration.ofMinutes(1);
    private static final long AWAY_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(4);

    private final LocalCluster cluster;
    private final Supervisor supervisor;
    private final Drills drills;
    private final List<Fault> faults;
    private final SplittableRandom random;
    private final Map<Fault, Integer> done = new EnumMap<>(Fault.class);

    /** @param faults what it chooses from beside the leaders' kills, none of them a drill */
    Nemesis(LocalCluster cluster, Supervisor supervisor, Drills drills, List<Fault> faults, long seed) {
        this.cluster = cluster;
        this.supervisor = supervisor;
        this.drills = drills;
        this.faults = faults;
        this.random = new SplittableRandom(seed);
    }

    /** One of its faults, by chance. */
    Fault any() {
        return faults.get(random.nextInt(faults.size()));
    }

    /** How often what was done. */
    Map<Fault, Integer> done() {
        return done;
    }

    /** One fault of a kind, or the next round of a drill, and its mending. */
    void strike(Fault fault) {
        supervisor.mend();
        switch (fault) {
            case KILL_LEADER -> kill(supervisor.leader().process());
            case KILL_FOLLOWER -> kill(follower().process());
            case KILL_GATEWAY -> kill(gateway());
            case PAUSE_LEADER -> pause(supervisor.leader().process(), PAUSE_NS);
            case PAUSE_FOLLOWER -> pause(follower().process(), PAUSE_NS);
            case PAUSE_GATEWAY -> pause(gateway(), PAUSE_NS);
            case LOSE_DISK -> loseDisk(follower());
            case FULL_DISK -> fillDisk(follower());
            case PARTITION_LEADER -> cutOff(supervisor.leader());
            case PARTITION_FOLLOWER -> cutOff(follower());
            case LONG_PAUSE, FULL_DISKS, KILL_ALL, STEP_CLOCK, LOSE_GATEWAY ->
                drills.run(fault, done.getOrDefault(fault, 0));
        }
        done.merge(fault, 1, Integer::sum);
        supervisor.mend();
    }

    private static void kill(LocalProcess victim) {
        victim.kill();
        LockSupport.parkNanos(AWAY_NS);
    }

    /** Lets a process stand still, and go on. */
    static void pause(LocalProcess victim, long ns) {
        victim.signal("STOP");
        try {
            LockSupport.parkNanos(ns);
        } finally {
            victim.signal("CONT");
        }
    }

    private static void loseDisk(Member victim) {
        victim.process().kill();
        IoUtil.delete(victim.data().toFile(), true);
    }

    /** A member without room for what it must keep has to stop by itself. */
    private void fillDisk(Member victim) {
        LocalProcess process = victim.process();
        process.kill();
        try (SmallDisk disk = SmallDisk.over(victim.data())) {
            try {
                process.start();
                supervisor.require(
                        process.name() + " is not ready on an empty disk", FULL_PATIENCE, () -> cluster.report(victim)
                                .isReady());
                disk.fill();
                supervisor.requireEnd(process, "with a full disk");
            } finally {
                process.kill();
            }
        }
    }

    private void cutOff(Member victim) {
        if (!(cluster.network() instanceof Namespaces network)) {
            throw new IllegalStateException("the cluster has no network in which nodes can be partitioned");
        }
        network.connect(victim.id(), false);
        LockSupport.parkNanos(PAUSE_NS);
        network.connect(victim.id(), true);
    }

    private Member follower() {
        return chosen(supervisor.followers());
    }

    private LocalProcess gateway() {
        return chosen(cluster.gateways()).process();
    }

    private <T> T chosen(List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
