package org.calx.grid.internal.workloads;

import java.time.Duration;
import java.util.Map;
import org.calx.grid.internal.state.Customers;
import org.calx.grid.internal.state.GridClock;
import org.calx.grid.internal.state.LeaseStates;
import org.calx.grid.internal.state.Transactions;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.internal.FailureCause;
import org.calx.grid.state.Account;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;

/** A start that has failed through its host is not billed, and its buyer's next starts prefer other providers. */
public record FailedStarts(
        Transactions transactions, GridClock clock, Customers customers, Table<Lease> leases, LeaseStates leaseStates) {
    private static final long AVOID_S = Duration.ofHours(1).toSeconds();

    /** Whether its agent has taken the blame before anything of the buyer's has run, so that no buyer gains by causing it. */
    public static boolean isHostFault(Job job) {
        return job.state == JobState.FAILED
                && !job.hasRun
                && job.exitCode == null
                && job.failureCause == FailureCause.HOST;
    }

    /** Takes a job that its agent has just reported as over. It needs an open transaction. */
    public void onEnded(Job job) {
        Lease lease = leases.get(job.leaseId);
        if (!isHostFault(job) || lease == null) {
            return;
        }
        Map<Long, Long> failedS = transactions.changed(customers.account(job.accountId)).failedStartsS;
        failedS.values().removeIf(timeS -> clock.nowS() - timeS >= AVOID_S);
        failedS.put(lease.clusterId, clock.nowS());
        if (lease.origin == Lease.Origin.JOB && lease.isOver() && job.attempt == 1) {
            leaseStates.note(lease, "not billed, since its host could not start it");
            for (Placement placement : lease.placements) {
                placement.usage.set(lease.settledS, Long.MAX_VALUE, 0);
                placement.completeS = lease.endS;
            }
        }
    }

    /** Whether a cluster has lately failed a start of this account. */
    public boolean isAvoided(int accountId, Cluster cluster) {
        Account account = customers.accounts().get(accountId);
        return account != null && clock.nowS() - account.failedStartsS.getOrDefault(cluster.id, 0L) < AVOID_S;
    }
}
