package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import org.calx.acceptance.simulator.venue.rent.Mirror;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.grid.state.Lease;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.store.Transaction;

/**
 * Wakes the agents when a lease gets its resold GPUs back. A plan shows only the GPUs that a lease has now, so a real agent learns of
 * that by polling, and a simulated one would sleep through it.
 */
record ResaleEnds(Scene scene) implements Check {
    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        if (JournalFeed.GRID.equals(service)) {
            scene.store.leases.changes().stream()
                    .map(Mirror.Change::after)
                    .filter(lease -> lease.startS > scene.nowS() && changesSize(lease))
                    .forEach(lease -> scene.clusters.listed().forEach(cluster -> cluster.agent.expect(lease.startS)));
        }
    }

    /** Whether a lease continues another one's place, after a gap or with another number of GPUs. */
    private boolean changesSize(Lease next) {
        return next.place() != next.id
                && scene.store
                        .leases
                        .all()
                        .noneMatch(lease -> lease.place() == next.place()
                                && lease.endS == next.startS
                                && lease.units == next.units);
    }
}
