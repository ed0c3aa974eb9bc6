package org.calx.grid.internal;

import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/** How workloads use a lease, as opposed to what it costs. It is stored with its lease. */
public final class LeaseUse {
    /** The earlier lease whose processes and working folder it continues, and by whose number its agent knows it; 0 for none. */
    public long placeId;

    /** When that lease began. */
    public long placeStartS;

    /** Whether its workload has accepted no price at which its node is on offer, and so ends with its account's own hours. */
    public boolean isOwnHoursOnly;

    /** From when on its workload has lost its own hours, until the rent of that time is held; otherwise 0. */
    public long unpaidS;

    /** When its workload last could not buy hours in place of its own. */
    public long failedPurchaseS;

    /** Its draws up to here are counted against its user's budget. */
    public long countedS;

    /** Whether its agent says that logins have left processes in it. */
    public boolean hasLoginProcesses;

    /** When somebody was last logged in to it, in real time and as far as this process knows. */
    public transient long loginS;

    /** The live lease in which a lease's processes and working folder go on after its end. */
    public static Optional<Lease> successor(Lease lease) {
        return neighbours(lease)
                .map(booking -> booking.lease)
                .filter(next ->
                        next != lease && next.isLive() && next.place() == lease.place() && next.startS >= lease.endS)
                .min(Comparator.comparingLong(next -> next.startS));
    }

    /** How many of a lease's unit-seconds in an interval its account's workloads take. */
    public static long drawnUnitS(Lease lease, long fromS, long toS) {
        return neighbours(lease)
                .flatMap(booking -> booking.draws.stream())
                .filter(draw -> draw.leaseId() == lease.id)
                .mapToLong(draw -> draw.unitS(fromS, toS))
                .sum();
    }

    /** The bookings of all nodes that a lease has or has had. */
    public static Stream<Placement> neighbours(Lease lease) {
        return lease.placements.stream()
                .map(placement -> placement.node)
                .filter(Objects::nonNull)
                .distinct()
                .flatMap(node -> node.bookings.stream());
    }
}
