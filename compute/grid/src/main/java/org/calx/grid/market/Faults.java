package org.calx.grid.market;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Needs;
import org.calx.grid.state.Texts;

/** Takes what agents cannot deliver. The buyer reads the reason on the lease and its jobs, and leaves without a fee. */
public record Faults(Grid grid) {
    /** Makes these the cluster's only faults. Only a change is written to the store. */
    public void report(Cluster cluster, List<Syncing.Fault> faults) {
        Map<Long, String> reasons = new HashMap<>();
        faults.forEach(fault -> reasons.put(fault.leaseId(), Texts.line(fault.reason())));
        cluster.leases.stream()
                .filter(lease -> lease.isLive() && lease.startS <= grid.nowS())
                .forEach(lease -> Needs.withdrawn(lease, grid.nowS())
                        .ifPresent(reason -> reasons.putIfAbsent(lease.place(), reason)));
        List<Lease> changed = cluster.leases.stream()
                .filter(lease -> lease.isLive() && lease.clusterId == cluster.id)
                // The fault of a place must not make its later hours free to release.
                .filter(lease -> lease.use.placeId == 0 || lease.startS <= grid.nowS())
                .filter(lease -> !Objects.equals(lease.fault, reasons.get(lease.place())))
                .toList();
        if (!changed.isEmpty()) {
            grid.transact(() -> {
                changed.forEach(lease -> change(lease, reasons.get(lease.place())));
                return null;
            });
        }
    }

    private void change(Lease lease, String reason) {
        grid.note(
                lease, reason == null ? "delivered again" : "not delivered, not billed and free to release: " + reason);
        lease.reportFault(reason, grid.nowS());
        lease.jobs.forEach(job -> job.explain(lease, null));
    }
}
