package org.calx.grid.money;

import java.util.concurrent.TimeUnit;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.service.Outage;
import org.calx.service.internal.Losses;

/**
 * The undelivered time for which no provider is blamed: a lease could not begin because the venue was away, or the venue has lost its
 * reports. It is not billed, and earns no damages. Machines that fail under a running lease are not excused by an outage.
 */
record ExcusedHours(Grid grid) {
    /** An agent needs this long to reconnect and prepare a lease. */
    private static final long RESTART_S = 300;

    /** The excused unit-seconds of a lease between two times. */
    long unitS(Lease lease, long fromS, long toS) {
        long unitS = 0;
        long countedS = fromS;
        for (Outage outage : grid.outages().outages()) {
            long startS = Math.max(countedS, outage.fromS());
            long endS = Math.min(toS, outage.toS() + RESTART_S);
            if (startS < endS && (beginsIn(lease, outage) || hasLostReports(outage))) {
                unitS += Math.max(0, lease.units * (endS - startS) - lease.usedUnitS(startS, endS));
                countedS = endS;
            }
        }
        return unitS;
    }

    /** It may have been booked just before, and not have reached its agent. */
    private static boolean beginsIn(Lease lease, Outage outage) {
        return lease.placements.stream()
                .anyMatch(each -> each.fromS >= outage.fromS() - RESTART_S && each.fromS <= outage.toS() + RESTART_S);
    }

    private boolean hasLostReports(Outage outage) {
        return Losses.last(grid.sql())
                .map(loss -> grid.followsVenueClock()
                        ? grid.runtime.venue().venue().venueTimeNs(loss.fromNs())
                        : loss.fromNs())
                .map(TimeUnit.NANOSECONDS::toSeconds)
                .filter(lostS -> lostS >= outage.fromS() - RESTART_S && lostS < outage.toS())
                .isPresent();
    }
}
