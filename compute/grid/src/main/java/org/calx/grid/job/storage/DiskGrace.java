package org.calx.grid.job.storage;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.LeaseStates;

/** Keeps an instance's disk longer, for free, if its buyer cannot reach it on its last day. It may be the only copy. */
public record DiskGrace(
        GridClock clock,
        Customers customers,
        Table<Node> nodes,
        LeaseStates leaseStates,
        Table<Instance> instances,
        DiskCopies copies) {
    private static final long LAST_DAY_S = Duration.ofDays(1).toSeconds();
    private static final long EXTENSION_S = 2 * LAST_DAY_S;

    /** The lease of a provider that never comes back must end too. */
    private static final long MAX_FREE_S = Duration.ofDays(30).toSeconds();

    /** An end that is noticed later than this has passed while the service was down, or comes from a restored store. */
    private static final long LATE_S = 600;

    private static final long CHECK_S = 60;

    /** Whether the disk is out of reach, as it is for a restricted account too, and would be kept longer if its last day came. */
    public boolean isProtecting(Instance instance) {
        Node node = nodes.get(instance.nodeId);
        return isEligible(instance)
                && node != null
                && (!canStart(node)
                        || node.hasMaintenance(clock.nowS(), clock.nowS() + 1)
                        || instance.isDiskMissing
                        || instance.storage.isLeavingAnnounced
                                && instance.storage.problem == null
                                && copies.isSaveDue(instance)
                        || !customers.isActive(instance.accountId));
    }

    static boolean canStart(Node node) {
        return !node.isDown() && node.cluster.features.containsAll(Set.of(Syncing.IMAGE, Syncing.DISKS));
    }

    private static boolean isEligible(Instance instance) {
        // A start may have written files that its agent could not report.
        return instance.isKept() && (instance.hasDisk || instance.isPlaced()) && instance.freeDiskS < MAX_FREE_S;
    }

    /** Extends a disk's live lease if that is due. It needs an open transaction. */
    public void extend(Lease disk) {
        Instance instance = instances.get(disk.instanceId);
        long nowS = clock.nowS();
        if (instance == null || disk.pendingEndS > 0 || disk.endS - nowS > LAST_DAY_S) {
            return;
        }
        boolean wasAway = nowS - disk.endS > LATE_S
                || clock.outages().endS(disk.endS - LAST_DAY_S, LAST_DAY_S) - disk.endS > LATE_S;
        if (isProtecting(instance) || isEligible(instance) && (wasAway || instance.storage.isWarnedLate)) {
            instance.storage.isWarnedLate = false;
            long endS = nowS + EXTENSION_S;
            instance.freeDiskS += endS - Math.max(nowS, disk.endS);
            disk.extendForFree(endS);
            leaseStates.note(
                    disk, "kept for free until " + Instant.ofEpochSecond(endS) + ", since it was out of reach");
        }
    }

    /** When to call {@link #extend} again, in seconds since 1970. */
    public long wakeS(Lease disk) {
        return Math.min(disk.endS, Math.max(disk.endS - LAST_DAY_S, clock.nowS() + CHECK_S));
    }
}
