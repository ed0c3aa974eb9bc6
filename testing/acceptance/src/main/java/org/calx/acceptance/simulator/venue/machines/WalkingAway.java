package org.calx.acceptance.simulator.venue.machines;

import java.math.BigDecimal;
import org.calx.acceptance.simulator.venue.rent.GridStore;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Lease;

/** Giving up hours costs what was shown, and rented hours are free to leave only if their provider has really failed. */
record WalkingAway(Scene scene) {
    /** Runs a call that ends one of the customer's leases, and judges what that cost. */
    void leave(Turn turn, long leaseId, Runnable call) {
        LeaseView before = scene.deals.read(turn.customer(), leaseId);
        call.run();
        Deal deal = scene.deals.of(leaseId);
        if (deal.stored().endS >= before.endS() || before.state() == LeaseState.PENDING) {
            return;
        }
        if (!scene.judgesIfCalm("shown-fee", scene.nowS(), scene.nowS())) {
            return;
        }
        BigDecimal fee = Money.ofMicros(GridStore.sumMicros(
                scene.store
                        .entries(GridEntryType.RELEASE_FEE, deal.stored())
                        .filter(entry -> entry.period().toS() <= before.endS()),
                leg -> "rent".equals(leg.from().name())));
        if (Money.exceeds(fee, before.releaseFee())) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "fee-above-quote",
                    deal,
                    "was to be released for %s, and cost %s".formatted(before.releaseFee(), fee));
        }
        boolean isCommitted = deal.stored().origin == Lease.Origin.RENT
                || scene.history
                        .callsOn(leaseId, "extend")
                        .anyMatch(extension -> extension.params().get("end_s").asLong() == before.endS()
                                && scene.history.wasCalm(extension.time().getEpochSecond(), scene.nowS()));
        if (isCommitted
                && before.tier() != Tier.SPOT
                && scene.judgesUnless("leaving-is-free", hasExcuse(before))
                && fee.signum() == 0) {
            scene.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "leaving-is-free",
                    deal,
                    "gave up committed hours of working machines for nothing");
        }
    }

    /** Whether the provider has given its buyers a reason to leave. */
    private boolean hasExcuse(LeaseView lease) {
        Cluster cluster = scene.clusters.named(lease.provider()).orElseThrow();
        return scene.wasDown(lease.provider(), scene.nowS() - Draws.HOUR_S, scene.nowS())
                || cluster.maintenanceEndS >= scene.nowS()
                || scene.pausedProviders.contains(cluster.owner);
    }
}
