package org.calx.grid.job.workloads;

import java.time.Duration;
import java.util.Map;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.internal.FailureCause;
import org.calx.grid.state.Account;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Customers;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.LeaseStates;

/** A start that has failed through its host is not billed, and its buyer's next starts prefer other providers. */
public record FailedStarts(GridClock clock, Customers customers, Table<Lease> leases, LeaseStates leaseStates) {
    private static final long AVOID_S = Duration.ofHours(1).toSeconds();

    /** Whether its agent has taken the blame before anything of the buyer's has run, so that no buyer gains by causing it. */
    public static boolean isHostFault(Job job) {
        return job.state == JobState.FAILED
                && !job.hasRun
                && job.exitCode == null
                && FailureCause.isFailedStart(job.failureCause);
    }

    /** Whether a job waits after its host's fault, and nothing of it has ever run. */
    public static boolean awaitsFirstStart(Job job) {
        return job.isOpen() && !job.hasRun && job.startedAttempt == 0 && job.failureCause == FailureCause.HOST;
    }

    /** Takes a job whose attempt is over. It needs an open transaction. */
    public void onEnded(Job job) {
        Lease lease = leases.get(job.leaseId);
        if (lease != null && job.failureCause == FailureCause.HOST) {
            lease.placements.stream()
                    .filter(placement -> placement.node != null && placement.toS >= lease.endS)
                    .forEach(placement -> placement.node.failedStartS = clock.nowS());
        }
        if (lease == null || !isHostFault(job) && !awaitsFirstStart(job)) {
            return;
        }
        Map<Long, Long> failedS = customers.account(job.accountId).failedStartsS;
        failedS.values().removeIf(timeS -> clock.nowS() - timeS >= AVOID_S);
        failedS.put(lease.clusterId, clock.nowS());
        boolean isUnused = job.isOpen() ? lease.jobs.size() == 1 : lease.isOver() && job.attempt == 1;
        if (lease.origin == Lease.Origin.JOB && isUnused) {
            leaseStates.note(lease, "not billed, since its host could not start it");
            for (Placement placement : lease.placements) {
                placement.usage.set(lease.settledS, Long.MAX_VALUE, 0);
                placement.completeS = Math.min(lease.endS, clock.nowS());
            }
        }
    }

    /** Whether a cluster has lately failed a start of this account. */
    public boolean isAvoided(int accountId, Cluster cluster) {
        Account account = customers.accounts().get(accountId);
        return account != null && clock.nowS() - account.failedStartsS.getOrDefault(cluster.id, 0L) < AVOID_S;
    }
}
