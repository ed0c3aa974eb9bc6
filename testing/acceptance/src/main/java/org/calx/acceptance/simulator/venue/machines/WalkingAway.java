package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;

/** Giving up committed hours costs what was shown, and neither side gains by it when the market has moved. */
final class WalkingAway implements Check {
    static final String FREE = "leaving-is-free";

    /** More than a renewal adds. */
    private static final long MIN_COMMITTED_S = 2 * Draws.HOUR_S;

    private final Scene scene;

    /** The index at which each lease of more than a day was rented. */
    private final Map<Deal, BigDecimal> agreedIndex = new HashMap<>();

    /** The time that was added to each lease. A workload commits to no other. */
    private final Map<Deal, Long> addedS = new HashMap<>();

    /** Where that time ends. Its owner's other hours can carry a workload's lease further. */
    private final Map<Deal, Long> addedUntilS = new HashMap<>();

    WalkingAway(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void onCall(Call call) {
        if (call.did(GRID + "extend")) {
            Deal deal = scene.deals.of(call.params().get("lease_id").asLong());
            long endS = call.params().get("end_s").asLong();
            addedS.merge(deal, endS - call.result().get("end_s").asLong(), Long::sum);
            addedUntilS.merge(deal, endS, Math::max);
        }
        if (call.did(GRID + "rent")
                && call.result().get("end_s").asLong() > scene.nowS() + Draws.DAY_S + Draws.HOUR_S
                && isCalm()) {
            fixing().ifPresent(index ->
                    agreedIndex.put(scene.deals.of(call.result().get("lease_id").asLong()), index));
        }
    }

    private boolean isCalm() {
        return scene.history.wasCalm(scene.nowS(), scene.nowS());
    }

    private Optional<BigDecimal> fixing() {
        return scene.world
                .staff()
                .read("public/calx.get_index_history", "'index_name': '%s', 'count': 1", Draws.model(scene.world))
                .valueStream()
                .findFirst()
                .map(last -> last.get("price").decimalValue());
    }

    /** Runs a call that ends one of the customer's leases, and judges what that cost. */
    void leave(Turn turn, long leaseId, Runnable call) {
        LeaseView before = scene.deals.read(turn.customer(), leaseId);
        call.run();
        LeaseView after = scene.deals.read(turn.customer(), leaseId);
        Deal deal = scene.deals.of(leaseId);
        long givenUpS = before.endS() - after.endS();
        if (!isCalm() || deal.hasLostHistory || givenUpS <= 0 || before.state() == LeaseState.PENDING) {
            return;
        }
        String name = "lease " + leaseId + " of " + turn.customer();
        BigDecimal fee = after.billed().subtract(before.billed());
        if (Money.exceeds(fee, before.releaseFee())) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    "fee-above-quote",
                    name,
                    "was to be released for %s, and cost %s".formatted(before.releaseFee(), fee));
        }
        boolean isExtended = scene.history.callsOn(leaseId, "extend").findAny().isPresent();
        boolean isRented = scene.history
                .calls("rent")
                .anyMatch(rent -> rent.result().path("lease_id").asLong(0) == leaseId);
        if (before.tier() == Tier.SPOT || givenUpS < MIN_COMMITTED_S || !isExtended && !isRented) {
            return;
        }
        long unitS = before.gpus()
                * (scene.isOfJob(before) ? Math.min(givenUpS, addedAfterS(deal, after.endS())) : givenUpS);
        BigDecimal rise = isExtended ? BigDecimal.ZERO : Money.value(rise(deal, before), unitS);
        if (!hasExcuse(before)) {
            BigDecimal percent = turn.read("public/grid.get_info", "")
                    .get("release_fee_percent")
                    .decimalValue();
            BigDecimal rent = Money.value(deal.prices.first(), unitS);
            BigDecimal owed = Money.percent(rent, percent).max(rise.negate().min(rent));
            if (Money.exceeds(owed, fee)) {
                scene.violate(
                        Promise.MISBEHAVING_DOES_NOT_PAY,
                        FREE,
                        name,
                        "gave up %s committed hours for %s instead of %s".formatted(givenUpS / Draws.HOUR_S, fee, owed),
                        scene.isOfJob(before) ? "extended-workload" : "rented");
            }
        } else if (before.releaseFee().signum() == 0
                && Money.exceeds(rise, fee.negate())
                && isFromProvider(turn, before)) {
            scene.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "failing-pays",
                    name,
                    "was not delivered; its hours have risen by %s, and its provider pays %s"
                            .formatted(rise, fee.negate()));
        }
    }

    private long addedAfterS(Deal deal, long fromS) {
        return Math.max(0, Math.min(addedS.getOrDefault(deal, 0L), addedUntilS.getOrDefault(deal, 0L) - fromS));
    }

    private boolean isFromProvider(Turn turn, LeaseView lease) {
        return scene.clusters.all().stream().noneMatch(cluster -> cluster.owner == turn.customer())
                && scene.history
                        .calls("sell", "resell", "set_idle_floor")
                        .noneMatch(offer -> offer.params().has("lease_id")
                                && offer.result().path("end_s").asLong(Long.MAX_VALUE) >= lease.endS());
    }

    /** The move of an hour's price since it was rented. It is 0 for a lease that reaches another month, which has its own. */
    private BigDecimal rise(Deal deal, LeaseView lease) {
        long agreedS = scene.history
                .calls("rent")
                .filter(rent -> rent.result().path("lease_id").asLong(0) == deal.id())
                .mapToLong(rent -> rent.time().getEpochSecond())
                .min()
                .orElse(0);
        return fixing().filter(_ -> agreedIndex.containsKey(deal)
                        && month(agreedS - Draws.DAY_S).equals(month(lease.endS() + Draws.DAY_S)))
                .map(index -> index.subtract(agreedIndex.get(deal)))
                .orElse(BigDecimal.ZERO);
    }

    private static YearMonth month(long timeS) {
        return YearMonth.from(Instant.ofEpochSecond(timeS).atOffset(ZoneOffset.UTC));
    }

    /** Whether the provider has given its buyers a reason to leave. */
    private boolean hasExcuse(LeaseView lease) {
        Cluster cluster = scene.clusters.named(lease.provider()).orElseThrow();
        return scene.wasDown(lease.provider(), scene.nowS() - Draws.HOUR_S, scene.nowS())
                || cluster.maintenanceEndS >= scene.nowS()
                || scene.pausedProviders.contains(cluster.owner);
    }
}
