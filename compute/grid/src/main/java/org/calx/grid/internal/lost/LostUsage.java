package org.calx.grid.internal.lost;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.calx.grid.internal.state.Draw;
import org.calx.grid.internal.state.GridClock;
import org.calx.grid.internal.state.Transactions;
import org.calx.grid.protocol.Usage;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.service.ServiceRuntime;
import org.calx.service.internal.history.Losses;

/** Usage in the lost time that fits no placement of a known lease, because its move or extension is lost. Needs a transaction. */
public record LostUsage(
        Transactions transactions, GridClock clock, ServiceRuntime runtime, Cluster cluster, LostLeases lostLeases) {
    /** An agent may take this long to follow a change of its plan. */
    private static final long LAG_S = 300;

    /** Whether an interval on another node counts for a placement. Only a lease of one node leaves no doubt which was replaced. */
    public boolean countsFor(Lease lease, Placement placement, Usage.Interval interval) {
        return interval.units() > 0
                && lease.origin != Lease.Origin.DISK
                && placement.units == lease.units
                && Losses.last(transactions.sql())
                        .filter(loss -> placement.fromS <= timeS(loss.fromNs()) + LAG_S
                                && placement.toS > timeS(loss.fromNs()) + LAG_S
                                && interval.fromS() >= timeS(loss.fromNs())
                                && interval.fromS() < timeS(loss.toNs()))
                        .isPresent();
    }

    /** Whether a time lies before the end of the last loss of data. */
    public boolean isBeforeRecovery(long atS) {
        return Losses.last(transactions.sql())
                .filter(loss -> atS < timeS(loss.toNs()))
                .isPresent();
    }

    /** Opens an item if none of a place's leases bills an interval's lost time. Call it after the whole report is applied. */
    public void listUnbilled(List<Lease> place, Usage.Interval interval) {
        Lease last = place.getLast();
        if (interval.units() == 0
                || last.priceMicros() == 0
                || last.origin == Lease.Origin.DISK
                || isBilled(place, interval, interval.fromS())
                        && isBilled(place, interval, interval.toS() - 1)
                        && !last.pricesMicros.containsValue(0L)) {
            return;
        }
        Losses.last(transactions.sql()).ifPresent(loss -> {
            long toS = Math.min(interval.toS(), timeS(loss.toNs()));
            long atS = toS - LAG_S;
            if (toS > interval.fromS()
                    && atS > Math.max(place.getFirst().startS, timeS(loss.fromNs()))
                    && !isBilled(place, interval, atS)) {
                lostLeases.listUnbilled(
                        cluster,
                        last,
                        "cluster %d reports usage until %s, which is not billed because a change of its hours is lost; settle it with the provider"
                                .formatted(cluster.id, Instant.ofEpochSecond(toS)));
            }
        });
    }

    private boolean isBilled(List<Lease> place, Usage.Interval interval, long atS) {
        return place.stream()
                .filter(lease -> Optional.ofNullable(lease.pricesMicros.floorEntry(atS))
                        .filter(price -> price.getValue() == 0)
                        .isEmpty())
                .anyMatch(lease -> lease.placements.stream()
                        .anyMatch(placement -> placement.clusterId == cluster.id
                                && placement.covers(atS)
                                && placement.draws.stream().allMatch(draw -> isPaid(draw, atS))
                                && (placement.nodeName.equals(interval.node())
                                        || countsFor(lease, placement, interval))));
    }

    /** A draw outlasts the lease that should pay for it, if that lease's release was lost. */
    private boolean isPaid(Draw draw, long atS) {
        return draw.unitsAt(atS) == 0
                || lostLeases
                        .leases()
                        .find(draw.leaseId())
                        .filter(source -> source.usedUnitS(atS, atS + 1) > 0)
                        .isPresent();
    }

    private long timeS(long logNs) {
        return TimeUnit.NANOSECONDS.toSeconds(
                clock.followsVenueClock() ? runtime.venue().venue().venueTimeNs(logNs) : logNs);
    }
}
