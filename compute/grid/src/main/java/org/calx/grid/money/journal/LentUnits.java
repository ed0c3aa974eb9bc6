package org.calx.grid.money.journal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Timeline;

/**
 * Units that a workload drew from a lease until that lease was cut. An agent that has not heard of the cut reports them for both leases.
 *
 * @param paidUnits those that the buyer or the venue already pays for as the workload's
 * @param unpaidUnits those that the venue can still pay for as the lender's
 */
record LentUnits(Lease lease, Placement workload, long fromS, long toS, int paidUnits, int unpaidUnits) {
    /** Returns what a cut placement had lent, for each workload and each part of an interval after the cut. */
    static List<LentUnits> of(Collection<Lease> leases, Lease lender, Placement cut, long fromS, long toS) {
        List<LentUnits> parts = new ArrayList<>();

        for (Lease lease : leases) {
            for (Placement workload : lease.placements) {
                if (workload.nodeId != cut.nodeId
                        || workload.toS < cut.toS
                        || !cut.plannedDraws.containsKey(lease.id)) {
                    continue;
                }
                Placement planned = new Placement();
                planned.units = workload.units;
                planned.draws = cut.plannedDraws.get(lease.id);
                Timeline elsewhere = borrowedFromOthers(workload, lender, fromS, toS);
                for (long atS = fromS; atS < toS; atS = parts.getLast().toS) {
                    // Units that it now draws from another lease are metered there, and not on the workload.
                    int addedUnits = workload.boughtUnits(atS) - planned.boughtUnits(atS);
                    int lostUnits = drawnUnits(planned, lender, atS) - drawnUnits(workload, lender, atS);
                    long openUnits = workload.boughtUnits(atS) - elsewhere.sum(atS, atS + 1);
                    int units = Math.clamp(openUnits, 0, Math.max(0, Math.min(addedUnits, lostUnits)));
                    long changeS = Math.min(planned.drawEdgeAfterS(atS), changeAfterS(lease, workload, elsewhere, atS));
                    int unpaid = Math.clamp(unpaidUnits(lease, workload, atS), 0, units);
                    parts.add(new LentUnits(lease, workload, atS, Math.min(toS, changeS), units - unpaid, unpaid));
                }
            }
        }
        return parts;
    }

    /** Records on the workload that these units were the lender's. */
    void attributeTo(Lease lender) {
        workload.borrowedUnits.computeIfAbsent(lender.id, _ -> new Timeline()).set(fromS, toS, paidUnits + unpaidUnits);
    }

    /** A workload that moved from one cut lease to the next is in the plans of both, but ran on only one. */
    private static Timeline borrowedFromOthers(Placement workload, Lease lender, long fromS, long toS) {
        Timeline borrowed = new Timeline();
        workload.borrowedUnits.forEach((lenderId, units) -> {
            if (lenderId != lender.id) {
                borrowed.add(fromS, toS, units);
            }
        });
        return borrowed;
    }

    private static int drawnUnits(Placement workload, Lease lender, long atS) {
        return workload.draws.stream()
                .filter(draw -> draw.leaseId() == lender.id)
                .mapToInt(draw -> draw.unitsAt(atS))
                .sum();
    }

    /** The time in which a workload could not renew has usage, but no price. */
    private static long unpaidUnits(Lease lease, Placement workload, long atS) {
        long billedUnits = lease.valueMicros(atS, atS + 1) > 0 ? workload.usage.sum(atS, atS + 1) : 0;
        return workload.boughtUnits(atS) - billedUnits - workload.compensatedUnits.sum(atS, atS + 1);
    }

    private static long changeAfterS(Lease lease, Placement workload, Timeline elsewhere, long atS) {
        return Stream.of(workload.usage.steps, workload.compensatedUnits.steps, elsewhere.steps, lease.pricesMicros)
                .map(steps -> steps.higherKey(atS))
                .filter(Objects::nonNull)
                .reduce(workload.drawEdgeAfterS(atS), Math::min);
    }
}
