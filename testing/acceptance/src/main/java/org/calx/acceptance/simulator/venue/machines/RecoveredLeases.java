package org.calx.acceptance.simulator.venue.machines;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.rent.Mirror;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.grid.state.Lease;
import org.calx.service.internal.journal.PostedEntry;
import org.calx.service.store.Transaction;

/** A lease that is rebuilt after a loss of data has the terms of the lost one, and at least the hours that were paid. */
final class RecoveredLeases implements Check {
    private static final String CHECK = "recovered-lease";

    private final Scene scene;
    private final Map<Long, Lease> lastSeen = new HashMap<>();

    RecoveredLeases(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void onCommit(String service, Transaction sql, List<PostedEntry> entries) {
        for (Mirror.Change<Lease> change : scene.store.leases.changes()) {
            Lease lease = change.after();
            Lease lost = lastSeen.put(lease.id, lease);
            if (JournalFeed.GRID.equals(service) && change.before() == null && lost != null && lease.isOver()) {
                compare(lost, lease);
            }
        }
    }

    private void compare(Lease lost, Lease lease) {
        scene.world.tally().judged(CHECK);
        require(lease, "its GPUs", lease.units, lost.units);
        require(lease, "its paid GPU-seconds", Math.min(lease.billedUnitS, lost.billedUnitS), lost.billedUnitS);
        Stream.of(lost, lease)
                .flatMap(each -> each.pricesMicros.subMap(lease.startS, lease.endS).keySet().stream())
                .forEach(fromS -> require(
                        lease, "its price in micros", Hours.priceMicros(lease, fromS), Hours.priceMicros(lost, fromS)));
    }

    private void require(Lease lease, String what, long found, long expected) {
        if (found != expected) {
            scene.violate(
                    Promise.QUOTE_IS_KEPT,
                    CHECK,
                    "lease " + lease.id,
                    "comes back with %d as %s instead of %d".formatted(found, what, expected));
        }
    }
}
