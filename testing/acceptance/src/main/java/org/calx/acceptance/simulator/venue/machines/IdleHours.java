package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.api.Renting.Tier;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;

/**
 * No workload pays on demand while hours of its owner lie idle on its node. {@link DeliveredHours} shows that a GPU which one lease lends
 * to another is billed once, and {@link JobWatch} that a new workload goes to the node with the idle hours.
 */
record IdleHours(Scene scene) implements Check {
    /** An agent's cycle, a hold, and the start of a job that names the idle lease. */
    private static final long LAG_S = 600;

    /** The market hands an ended job's hours on in its next round, which a skip must not put off. */
    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        boolean hasJobEnded = JournalFeed.GRID.equals(service)
                && scene.store.jobs.changes().stream()
                        .anyMatch(change -> change.before() != null
                                && change.before().isOpen()
                                && !change.after().isOpen());
        if (hasJobEnded) {
            scene.clusters.listed().forEach(cluster -> cluster.agent.expect(scene.nowS() + 1));
        }
    }

    @Override
    public void daily() {
        scene.clusters.listed().forEach(cluster -> {
            Truth truth = cluster.engine.truth();
            truth.wastes.stream()
                    .filter(waste -> waste.toS() - waste.fromS() > LAG_S
                            && isAvoidable(waste)
                            && scene.judgesUnless(
                                    "bought-beside-idle-hours",
                                    !scene.history.wasCalm(waste.fromS(), waste.toS())
                                            || truth.wasDown(waste.fromS(), waste.toS())))
                    .forEach(waste -> scene.violate(
                            Promise.HOURS_ARE_PAID_AND_USABLE,
                            "bought-beside-idle-hours",
                            scene.deals.of(waste.payingId()),
                            "paid on demand for %s s while lease %s was idle on its node"
                                    .formatted(waste.toS() - waste.fromS(), waste.idleId())));
            truth.wastes.clear();
        });
    }

    private boolean isAvoidable(Truth.Waste waste) {
        LeaseView paying = scene.deals.of(waste.payingId()).view;
        LeaseView idle = scene.deals.of(waste.idleId()).view;
        return paying != null
                && idle != null
                && (paying.tier() != Tier.GUARANTEED || idle.tier() == Tier.GUARANTEED)
                && scene.history
                        .callsOn(waste.payingId(), "extend", "transfer_lease")
                        .findAny()
                        .isEmpty()
                && scene.history
                        .callsOn(waste.idleId(), "transfer_lease")
                        .findAny()
                        .isEmpty();
    }
}
