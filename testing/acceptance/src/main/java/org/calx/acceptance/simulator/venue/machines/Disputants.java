package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Turn;

/** Buyers who dispute usage or a fee, rightly or not, and the providers and operators who answer. */
final class Disputants {
    private static final String CLAIM = "'lease_id': %s, 'reason': 'see the logs'";

    private Disputants() {}

    static List<Action> actions(Actions actions) {
        return List.of(actions.of(
                "dispute",
                0.3,
                Disputants::dispute,
                "dispute",
                "release",
                "dispute_fee",
                "concede",
                "contest",
                "resolve_dispute"));
    }

    private static void dispute(Scene scene, Turn turn) {
        scene.withLease(turn, lease -> lease.usedS() > 0 && !lease.disputed(), (buyer, lease) -> {
            if (lease.releaseFee().signum() > 0 && turn.chance(0.5)) {
                scene.walkingAway.leave(
                        buyer, lease.leaseId(), () -> buyer.call(GRID + "release", "'lease_id': %s", lease.leaseId()));
                buyer.call(GRID + "dispute_fee", CLAIM, lease.leaseId());
            } else {
                buyer.call(
                        GRID + "dispute",
                        CLAIM + ", 'from_s': %s, 'to_s': %s",
                        lease.leaseId(),
                        Math.max(lease.startS(), scene.nowS() - Draws.HOUR_S * Draws.hours(turn, 6)),
                        scene.nowS());
            }
            scene.clusters
                    .named(lease.provider())
                    .filter(cluster -> cluster.owner.isPresent() && turn.chance(0.85))
                    .ifPresent(cluster -> answer(scene, turn.as(cluster.owner), lease.leaseId()));
        });
    }

    private static void answer(Scene scene, Turn provider, long leaseId) {
        if (provider.chance(0.5)) {
            scene.allow(provider, BigDecimal.ONE);
            provider.call(GRID + "concede", "'lease_id': %s", leaseId);
        } else {
            provider.call(GRID + "contest", CLAIM, leaseId);
            scene.world.later(
                    Duration.ofDays(1), "deciding a dispute", () -> decide(scene, leaseId, provider.chance(0.5)));
        }
    }

    static void decide(Scene scene, long leaseId, boolean isUpheld) {
        scene.world.staff().attempt(GRID + "resolve_dispute", "'lease_id': %s, 'upheld': %s", leaseId, isUpheld);
    }
}
