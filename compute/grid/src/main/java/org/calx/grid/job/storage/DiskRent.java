package org.calx.grid.job.storage;

import java.time.Instant;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Tenancies;

/**
 * Keeps a disk's rent held, and open to a dispute, until a start has shown the disk. The rest is paid when the disk is given up, since a
 * buyer who never comes back would otherwise store for free, unless the provider has failed to show it.
 */
public record DiskRent(GridClock clock, Table<Node> nodes, Tenancies tenancies, Table<Instance> instances) {
    /** The time up to which a lease may be paid; {@link Long#MAX_VALUE} unless it is that of a disk that is kept. */
    public long payableUntilS(Lease lease) {
        Instance instance = lease.origin == Lease.Origin.DISK ? instances.get(lease.instanceId) : null;
        return instance == null || !instance.isKept() || instance.diskLeaseId != lease.id
                ? Long.MAX_VALUE
                : Math.max(lease.startS, instance.shownS);
    }

    /** Records that a job has run on the disk. It needs an open transaction. */
    public void show(Instance instance) {
        instance.shownS = clock.nowS();
        instance.hasRun = true;
        instance.hasFailedStart = false;
    }

    /** Records that its buyer has got the disk's files by a save. Otherwise a start that is made to fail would make their storage free. */
    public void onSaved(Instance instance) {
        instance.deliveredS = clock.nowS();
    }

    /**
     * Decides on the time since the disk was last shown, once its lease has ended. It needs an open transaction.
     *
     * @param hasExpired false if the buyer has chosen the moment, and could have waited for a short outage
     */
    public void close(Instance instance, boolean hasExpired) {
        Lease disk = tenancies.leases().get(instance.diskLeaseId);
        if (disk == null || !instance.isKept()) {
            return;
        }
        Node node = nodes.get(instance.nodeId);
        long fromS = Math.max(disk.startS, Math.max(instance.shownS, instance.deliveredS));
        Placement placement = disk.placements.getFirst();
        if (instance.isDiskMissing
                || instance.hasFailedStart
                || hasExpired && (node == null || !DiskGrace.canStart(node))) {
            placement.usage.set(fromS, Long.MAX_VALUE, 0);
            placement.completeS = disk.endS;
            tenancies
                    .states()
                    .note(
                            disk,
                            "not billed from " + Instant.ofEpochSecond(fromS)
                                    + " on, since its provider has not shown the disk");
        }
    }
}
