package org.calx.lab.chaos;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.calx.lab.local.LocalCluster;
import org.calx.lab.local.LocalCluster.Member;
import org.calx.lab.local.LocalProcess;

/** Looks after a cluster that is harmed: starts what has ended, and waits until it is whole again. */
final class Supervisor {
    private static final Duration MEND_PATIENCE = Duration.ofMinutes(3);

    private static final Duration END_PATIENCE = Duration.ofMinutes(1);

    private final LocalCluster cluster;

    Supervisor(LocalCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts what has ended and waits until all are ready. @throws IllegalStateException if they do not get there */
    void mend() {
        require("after the last fault not everything is ready", MEND_PATIENCE, () -> {
            cluster.start();
            return cluster.isReady();
        });
    }

    /** The leader of the whole cluster. */
    Member leader() {
        mend();
        return cluster.leader().orElseThrow(() -> new IllegalStateException("the cluster has no leader"));
    }

    /** All members but the leader. */
    List<Member> followers() {
        Member leader = leader();
        return cluster.members().stream().filter(member -> member != leader).toList();
    }

    /** Waits for a process to end by itself. @throws IllegalStateException if it goes on */
    void requireEnd(LocalProcess process, String why) {
        require(process.name() + " goes on " + why, END_PATIENCE, () -> process.running()
                .isEmpty());
    }

    /**
     * Waits for something that has to come.
     *
     * @param otherwise what is wrong if it does not
     * @param patience how long the cluster may stand still meanwhile
     * @throws IllegalStateException if it does not come
     */
    void require(String otherwise, Duration patience, BooleanSupplier condition) {
        if (!LocalCluster.await(patience, condition, cluster::progress)) {
            throw new IllegalStateException(otherwise + ", and nothing moved for " + patience.toSeconds() + " s");
        }
    }
}
