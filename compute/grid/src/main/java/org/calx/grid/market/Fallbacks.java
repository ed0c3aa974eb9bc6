package org.calx.grid.market;

import java.time.Instant;
import java.util.Optional;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.matching.Tenancy;
import org.calx.grid.state.Actor;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.CountryBars;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Renewal;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.GridClock;
import org.calx.grid.state.parts.LeaseStates;
import org.calx.service.method.ApiException;

/** Buys on-demand hours at once for a workload that has none: its own were sold or given up, or the venue was not there to renew. */
record Fallbacks(
        GridClock clock,
        CountryBars bars,
        LeaseStates leaseStates,
        Actor actor,
        Table<Cluster> clusters,
        Leases leases) {
    /** With this much time left, an ordinary renewal does it. */
    private static final long RENEWAL_S = 300;

    /** After a rejected hold, a workload keeps its own hours for this long, even if another job waits. */
    private static final long RETRY_S = Amounts.HOUR_S;

    /** Why a workload cannot buy hours on its nodes, even if they are free. */
    Optional<String> obstacle(Lease lease) {
        return clock.nowS() - lease.use.failedPurchaseS < RETRY_S
                ? Optional.of("its rent cannot be held")
                : saleObstacle(lease);
    }

    private Optional<String> saleObstacle(Lease lease) {
        Cluster cluster = clusters.require(lease.clusterId);
        if (!leases.matcher.sells(cluster, lease.model) || !bars.admits(cluster, lease.accountId)) {
            return Optional.of("its provider cannot sell at present");
        }
        if (lease.current(lease.endS).stream()
                .anyMatch(placement -> !placement.node.isListed(clock.nowS() + Tenancy.STEP_S))) {
            return Optional.of("its provider has unlisted its nodes");
        }
        return leases.renewals.refusal(lease);
    }

    /** Pays for a lease's time from a moment on, or else ends it then. */
    void buy(Lease lease, long fromS) {
        lease.use.unpaidS = 0;
        if (fromS >= lease.endS) {
            return;
        }
        long toS = lease.renewal == null ? lease.endS : Math.min(lease.endS, fromS + Tenancy.STEP_S);
        for (Placement placement : lease.current(fromS)) {
            toS = placement.fitsUntilS(fromS, toS, lease.tier != Tier.SPOT);
        }
        // A rejected hold for other hours does not cost it those whose rent is already held.
        boolean isHeld = lease.renewal == null && lease.valueMicros(lease.settledS, toS) <= lease.heldMicros;
        Optional<String> obstacle = isHeld ? saleObstacle(lease) : obstacle(lease);
        long committedToS = lease.committedToS;
        leases.cut(lease, fromS);
        if (lease.renewal == null || fromS - clock.nowS() < RENEWAL_S) {
            long endS = toS;
            obstacle.or(() -> hold(lease, endS)).ifPresent(reason -> leases.renewals.warn(lease, reason));
        }
        lease.commitUntil(committedToS);
        leases.settlement.releaseSurplus(lease);
    }

    /** The lease runs on while the exchange answers, so that its processes are not touched. @return why it does not */
    private Optional<String> hold(Lease lease, long roomS) {
        long fromS = lease.endS;
        Renewal renewal = lease.renewal;
        if (roomS == fromS) {
            return Optional.of("its nodes are not free for that time");
        }
        if (renewal != null) {
            leases.extensions.updateTax(lease, roomS);
        }
        long toS = renewal == null ? roomS : Math.min(roomS, fromS + lease.budgetLeftS());
        if (toS == fromS) {
            return Optional.of("its budget of " + Amounts.decimal(renewal.budgetMicros) + " is used up");
        }
        long priceMicros = lease.withHeldTaxMicros(renewal == null ? lease.priceMicros() : renewal.priceMicros);
        if (!leases.matcher.canGuarantee(
                lease.seller, lease.tier, Amounts.valueMicros(priceMicros, lease.units, toS - fromS))) {
            return Optional.of("the seller's bond does not cover the added time");
        }
        leases.prolong(lease, toS);
        if (renewal != null && renewal.priceMicros != lease.priceMicros()) {
            lease.pricesMicros.put(fromS, renewal.priceMicros);
        }
        long micros =
                lease.valueMicros(lease.settledS, toS) + lease.heldTaxMicros(lease.settledS, toS) - lease.heldMicros;
        if (micros > 0) {
            actor.set(lease.accountId, lease.userId);
            try {
                leases.checkBudget(lease.accountId, micros);
            } catch (ApiException e) {
                // The next review gives it back any hours that it has left to others, or ends it.
                leaseStates.note(lease, "not extended: " + e.reason());
                lease.use.failedPurchaseS = clock.nowS();
                lease.use.unpaidS = fromS;
                return Optional.empty();
            }
            leases.hold(lease, micros);
            lease.use.unpaidS = fromS;
        }
        leaseStates.note(lease, "goes on with on-demand hours from " + Instant.ofEpochSecond(fromS));
        return Optional.empty();
    }

    /** Continues a resumable lease from now, after which it needs a review of its draws. The time between is free. */
    void resume(Lease lease) {
        long nowS = clock.nowS();
        leaseStates.note(
                lease,
                "it could not renew at " + Instant.ofEpochSecond(lease.endS) + "; the time since then is not billed");
        lease.pricesMicros.put(lease.endS, 0L);
        lease.pricesMicros.put(nowS, lease.renewal.priceMicros);
        lease.use.unpaidS = nowS;
        leases.prolong(lease, nowS + Tenancy.STEP_S);
    }
}
