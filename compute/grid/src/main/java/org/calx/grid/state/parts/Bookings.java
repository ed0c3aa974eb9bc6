package org.calx.grid.state.parts;

import java.util.List;
import java.util.Set;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Table;

/**
 * Links leases to their nodes and buyers in memory.
 *
 * @param resales the open leases whose remaining time is offered
 */
public record Bookings(GridClock clock, Customers customers, Table<Node> nodes, Set<Lease> resales) {
    /** Links a lease to its buyer and books its placements. */
    public void attach(Lease lease) {
        customers.account(lease.accountId).leases.add(lease);
        lease.placements.forEach(placement -> book(lease, placement));
        if (lease.resale != null && !lease.isOver()) {
            resales.add(lease);
        }
    }

    /** Makes a placement take its node's capacity, unless it is over. */
    public void book(Lease lease, Placement placement) {
        placement.lease = lease;
        placement.node = nodes.get(placement.nodeId);
        if (placement.node != null
                && lease.origin != Lease.Origin.DISK
                && !lease.isOver()
                && placement.toS > Math.max(clock.nowS(), placement.fromS)) {
            placement.node.bookings.add(placement);
            placement.node.cluster.leases.add(lease);
        } else if (placement.node != null && lease.origin != Lease.Origin.DISK && lease.isLive()) {
            // Its end has passed while the service was down, and its jobs may go on in other hours.
            placement.node.cluster.leases.add(lease);
        }
    }

    /** Gives a lease that has not started other placements. */
    public void replace(Lease lease, List<Placement> placements) {
        lease.replacePlacements(placements, clock.nowS());
        placements.forEach(placement -> book(lease, placement));
    }
}
