package org.calx.acceptance.simulator.venue.rent;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;

/** The undelivered time for which a lease's provider answers. */
record LostHours(Commit commit, Lease lease) {
    /** An agent gets this long to prepare a lease after an outage or a change of hands. */
    private static final long RESTART_S = 300;

    private record Span(long fromS, long toS) {}

    /** The unit-seconds of an interval. A job need not run throughout, so only its nodes' failures count. */
    long unitS(long fromS, long toS) {
        long unitS = missingUnitS(fromS, toS);
        return lease.origin == Lease.Origin.JOB ? Math.min(unitS, failedUnitS(fromS, toS)) : unitS;
    }

    /** The unit-seconds of an interval that are neither reported nor excused. */
    long missingUnitS(long fromS, long toS) {
        long unitS = 0;
        long atS = fromS;
        for (Span excused : excusedSpans()) {
            unitS += Hours.missingUnitS(lease, atS, Math.min(toS, excused.fromS));
            atS = Math.max(atS, excused.toS);
        }
        return unitS + Hours.missingUnitS(lease, atS, toS);
    }

    /** The handover of resold hours, and each outage that has lost reports or kept nodes from starting, oldest first. */
    private List<Span> excusedSpans() {
        List<Span> spans = new ArrayList<>();
        long handedS = lease.startS + RESTART_S;
        if (lease.contractId != 0 && Hours.missingUnitS(lease, handedS, handedS + 1) == 0) {
            spans.add(new Span(lease.startS, handedS));
        }
        long lostS = TimeUnit.NANOSECONDS.toSeconds(commit.sql.number("SELECT MAX(from_ns) FROM calx_loss"));
        for (Span outage : commit.sql.query(
                "SELECT from_s, to_s FROM calx_outage ORDER BY from_s",
                row -> new Span(row.getLong(1), row.getLong(2)))) {
            long endS = outage.toS + RESTART_S;
            LongStream startsS = lostS >= outage.fromS - RESTART_S && lostS < outage.toS
                    ? LongStream.of(outage.fromS)
                    : lease.placements.stream().mapToLong(node -> node.fromS);
            startsS.filter(startS -> startS >= outage.fromS - RESTART_S && startS <= endS)
                    .min()
                    .ifPresent(startS -> spans.add(new Span(Math.max(startS, outage.fromS), endS)));
        }
        return spans;
    }

    private long failedUnitS(long fromS, long toS) {
        long unitS = 0;
        for (Placement placement : lease.placements) {
            for (Node.Outage failure : commit.store.nodes.get(placement.nodeId).outages) {
                unitS += placement.units
                        * Hours.overlapS(
                                Math.max(fromS, placement.fromS),
                                Math.min(toS, placement.toS),
                                failure.fromS(),
                                failure.toS());
            }
        }
        return unitS;
    }
}
