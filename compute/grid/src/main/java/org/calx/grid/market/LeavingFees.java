package org.calx.grid.market;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.Optional;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.api.internal.Choosing.Admission;
import org.calx.grid.market.contracts.ContractRules;
import org.calx.grid.market.matching.Match;
import org.calx.grid.market.matching.Want;
import org.calx.grid.money.ContractDamages;
import org.calx.grid.money.Settlement;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Instance;
import org.calx.grid.state.Lease;

/**
 * The one price of leaving committed hours: the venue's share of their rent, or the fall of the curve since they were agreed if that is
 * more. All standard and guaranteed hours are committed, except those that a workload rents as it goes.
 */
record LeavingFees(Grid grid, Settlement settlement, ContractDamages damages, ContractRules rules) {
    /** A job commits to what no renewing workload gets for free: a start beyond the notice, or a price beyond the fixed time. */
    void onOpened(Lease lease) {
        if (lease.origin == Lease.Origin.JOB) {
            commit(lease, grid.policy.jobCommitsFromS(grid.nowS(), lease.startS), lease.endS);
        }
    }

    /** Binds both sides to the last hours of a workload's own lease. */
    void commit(Lease lease, long fromS, long toS) {
        if (lease.tier != Tier.SPOT && fromS < toS) {
            lease.commit(fromS, toS, grid.nowS());
            if (grid.hasFirmLeases) {
                lease.bindProvider();
            }
            rules.noteCurve(lease, fromS, toS);
        }
    }

    /** What leaving a match costs unless the curve falls; empty for spot. A tendered contract's hours cost their whole rent. */
    static Optional<BigDecimal> quote(Grid grid, Match match) {
        Want want = match.want();
        long rentMicros = match.totalMicros();
        Lease resold = match.offer() != null && match.offer().order().isResale
                ? match.offer().source()
                : match.resold();
        long costMicros = rentMicros;
        if (resold != null) {
            long priceMicros = Objects.requireNonNullElseGet(
                    resold.placements.getFirst().costMicros,
                    () -> resold.pricesMicros.floorEntry(want.fromS()).getValue());
            ContractRules rules = new ContractRules(
                    grid.clock, grid.runtime, grid.policy, grid.accounts, grid.leases, grid.forwardDeals);
            costMicros = rules.isTakeOrPay(resold)
                    ? 0
                    : Math.min(rentMicros, Amounts.valueMicros(priceMicros, want.units(), want.toS() - want.fromS()));
        }
        long feeMicros = rentMicros - costMicros + costMicros * grid.settings.releaseFeePercent() / 100;
        return Optional.of(Amounts.decimal(feeMicros)).filter(_ -> want.tier() != Tier.SPOT);
    }

    /** What leaving costs the buyer now; 0 while its provider does not deliver. */
    long feeMicros(Lease lease) {
        return isOwed(lease) ? damages.releaseFeeMicros(lease, fromS(lease), toS(lease)) : 0;
    }

    /** Takes the fee of a lease that is about to end early, or makes a provider that does not deliver pay. */
    void charge(Lease lease) {
        if (lease.origin == Lease.Origin.RESALE && isOwed(lease)) {
            settlement.payResaleFee(lease, feeMicros(lease), fromS(lease));
        } else if (fromS(lease) < toS(lease)) {
            settlement.payFee(lease, feeMicros(lease), fromS(lease), toS(lease));
            damages.onReleased(lease, isExcused(lease));
        }
        lease.commitUntil(0);
    }

    private boolean isOwed(Lease lease) {
        boolean isReleasable =
                switch (lease.origin) {
                    case RENT, BID, JOB, RESALE, HEDGE -> !rules.isTakeOrPay(lease);
                    case AUCTION, DELIVERY, DISK -> false;
                };
        return isReleasable
                && lease.isLive()
                && lease.tier != Tier.SPOT
                && fromS(lease) < toS(lease)
                && !isExcused(lease);
    }

    private long fromS(Lease lease) {
        return Math.max(grid.nowS(), Math.max(lease.startS, lease.committedFromS));
    }

    private static long toS(Lease lease) {
        return lease.origin == Lease.Origin.JOB ? Math.min(lease.committedToS, lease.endS) : lease.endS;
    }

    private boolean isExcused(Lease lease) {
        long nowS = grid.nowS();
        Cluster cluster = grid.cluster(lease.clusterId);
        Instance instance = grid.instances.get(lease.instanceId);
        return lease.fault != null
                || instance != null && instance.isDiskMissing
                || grid.providers.admission(cluster.accountId) == Admission.WITHDRAWN
                || !grid.bars.admits(cluster, lease.accountId)
                || lease.current(nowS).stream().anyMatch(placement -> placement.node.isDown())
                || lease.placements.stream()
                        .anyMatch(each ->
                                each.node != null && each.node.hasMaintenance(Math.max(nowS, each.fromS), each.toS));
    }
}
