package org.calx.grid.money;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.grid.api.Billing.Dispute;
import org.calx.grid.api.Billing.ReportPage;
import org.calx.grid.api.Billing.SignedReport;
import org.calx.grid.api.GridErrors;
import org.calx.grid.api.Renting.Paging;
import org.calx.grid.money.journal.OutageHours;
import org.calx.grid.protocol.Enrolment.Outcome;
import org.calx.grid.protocol.Enrolment.Rejection;
import org.calx.grid.protocol.Signatures;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.grid.protocol.Usage.Report;
import org.calx.grid.recovery.lost.LostUsage;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Draw;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Needs;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Server;
import org.calx.model.PublicKey;
import org.calx.service.Outage;
import org.calx.service.method.ApiException;

/** Takes providers' signed usage reports, and buyers' disputes of them. */
public final class Metering {
    /** How far an agent's clock may be ahead. */
    private static final long SKEW_S = 60;

    /** Bounds the size of a stored lease. */
    private static final int MAX_STEPS = 2_000;

    /** An interval that its leases have counted, with the reasons why they left out all of it, or dropped a part. */
    private record Applied(Interval interval, List<Lease> leases, List<String> reasons, List<String> dropped) {
        Optional<String> problem(boolean venuePays) {
            if (reasons.size() == leases.size() && !venuePays) {
                return Optional.of(leases.isEmpty() ? "there is no such lease" : reasons.getFirst());
            }
            return dropped.stream().findFirst();
        }
    }

    private final Grid grid;
    private final Settlement settlement;
    private final LostUsage lostUsage;

    /** Meters the leases of this grid. */
    public Metering(Grid grid, Settlement settlement) {
        this.grid = grid;
        this.settlement = settlement;
        lostUsage = new LostUsage(grid, grid.clock, grid.runtime, grid.supply, grid.leases);
    }

    /** Applies a report, and keeps it as evidence. @throws ApiException if the signature is not the cluster's */
    public Outcome report(Cluster cluster, Report report, String signature) {
        return report(cluster, Optional.empty(), report, signature);
    }

    /** The same from one of the cluster's servers, which completes only the usage of its own node. */
    @Internal
    public Outcome report(Cluster cluster, Optional<Server> server, Report report, String signature) {
        String text = Signatures.text(cluster.id, report);
        String key = server.map(own -> own.publicKey).orElse(cluster.publicKey);
        if (!Signatures.verify(PublicKey.ofHex(key), text, signature)) {
            throw GridErrors.NOT_AUTHORISED.because(
                    "the report is not signed with the key that the cluster joined with");
        }
        if (report.sequence() <= server.map(own -> own.reportSequence).orElse(cluster.reportSequence)) {
            return new Outcome(0, List.of());
        }
        server.ifPresentOrElse(
                own -> own.reportSequence = report.sequence(), () -> cluster.reportSequence = report.sequence());
        long agentId = server.map(own -> own.agentId).orElse(cluster.id);
        grid.sql().update("INSERT INTO usage_report VALUES (?, ?, ?, ?)", agentId, report.sequence(), text, signature);
        Set<Long> reported = Stream.concat(
                        report.intervals().stream().map(Interval::leaseId),
                        report.complete().stream().map(Complete::leaseId))
                .collect(Collectors.toSet());
        Map<Long, List<Lease>> successors = grid.leases
                .open(lease -> lease.use.placeId != 0 && reported.contains(lease.place()))
                .collect(Collectors.groupingBy(Lease::place));
        Map<Long, List<Lease>> places = new LinkedHashMap<>();
        List<Applied> applied = new ArrayList<>();
        for (Interval interval : report.intervals()) {
            List<Lease> leases = places.computeIfAbsent(interval.leaseId(), id -> Stream.concat(
                            grid.leases.find(id).stream(), successors.getOrDefault(id, List.of()).stream())
                    .toList());
            List<String> dropped = new ArrayList<>();
            List<String> reasons = leases.stream()
                    .flatMap(lease -> apply(cluster, lease, interval, dropped).stream())
                    .toList();

            applied.add(new Applied(interval, leases, reasons, dropped));
        }
        // The venue pays only for what no interval of the report has billed to a buyer.
        List<Rejection> rejected = new ArrayList<>();
        for (Applied each : applied) {
            boolean venuePays = settlement.journal.outageHours().onUsage(cluster, each.leases, each.interval);
            each.problem(venuePays)
                    .ifPresent(reason -> rejected.add(new Rejection("lease " + each.interval.leaseId(), reason)));
        }
        report.intervals().forEach(interval -> places.get(interval.leaseId())
                .forEach(lease -> countDraws(cluster, lease, interval)));
        report.intervals().forEach(interval -> lostUsage.onUsage(cluster, places.get(interval.leaseId()), interval));
        Map<Long, Long> firstS =
                report.intervals().stream().collect(Collectors.toMap(Interval::leaseId, Interval::fromS, Math::min));
        places.forEach((id, leases) ->
                leases.forEach(lease -> settlement.correct(lease, Math.max(lease.startS, firstS.get(id)))));
        for (Complete complete : report.complete()) {
            Stream.concat(
                            Stream.ofNullable(grid.leases.get(complete.leaseId())),
                            successors.getOrDefault(complete.leaseId(), List.of()).stream()
                                    .filter(lease -> lease.startS < complete.untilS()))
                    .forEach(lease -> complete(cluster, server, lease, complete));
        }
        return new Outcome(report.intervals().size() - rejected.size(), rejected);
    }

    /** Returns why the interval has no effect, if it has none. If only a part of it is left out, adds why to {@code dropped}. */
    private Optional<String> apply(Cluster cluster, Lease lease, Interval interval, List<String> dropped) {
        if (interval.toS() > grid.nowS() + SKEW_S) {
            return Optional.of("the interval ends in the future; check the clock");
        }
        Optional<String> fault = Optional.of("the lease did not have node " + interval.node() + " at that time");
        for (Placement placement : lease.placements) {
            long fromS = Math.max(interval.fromS(), placement.fromS);
            long toS = Math.min(interval.toS(), placement.toS);
            if (placement.clusterId == cluster.id && fromS < toS && placement.nodeName.equals(interval.node())) {
                if (placement.usage.steps.size() > MAX_STEPS) {
                    return Optional.of("the node's usage has changed more than " + MAX_STEPS + " times");
                }
                // Drawn units are metered on the lease that pays for them.
                for (long atS = fromS; atS < toS; atS = placement.drawEdgeAfterS(atS)) {
                    record(
                                    lease,
                                    placement,
                                    atS,
                                    Math.min(toS, placement.drawEdgeAfterS(atS)),
                                    Math.min(interval.units(), placement.boughtUnits(atS)))
                            .ifPresent(dropped::add);
                }
                interval.energyJ().ifPresent(joules -> addEnergy(lease, placement, cluster.region, interval, joules));
                fault = Optional.empty();
            }
        }
        return fault;
    }

    /** Counts a workload's drawn units for the leases that lend them, since an outage can keep a new lease from the agent. */
    private void countDraws(Cluster cluster, Lease workload, Interval interval) {
        for (Placement placement : workload.placements) {
            if (placement.clusterId != cluster.id
                    || !placement.nodeName.equals(interval.node())
                    || interval.units() < placement.units
                    || interval.toS() > grid.nowS() + SKEW_S) {
                continue;
            }
            for (Draw draw : placement.draws) {
                Lease lender = grid.leases.get(draw.leaseId());
                long fromS = Math.max(interval.fromS(), draw.fromS());
                long toS = Math.min(interval.toS(), Math.min(draw.toS(), placement.toS));
                if (lender != null && lender.fault == null && fromS < toS) {
                    lender.placements.stream()
                            .filter(booking -> booking.nodeId == placement.nodeId)
                            .forEach(booking -> fillGaps(cluster, lender, booking, fromS, Math.min(toS, booking.toS)));
                }
            }
        }
    }

    /** Records a booking's lent units where it has no usage. A lost time is left out, because its draws may be outdated. */
    private void fillGaps(Cluster cluster, Lease lender, Placement booking, long fromS, long toS) {
        long atS = Math.max(fromS, Math.max(booking.fromS, booking.completeS));
        while (atS < toS) {
            long untilS = Math.min(toS, Objects.requireNonNullElse(booking.usage.steps.higherKey(atS), toS));
            if (booking.usage.sum(atS, untilS) == 0 && !lostUsage.isBeforeRecovery(atS)) {
                int units = (int) (lentUnitS(lender, booking, atS, untilS) / (untilS - atS));
                record(lender, booking, atS, untilS, Math.min(units, booking.units));
            }
            atS = untilS;
        }
    }

    private long lentUnitS(Lease lender, Placement booking, long fromS, long toS) {
        return grid.account(lender.holder()).leases.stream()
                .flatMap(lease -> lease.placements.stream())
                .filter(placement -> placement.nodeId == booking.nodeId)
                .flatMap(placement -> Draw.before(placement.draws, placement.toS).stream())
                .filter(draw -> draw.leaseId() == lender.id)
                .mapToLong(draw -> draw.unitS(fromS, toS))
                .sum();
    }

    /** Complete time can only be lowered, and time in which the same agent called the node failed is never billed. Returns what that leaves out. */
    private Optional<String> record(Lease lease, Placement placement, long fromS, long toS, int units) {
        long frozenS = Math.max(Math.max(placement.completeS, lease.payableS), grid.reportCutoffS());
        placement.usage.lower(fromS, Math.min(toS, frozenS), units);
        placement.usage.set(Math.max(fromS, frozenS), toS, units);
        if (lease.fault != null && (Needs.withdrawn(lease, grid.nowS()).isPresent() || spansServers(lease))) {
            // The agent does not know what the lease was promised, or what another server cannot deliver.
            placement.usage.lower(Math.max(fromS, lease.faultS), toS, 0);
        }
        if (placement.node != null && lease.origin != Lease.Origin.DISK) {
            OutageHours.dropCompensated(placement, fromS, toS);
        }
        if (placement.node != null) {
            placement.node.outages.forEach(
                    outage -> dropFailedTime(placement, Math.max(fromS, outage.fromS()), Math.min(toS, outage.toS())));
        }
        long droppedUnitS = units * (toS - fromS) - placement.usage.sum(fromS, toS);
        if (droppedUnitS <= 0) {
            return Optional.empty();
        }
        return Optional.of(droppedUnitS + " unit-seconds are left out: "
                + (fromS < frozenS
                        ? "time before " + Instant.ofEpochSecond(frozenS) + " is complete or past the report deadline"
                        : "the node was reported as failed"));
    }

    private boolean spansServers(Lease lease) {
        return !grid.cluster(lease.clusterId).servers.isEmpty()
                && lease.current(grid.nowS()).size() > 1;
    }

    /** While the venue was away, the agent could not report a repair, so its usage counts for that time. */
    private void dropFailedTime(Placement placement, long fromS, long toS) {
        long atS = fromS;
        for (Outage away : grid.outages().outages()) {
            placement.usage.set(atS, Math.min(toS, away.fromS()), 0);
            atS = Math.max(atS, away.toS());
        }
        placement.usage.set(atS, toS, 0);
    }

    /** Spreads an interval's energy evenly over its hours. */
    private static void addEnergy(Lease lease, Placement placement, String region, Interval interval, long joules) {
        long toS = Math.min(interval.toS(), placement.toS);
        long atS = Math.max(Math.max(interval.fromS(), placement.fromS), placement.energyS);
        while (atS < toS) {
            long hour = atS / Amounts.HOUR_S;
            long untilS = Math.min(Math.min(toS, (hour + 1) * Amounts.HOUR_S), placement.drawEdgeAfterS(atS));
            long boughtJ = placement.draws.isEmpty() ? joules : joules * placement.boughtUnits(atS) / placement.units;
            lease.energyJ
                    .computeIfAbsent(region, _ -> new TreeMap<>())
                    .merge(hour, boughtJ * (untilS - atS) / (interval.toS() - interval.fromS()), Long::sum);
            atS = untilS;
        }
        placement.energyS = Math.max(placement.energyS, toS);
    }

    private void complete(Cluster cluster, Optional<Server> server, Lease lease, Complete complete) {
        for (Placement placement : lease.placements) {
            long untilS = Math.min(complete.untilS(), grid.nowS());
            boolean isOwn = server.map(own -> own.has(placement)).orElse(placement.clusterId == cluster.id);
            if (isOwn && untilS > placement.completeS) {
                placement.completeS = untilS;
            }
        }
    }

    /** The reports in which a cluster has stated the lease's usage: the cluster of the disputed time, or else the latest. */
    public ReportPage reports(Lease lease, Paging page) {
        long clusterId =
                lease.dispute == null ? lease.clusterId : lease.disputed().getFirst().clusterId;
        Map<Long, String> keys = new TreeMap<>(Map.of(clusterId, grid.cluster(clusterId).publicKey));
        grid.cluster(clusterId).servers.forEach(server -> keys.put(server.agentId, server.publicKey));
        String agents = keys.keySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
        List<SignedReport> reports = grid.sql()
                .query(
                        """
            SELECT sequence, signed_text, signature, cluster FROM usage_report
            WHERE cluster IN (%s) AND sequence < ? AND signed_text LIKE ? ORDER BY sequence DESC LIMIT ?""".formatted(agents),
                        row -> new SignedReport(
                                row.getLong(1), row.getString(2), row.getString(3), keys.get(row.getLong(4))),
                        page.below(),
                        "%\"lease_id\":" + lease.place() + ",%",
                        page.count());
        return new ReportPage(reports, page.after(reports, SignedReport::sequence));
    }

    /** Stops a lease's payments until the provider or an operator decides. */
    public void dispute(Lease lease, Dispute dispute) {
        if (dispute.equals(lease.dispute)) {
            return;
        }
        if (!lease.isOpen() || lease.dispute != null) {
            throw GridErrors.WRONG_STATE.because(
                    "lease " + lease.id + (lease.isOpen() ? " has an open dispute" : " is paid"));
        }
        long earliestS = Math.max(lease.settledS, lease.disputedS);
        if (dispute.fromS() < earliestS) {
            throw ApiException.invalid(
                    "from_s",
                    "must not be before " + Instant.ofEpochSecond(earliestS) + "; earlier time is paid or decided");
        }
        if (dispute.toS() > grid.nowS() || lease.usedUnitS(dispute.fromS(), dispute.toS()) == 0) {
            throw ApiException.invalid("to_s", "must end a past interval in which usage is reported");
        }
        if (lease.during(dispute.fromS(), dispute.toS()).stream()
                        .map(placement -> placement.clusterId)
                        .distinct()
                        .count()
                > 1) {
            throw ApiException.invalid(
                    "to_s",
                    "must not reach past the lease's move to another cluster; dispute one cluster's time after the other");
        }
        grid.note(
                lease,
                "disputed " + Instant.ofEpochSecond(dispute.fromS()) + " to " + Instant.ofEpochSecond(dispute.toS())
                        + ": " + dispute.reason());
        lease.openDispute(dispute);
        settlement.damages().onDisputed(lease);
    }

    /** Ends a dispute. Upheld, the time is not billed, and cannot be reported again. */
    public void resolve(Lease lease, boolean upheld) {
        if (lease.dispute == null) {
            throw GridErrors.WRONG_STATE.because("lease " + lease.id + " has no open dispute");
        }
        grid.note(lease, upheld ? "the dispute was upheld" : "the dispute was dismissed");
        if (upheld) {
            grid.providers.record(lease, lease.dispute.fromS(), record -> record.upheldDisputes++);
        }
        if (upheld && lease.dispute.fromS() < lease.dispute.toS()) {
            for (Placement placement : lease.placements) {
                placement.usage.set(lease.dispute.fromS(), lease.dispute.toS(), 0);
                placement.completeS = Math.max(placement.completeS, lease.dispute.toS());
            }
            if (lease.disputeRiseMicros != null) {
                lease.upheld.add(new Lease.Claim(lease.dispute.fromS(), lease.dispute.toS(), lease.disputeRiseMicros));
            }
        }
        if (lease.isFeeDisputed) {
            if (upheld) {
                settlement.refundFee(lease);
                settlement.damages().onFeeUpheld(lease);
            }
            settlement.journal.leases().closeFee(lease);
        }
        lease.closeDispute();
        // At once, so that a buyer cannot stop all payments with one dispute after another.
        long nextS = grid.nowS();
        while (lease.isOpen() && nextS <= grid.nowS()) {
            nextS = settlement.advance(lease);
        }
    }
}
