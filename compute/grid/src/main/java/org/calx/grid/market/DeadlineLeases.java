package org.calx.grid.market;

import java.time.Instant;
import java.util.Optional;
import org.calx.fleet.internal.deadline.DeadlineGuard;
import org.calx.grid.api.Renting.Extend;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.Match;
import org.calx.grid.money.Accruals;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Job;
import org.calx.grid.state.JobDeadline;
import org.calx.grid.state.Lease;
import org.calx.grid.state.LeaseUse;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.Transactions;
import org.calx.grid.state.parts.WorkloadStates;
import org.calx.grid.state.parts.Workloads;

/**
 * Moves a job with a deadline between its fallback and its early runs. What its leases have cost and can still cost never exceeds its
 * budget. All methods need an open transaction.
 */
record DeadlineLeases(
        Transactions transactions,
        GridClock clock,
        Table<Cluster> clusters,
        Table<Lease> leaseTable,
        WorkloadStates workloadStates,
        Leases leases,
        Job job) {
    /** Rent is held at most this far ahead, since a preemption does not give the allowance back. */
    private static final long MAX_AHEAD_S = 2 * Amounts.HOUR_S;

    private static final long RETRY_S = 30;

    /**
     * Frees the fallback of a job that is over, and takes a job off a lease that it has lost.
     *
     * @return whether the lease waits for its job's checkpoint, and must not end yet
     */
    static boolean holdsBack(
            Transactions transactions,
            GridClock clock,
            Table<Cluster> clusters,
            Table<Lease> leaseTable,
            Workloads workloads,
            Leases leases,
            Lease lease) {
        if (!lease.use.hasDeadline || !lease.isLive()) {
            return false;
        }
        Job job = workloads.jobs().get(lease.use.jobId);
        boolean isJobOver = job == null || !job.isOpen();
        if (isJobOver || lease.jobs.isEmpty() && clock.nowS() >= lease.endS) {
            // Nothing has run on it, so its money need not wait for a report.
            leases.cut(lease, lease.payableS);
            leases.end(lease, isJobOver ? "its job has ended" : "ended");
            return false;
        }
        return job.leaseId == lease.id
                && (lease.preemptedS > 0 || clock.nowS() >= lease.endS)
                && (lease.pendingEndS > 0
                        || !new DeadlineLeases(
                                        transactions, clock, clusters, leaseTable, workloads.states(), leases, job)
                                .leave(lease));
    }

    /** Makes a new lease a job's fallback. */
    static void adopt(Job job, Lease fallback) {
        fallback.use.hasDeadline = true;
        job.deadline.fallbackId = fallback.id;
    }

    /** Empty if it has lost its fallback. */
    Optional<Lease> fallback() {
        return Optional.ofNullable(leaseTable.get(job.deadline.fallbackId)).filter(Lease::isLive);
    }

    /** Gives back the start of a fallback that has not begun, as far as saved work has made it needless or an outage has used it up. */
    void shorten(Lease fallback) {
        long startS = Math.max(fallback.endS - job.deadline.fallbackS(), clock.nowS() - job.deadline.startS());
        if (fallback.state == LeaseState.RESERVED && startS > fallback.startS && startS < fallback.endS) {
            fallback.current(fallback.startS).forEach(placement -> Draws.postpone(placement, startS));
            fallback.begin(startS, fallback.priceMicros());
        }
    }

    /** For how many more seconds the budget pays for machines at a price, beside the job's lease and its fallback. */
    long affordableS(Lease lease, long priceMicros) {
        long freeMicros = budgetLeftMicros()
                - maxCostMicros(lease, lease.endS)
                - fallback()
                        .filter(other -> other != lease)
                        .map(other -> maxCostMicros(other, other.endS))
                        .orElse(0L);
        return priceMicros == 0
                ? MAX_AHEAD_S
                : Math.clamp(freeMicros * Amounts.HOUR_S / (priceMicros * lease.units), 0, MAX_AHEAD_S);
    }

    long budgetLeftMicros() {
        return Math.max(0, job.deadline.budgetMicros - job.deadline.spentMicros);
    }

    /** Time that is not reported counts in full. So do coming hours of the account's own, which it could still sell. */
    long maxCostMicros(Lease lease, long untilS) {
        long pastS = Math.clamp(clock.nowS(), lease.startS, Math.max(lease.startS, untilS));
        long reportedS = lease.placements.stream()
                .filter(each -> Math.max(each.fromS, each.completeS) < each.toS)
                .mapToLong(each -> Math.max(each.fromS, each.completeS))
                .reduce(pastS, Math::min);
        long usageMicros =
                lease.tier == Tier.GUARANTEED ? lease.valueMicros(lease.startS, lease.settledS) : lease.billedMicros;
        return Math.min(
                        lease.valueMicros(lease.startS, pastS) + lease.addedTaxMicros,
                        usageMicros + Accruals.micros(lease) + lease.valueMicros(reportedS, pastS))
                + Amounts.valueMicros(lease.priceMicros(), lease.units, Math.max(0, untilS - pastS))
                + lease.heldTaxMicros(lease.settledS, untilS);
    }

    /** Begins an early run of a job that waits on its fallback. */
    void start(Lease fallback, Match match) {
        leases.settlement.releaseSurplus(fallback);
        String requestId = Digests.hex("job " + job.id) + "." + job.attempt + "." + clock.nowS();
        Lease lease = leases.rent(job.accountId, requestId, Lease.Origin.JOB, () -> match);
        lease.use.hasDeadline = true;
        job.isRequeued = true;
        move(fallback, lease);
    }

    /** Adds time to the job's lease before half of what it could have is gone. */
    void extend(Lease lease) {
        JobDeadline deadline = job.deadline;
        long nowS = clock.nowS();
        RenewalRules renewals = leases.renewals;
        boolean isEarly = lease.id != deadline.fallbackId;
        long priceMicros = leases.matcher
                .pricing
                .extensionRate(lease, nowS + MAX_AHEAD_S)
                .grossMicros(renewals.priceMicros(lease));
        long endS = Math.min(nowS + MAX_AHEAD_S, lease.endS + affordableS(lease, priceMicros));
        endS = Math.min(endS, limitS(job.state == JobState.RUNNING ? deadline.unsavedFromS(job) : nowS));
        endS = isEarly ? Math.min(endS, fallback().map(found -> found.startS).orElse(0L)) : endS;
        for (Placement placement : lease.current(lease.endS)) {
            endS = placement.fitsUntilS(lease.endS, endS, lease.tier != Tier.SPOT);
        }
        long leadS = Math.max(deadline.startS(), isEarly ? endS - lease.endS : 0);
        if (endS > lease.endS
                && lease.endS - nowS <= leadS
                && renewals.refusal(lease).isEmpty()) {
            deadline.retryS = nowS + RETRY_S;
            fallback().ifPresent(leases.settlement::releaseSurplus);
            leases.extensions.add(lease, new Extend(lease.id, endS, job.wish.maxPrice()), true);
        }
    }

    /** When a job that works from a time on has run for as long as it may. */
    private long limitS(long fromS) {
        return fromS + DeadlineGuard.maxWorkS(job.deadline.workS) - job.deadline.savedS;
    }

    /** Stops the job, which leaves its lease once its checkpoint is in. */
    void stop(Lease lease) {
        leases.cut(lease, Math.clamp(clock.nowS(), lease.startS, lease.endS));
        if (!leave(lease)) {
            leases.settlement.releaseSurplus(lease);
        }
    }

    /** Returns false while the job's checkpoint is awaited. */
    private boolean leave(Lease lease) {
        JobDeadline deadline = job.deadline;
        WorkloadStates states = workloadStates;
        boolean hasBegun = lease.state == LeaseState.RUNNING;
        long endS = !hasBegun ? lease.startS : lease.preemptedS > 0 ? lease.preemptedS : lease.endS;
        long costMicros = maxCostMicros(lease, endS);
        Optional<Lease> next = fallback().filter(found -> found != lease);
        if (hasBegun
                && job.startedS >= lease.startS
                && job.startedS > 0
                && (job.interruptedS == 0 ? endS : Math.min(endS, job.interruptedS)) + RETRY_S
                        >= limitS(deadline.unsavedFromS(job))) {
            leases.end(lease, "its job has run a quarter longer than its hours");
            return true;
        }
        if (next.isEmpty()
                && budgetLeftMicros() - costMicros
                        < Amounts.valueMicros(lease.priceMicros(), lease.units, deadline.fallbackS())) {
            leases.end(lease, "the rest of its job's total does not pay for the work that is left");
            return true;
        }
        if (hasBegun) {
            if (job.interruptedS == 0) {
                states.interrupt(job, "it moves to other machines with its checkpoint");
            }
            if (job.isDelivering()
                    && !clusters.require(lease.clusterId).isSilent()
                    && clock.nowS() < clock.outages().endS(job.interruptedS, deadline.startS())) {
                return false;
            }
            states.restart(job, null);
        }
        deadline.onLeft(lease.id, costMicros);
        job.wish = job.wish.within(Amounts.decimal(budgetLeftMicros()));
        next.ifPresentOrElse(found -> move(lease, found), () -> requeue(lease));
        leases.cut(lease, endS);
        leases.end(lease, "its job goes on elsewhere");
        return true;
    }

    /** The queue books a new fallback. */
    private void requeue(Lease lease) {
        lease.jobs.remove(job);
        job.leaseId = 0;
        job.submittedS = clock.nowS();
        // It is part of the next lease's request id.
        job.retryS = Math.max(job.retryS + 1, clock.nowS());
    }

    /** Takes a lease whose rent the exchange has not held. After an early run's, the job waits on its fallback again. */
    void onRejected(Lease lease, String reason) {
        fallback().ifPresent(found -> {
            move(lease, found);
            job.message = reason;
            job.deadline.retryS = clock.nowS()
                    + Math.max(job.deadline.startS(), Math.min(MAX_AHEAD_S, (found.startS - clock.nowS()) / 2));
        });
    }

    private void move(Lease from, Lease to) {
        from.jobs.remove(job);
        from.wake();
        LeaseUse.assign(to, job);
        to.jobs.add(job);
        job.message = null;
        describe(to);
    }

    /** Keeps what the job's owner reads up to date. */
    void describe(Lease lease) {
        String activity = lease.id != job.deadline.fallbackId
                ? (lease.tier == Tier.SPOT ? "it has spot hours" : "it has standard hours until spot is worth a move")
                : lease.startS > clock.nowS()
                        ? "it waits at no cost, at most until " + Instant.ofEpochSecond(lease.startS)
                        : "it has its reserved hours";
        if (!activity.equals(job.deadline.activity)) {
            job.deadline.activity = activity;
        }
    }
}
