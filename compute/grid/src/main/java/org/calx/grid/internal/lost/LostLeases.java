package org.calx.grid.internal.lost;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.internal.state.GridClock;
import org.calx.grid.internal.state.LeaseUse;
import org.calx.grid.internal.state.MarketPolicy;
import org.calx.grid.internal.state.Owners;
import org.calx.grid.internal.state.Supply;
import org.calx.grid.internal.state.Transactions;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Usage;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.Timeline;
import org.calx.service.ServiceRuntime;
import org.calx.service.internal.history.Losses;
import org.calx.service.internal.recovery.Difference;
import org.calx.service.internal.recovery.LostNote;
import org.calx.service.internal.recovery.OpenItems;

/** Notes the terms of rentals in the log, and keeps an open item for each {@link LostLease}. Needs a transaction. */
public record LostLeases(
        Transactions transactions,
        GridClock clock,
        ServiceRuntime runtime,
        MarketPolicy policy,
        Supply supply,
        Table<Lease> leases) {
    static final String KIND = "usage";

    /** Lease, cluster, hold, price's start, price, and then the {@link LostLease.Terms}. */
    private static final String RENT_NOTE = "rent";

    /** Lease, amount. */
    private static final String FEE_NOTE = "release_fee";

    /** Lease, and the time from which other hours pay for it. */
    private static final String DRAW_NOTE = "draw";

    /** Lease, and the time from which it has bought hours in place of those that it drew. */
    private static final String FALLBACK_NOTE = "fallback";

    /** A lease that has moved to nodes with another payee or price. */
    private static final String MOVE_NOTE = "moved";

    private static final String TAX_NOTE = "tax_rate";

    /** An agent can invent leases. */
    private static final int MAX_OPEN_PER_CLUSTER = 1_000;

    /** Bounds the size of an item. */
    private static final int MAX_STEPS = 4_000;

    /** An agent that has been connected for this long has sent what it has. */
    private static final long RESEND_S = 30;

    /** Takes the notes that the store has lost. Call it when the service is created. */
    public void declare() {
        runtime.recovery().onLostNote(RENT_NOTE, (_, note) -> onRent(note));
        runtime.recovery()
                .onLostNote(TAX_NOTE, (_, note) -> find(note.number(1)).ifPresent(lost -> {
                    lost.taxBps = note.number(2);
                    report(lost);
                }));
        runtime.recovery().onLostNote(DRAW_NOTE, (_, note) -> Optional.ofNullable(leases.get(note.number(1)))
                .ifPresent(lease -> lease.use.lostEndS = Math.min(lease.use.lostEndS, note.number(2))));
        runtime.recovery().onLostNote(FALLBACK_NOTE, (_, note) -> leases.find(note.number(1))
                .ifPresent(lease -> onFallback(lease, note.number(2))));
        runtime.recovery()
                .onLostNote(MOVE_NOTE, (_, note) -> find(note.number(1)).ifPresent(lost -> {
                    lost.hasMoved = true;
                    report(lost);
                }));
        runtime.recovery()
                .onLostNote(FEE_NOTE, (_, note) -> find(note.number(1)).ifPresent(lost -> {
                    lost.feeMicros += note.number(2);
                    report(lost);
                }));
    }

    /** Logs the terms for which rent has just been held. */
    public void noteRent(Lease lease, long heldMicros) {
        if (heldMicros > 0 && isPlainRental(lease)) {
            int payee = lease.placements.isEmpty() ? lease.seller : lease.placements.getFirst().payee;
            runtime.recovery()
                    .note(
                            transactions.sql(),
                            RENT_NOTE,
                            lease.id,
                            lease.clusterId,
                            heldMicros,
                            lease.pricesMicros.lastKey(),
                            lease.priceMicros(),
                            lease.accountId,
                            payee,
                            lease.units,
                            Math.max(lease.endS, lease.pendingEndS),
                            lease.tier.name(),
                            lease.grade.name(),
                            lease.model);
            if (policy.vat().isPresent() && lease.taxBps != null && lease.state == LeaseState.PENDING) {
                runtime.recovery().note(transactions.sql(), TAX_NOTE, lease.id, lease.taxBps);
            }
        }
    }

    /** Logs a release fee, which would otherwise pass for paid hours. */
    public void noteFee(Lease lease, long micros) {
        if (micros > 0 && isPlainRental(lease)) {
            runtime.recovery().note(transactions.sql(), FEE_NOTE, lease.id, micros);
        }
    }

    /** Logs that other hours pay for a workload from a time on, so that a recovery does not bill both. */
    public void noteDraw(Lease lease, long fromS) {
        runtime.recovery().note(transactions.sql(), DRAW_NOTE, lease.id, fromS);
    }

    /** Logs that a workload pays for itself from a time on. Its agent's reports do not show that. */
    public void noteFallback(Lease lease, long fromS) {
        runtime.recovery().note(transactions.sql(), FALLBACK_NOTE, lease.id, fromS);
    }

    /** Logs a move after which a lease's logged terms no longer say who gets what. */
    public void noteMove(Lease lease) {
        if (!isPlainRental(lease)) {
            runtime.recovery().note(transactions.sql(), MOVE_NOTE, lease.id);
        }
    }

    /** Whether all of its usage is paid to one account at the buyer's price. */
    private static boolean isPlainRental(Lease lease) {
        return (lease.origin == Lease.Origin.RENT || lease.origin == Lease.Origin.JOB)
                && lease.contractId == 0
                && lease.grade != null
                && lease.placements.stream()
                        .allMatch(each -> each.draws.isEmpty()
                                && each.costMicros == null
                                && each.payee == lease.placements.getFirst().payee);
    }

    private void onRent(LostNote note) {
        long id = note.number(1);
        if (leases.find(id).isPresent()) {
            Optional.ofNullable(leases.get(id)).ifPresent(lease -> onExtension(lease, note));
            return;
        }
        LostLease lost = find(id).orElseGet(() -> create(id, note.number(2)));
        lost.holdsMicros.add(note.number(3));
        if (lost.terms != null) {
            freeGap(lost.pricesMicros, lost.terms.endS(), note.number(4));
        }
        lost.pricesMicros.put(note.number(4), note.number(5));
        lost.terms = new LostLease.Terms(
                note.id(6),
                note.id(7),
                note.id(8),
                Math.min(note.number(9), clock.nowS()),
                Tier.valueOf(note.word(10)),
                GradeClass.valueOf(note.word(11)),
                note.rest(12));
        report(lost);
    }

    private void onExtension(Lease lease, LostNote note) {
        LeaseUse use = lease.use;
        freeGap(use.lostPricesMicros, Math.max(lease.endS, use.lostEndS), note.number(4));
        use.lostPricesMicros.put(note.number(4), note.number(5));
        use.lostEndS = Math.min(note.number(9), clock.nowS());
    }

    /** A lease whose next price begins after its end had lapsed in an outage, whose time is free. */
    private static void freeGap(Map<Long, Long> pricesMicros, long endS, long nextPriceS) {
        if (nextPriceS > endS) {
            pricesMicros.put(endS, 0L);
        }
    }

    private void onFallback(Lease lease, long fromS) {
        if (lease.placements.stream().anyMatch(placement -> placement.drawnUnitS(fromS, clock.nowS()) > 0)) {
            listUnbilled(
                    supply.clusters().require(lease.clusterId),
                    lease,
                    "it bought on-demand hours from %s, which are not billed because that change is lost; settle them with the provider"
                            .formatted(Instant.ofEpochSecond(fromS)));
        }
    }

    /** Keeps one item for all usage of a known lease that the last loss has left unbilled. */
    void listUnbilled(Cluster cluster, Lease lease, String text) {
        Losses.last(transactions.sql()).filter(_ -> mayList(cluster)).ifPresent(loss -> items().reportOnce(
                        Difference.of(KIND, name(lease.id), text, lease.accountId, cluster.accountId)
                                .withKey(clusterKey(cluster.id) + lease.id + " after " + loss.toNs())
                                .withRemedies(null, "the venue does not pay these hours")));
    }

    /** Takes what a signed report says of a lease that the store lacks. It does nothing in a store that has never lost data. */
    public void onUsage(Cluster cluster, long leaseId, Usage.Report report) {
        Optional<LostLease> found = find(leaseId)
                .filter(lost -> lost.clusterId == cluster.id)
                .or(() -> read(clusterKey(cluster.id) + leaseId));
        if (found.isEmpty() && !mayList(cluster)) {
            return;
        }
        LostLease lost = found.orElseGet(() -> create(leaseId, cluster.id));
        for (Usage.Interval each : report.intervals()) {
            if (each.leaseId() == leaseId
                    && lost.usage.values().stream()
                                    .mapToInt(node -> node.steps.size() + 1)
                                    .sum()
                            < MAX_STEPS) {
                lost.usage
                        .computeIfAbsent(each.node(), _ -> new Timeline())
                        .set(each.fromS(), Math.min(each.toS(), clock.nowS()), each.units());
            }
        }
        lost.isReported = report.intervals().size() < Usage.MAX_ITEMS_PER_CALL;
        if (found.isPresent() || !lost.delivered().steps.isEmpty()) {
            report(lost);
        }
    }

    private boolean mayList(Cluster cluster) {
        return Owners.hasLoss(transactions.sql())
                && supply.providers().isAdmitted(cluster)
                && items().countOpen(KIND, clusterKey(cluster.id)) < MAX_OPEN_PER_CLUSTER;
    }

    /** A lost lease whose terms the log has, while its item is open. */
    public Optional<LostLease> find(long leaseId) {
        return read(name(leaseId));
    }

    /** Whether its agent may still report hours of it. */
    public boolean awaitsUsage(LostLease lost) {
        Cluster cluster = supply.clusters().get(lost.clusterId);
        if (lost.heardS == 0
                && cluster != null
                && cluster.nodes.values().stream().anyMatch(node -> node.health != null)) {
            lost.heardS = clock.realS();
            report(lost);
        }
        return !lost.isReported
                && cluster != null
                && lost.pricesMicros.firstKey() < lost.terms.endS()
                && clock.realS() < lost.foundS + policy.settings().reportDeadlineS()
                && (lost.heardS == 0 || clock.realS() < lost.heardS + RESEND_S);
    }

    /** Ends the item of a lease that {@link #find} has returned. */
    public void close(LostLease lost, String outcome) {
        items().close(items().find(KIND, name(lost.id)).orElseThrow(), outcome);
    }

    private LostLease create(long leaseId, long clusterId) {
        LostLease lost = new LostLease();
        lost.id = leaseId;
        lost.clusterId = clusterId;
        lost.foundS = clock.realS();
        return lost;
    }

    private Optional<LostLease> read(String key) {
        return items().find(KIND, key).map(item -> item.difference.dataAs(LostLease.class));
    }

    private void report(LostLease lost) {
        Timeline delivered = lost.delivered();
        String reported = "cluster " + lost.clusterId + " reports "
                + (delivered.steps.isEmpty()
                        ? "no usage so far"
                        : "%s unit-hours from %s to %s"
                                .formatted(
                                        BigDecimal.valueOf(delivered.sum(0, Long.MAX_VALUE))
                                                .divide(BigDecimal.valueOf(Amounts.HOUR_S), 2, RoundingMode.HALF_UP),
                                        Instant.ofEpochSecond(delivered.steps.firstKey()),
                                        Instant.ofEpochSecond(delivered.steps.lastKey())));
        LostLease.Terms terms = lost.terms;
        Difference difference = terms == null
                ? Difference.of(
                                KIND,
                                name(lost.id),
                                reported + "; its buyer and price are unknown, so settle it with the provider",
                                supply.clusters().require(lost.clusterId).accountId)
                        .withKey(clusterKey(lost.clusterId) + lost.id)
                        .withRemedies(null, "the venue does not pay these hours")
                : Difference.of(
                        KIND,
                        name(lost.id),
                        "account %d rented %d %s at %s, and %s; book the lease's payments, and settle it by hand if this item stays"
                                .formatted(
                                        terms.buyer(),
                                        terms.units(),
                                        terms.model(),
                                        Amounts.decimal(
                                                lost.pricesMicros.lastEntry().getValue()),
                                        reported),
                        terms.buyer(),
                        terms.payee());
        items().reportOnce(difference.withData(lost));
    }

    private static String name(long leaseId) {
        return "lease " + leaseId;
    }

    private static String clusterKey(long clusterId) {
        return "cluster " + clusterId + " lease ";
    }

    private OpenItems items() {
        return new OpenItems(transactions.sql());
    }
}
