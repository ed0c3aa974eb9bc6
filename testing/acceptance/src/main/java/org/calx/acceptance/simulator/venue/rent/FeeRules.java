package org.calx.acceptance.simulator.venue.rent;

import org.calx.grid.api.Hedging.ConversionState;
import org.calx.grid.api.Instancing.InstanceState;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Choosing.Admission;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/** What it costs to give up committed hours, and what comes back after a dispute. */
record FeeRules(Commit commit, Sales sales, Lease before, Lease lease) {
    private DamageRules damages() {
        return new DamageRules(commit, sales, before, lease);
    }

    /** A lease that ends early costs its buyer the fee, or its provider damages if that does not deliver. */
    void expectFee() {
        if (lease.endS >= before.endS || before.tier == Tier.SPOT || isResold() || isDroppedByQueue()) {
            return;
        }
        if (lease.origin == Lease.Origin.HEDGE && (before.awaitsRent || before.state == LeaseState.PENDING)) {
            expectForUnpaidConversion();
            return;
        }
        long fromS = Math.max(commit.nowS, Math.max(before.startS, before.committedFromS));
        long toS =
                switch (before.origin) {
                    case RENT, BID, RESALE, HEDGE -> before.endS;
                    case JOB -> Math.min(before.endS, before.committedToS);
                    case AUCTION, DELIVERY, DISK -> 0;
                };
        if (!before.isLive() || !lease.isOver() || fromS >= toS || wasReleasedInLostTime()) {
            return;
        }
        if (isUndelivered()) {
            damages().expectForRest();
        } else {
            expectFee(fromS, toS);
        }
    }

    /** The fee is the venue's share of the rent, or the fall of the curve if that is more. Resellers end as if the hours were delivered. */
    private void expectFee(long fromS, long toS) {
        long unitS = before.units * (toS - fromS);
        long rentMicros = Hours.rentMicros(before, fromS, toS);
        long fallMicros = Vat.grossMicros(lease, Hours.costMicros(-damages().moveMicros(fromS, toS), unitS));
        if (before.origin != Lease.Origin.RESALE) {
            expectPlainFee(feeMicros(fallMicros, rentMicros));
            return;
        }
        long costMicros = Hours.costMicros(new Chain(before).costMicros(), unitS);
        long savedMicros =
                rentMicros - feeMicros(rentMicros - costMicros + feeMicros(fallMicros, costMicros), rentMicros);
        Placement node = before.current(fromS).getFirst();
        new Chain(before).hourlyMicros(node, before.priceMicros()).forEach((route, hourlyMicros) -> {
            long micros = Hours.costMicros(hourlyMicros, unitS)
                    - (route.isBuyers() && route.payeeId() == node.payee ? savedMicros : 0);
            sales.expect(new Sales.Sale(
                    GridEntryType.RELEASE_FEE,
                    lease,
                    route.payerId(),
                    route.payeeId(),
                    micros,
                    commit.nowS,
                    route.isBuyers()));
        });
    }

    private long feeMicros(long lossMicros, long rentMicros) {
        return Math.clamp(lossMicros, commit.shown.minFeeMicros(rentMicros), rentMicros);
    }

    private void expectPlainFee(long micros) {
        commit.requireEqual("grid.release_fee", lease, lease.feeMicros, micros);
        sales.expect(new Sales.Sale(
                GridEntryType.RELEASE_FEE, lease, lease.accountId, lease.seller, micros, commit.nowS, true));
    }

    private void expectForUnpaidConversion() {
        if (commit.store.conversions.get(lease.sourceId).state == ConversionState.DONE) {
            long heldMicros = GridStore.sumMicros(commit.store.entries(GridEntryType.RENT_HOLD, lease), _ -> true);
            expectPlainFee(
                    Math.min(heldMicros, commit.shown.minFeeMicros(Hours.rentMicros(before, lease.endS, before.endS))));
        }
    }

    private boolean isResold() {
        return commit.store.leases.changes().stream()
                .anyMatch(other -> TermRules.isJustPlaced(other)
                        && other.after().origin == Lease.Origin.RESALE
                        && other.after().sourceId == lease.id);
    }

    /** The queue gives up a booking for free while its work goes on, as when that starts sooner elsewhere. */
    private boolean isDroppedByQueue() {
        if (before.use.bookedFor == null) {
            return false;
        }
        if (before.instanceId != 0) {
            InstanceState state = commit.store.instances.get(before.instanceId).state;
            return state == InstanceState.WAITING || state == InstanceState.STARTING;
        }
        Job job = commit.store.jobs.get(before.use.jobId);
        return job != null && !job.state.isFinal();
    }

    /** The fee of such a release is in the log already. */
    private boolean wasReleasedInLostTime() {
        FirmContract contract = commit.store.contracts.get(lease.contract());
        return !commit.has(GridEntryType.RELEASE_FEE, lease)
                && !commit.has(GridEntryType.DAMAGES, contract == null ? lease : contract)
                && commit.store
                        .lostEntries(GridEntryType.RELEASE, lease)
                        .findAny()
                        .isPresent();
    }

    private boolean isUndelivered() {
        GridStore store = commit.store;
        Cluster cluster = store.clusters.get(before.clusterId);
        Account provider = store.account(cluster.accountId);
        FirmContract contract = store.contracts.get(lease.contract());
        // Only supervision knows the buyer's country.
        boolean isBarred = !provider.barredCountries.isEmpty() && !commit.has(GridEntryType.RELEASE_FEE, lease);
        return before.fault != null
                || isBarred
                || provider.admission == Admission.WITHDRAWN
                || contract != null && contract.defaulter != null
                || before.instanceId != 0 && store.instances.before(before.instanceId).isDiskMissing
                || before.current(commit.nowS).stream()
                        .anyMatch(node -> store.nodes.get(node.nodeId).isDown())
                || before.placements.stream()
                        .anyMatch(node -> cluster.calendar.hasMaintenance(
                                node.nodeName, Math.max(commit.nowS, node.fromS), node.toS));
    }

    /** An upheld dispute takes its time off the bill. One of the fee returns that, and the released hours count as undelivered. */
    void expectRefund() {
        if (before.dispute == null || lease.dispute != null) {
            return;
        }
        boolean hasLapsed = before.disputeDueS > 0 && commit.nowS >= before.disputeDueS;
        boolean isUpheld = hasLapsed ? !before.isContested : commit.shown.isUpheld(lease.id);
        long fromS = before.dispute.fromS();
        long toS = before.dispute.toS();
        commit.requireEqual(
                "wrong-disputed-hours",
                lease,
                Hours.usedUnitS(lease, fromS, toS),
                isUpheld ? 0 : Hours.usedUnitS(before, fromS, toS));
        if (isUpheld && before.isFeeDisputed) {

            sales.expectRefund(new Sales.Sale(
                    GridEntryType.FEE_REFUND,
                    lease,
                    lease.accountId,
                    lease.seller,
                    before.feeMicros,
                    before.feeS,
                    true));
            if (before.released != null) {
                damages()
                        .expect(
                                lease,
                                before.released.riseMicros(),
                                lease.units * (before.released.toS() - before.released.fromS()));
            }
        }
    }
}
