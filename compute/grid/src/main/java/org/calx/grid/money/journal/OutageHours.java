package org.calx.grid.money.journal;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Usage;
import org.calx.grid.state.Account;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Commission;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.grid.state.Timeline;
import org.calx.grid.state.parts.ContractValue;
import org.calx.grid.state.parts.ModelCurve;
import org.calx.model.Currency;
import org.calx.service.Outage;
import org.calx.service.internal.tax.PaperSeries;
import org.calx.service.internal.tax.TaxEntry;
import org.calx.service.internal.tax.TaxLedger;
import org.calx.service.internal.tax.TaxRules;
import org.calx.service.internal.tax.TaxTerms;
import org.calx.service.money.journal.DealId;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;

/**
 * Makes the venue pay for hours that a machine delivered after a release or a preemption, because an outage kept that from its agent.
 * No service can pay from the venue's fee account, so the debt is set off against the provider's next commissions.
 */
public record OutageHours(Grid grid, GridJournal journal) {
    private static final String ITEM_KIND = "outage_hours";

    /** An agent may take this long to learn of a change, or to reconnect. */
    private static final long LAG_S = 300;

    /** After this time, an operator must pay what commissions have not covered. */
    private static final long MAX_WAIT_S = Duration.ofDays(7).toSeconds();

    /** The max net price of a GPU-hour whose model has no curve, in dollars or euros. */
    private static final long MAX_PRICE_MICROS = 5 * Currency.MICROS;

    private static final long MAX_YUAN_PRICE_MICROS = 35 * Currency.MICROS;

    /** So many cores have the max price of one GPU. */
    private static final int CORES_PER_GPU = 100;

    /** Lists overdue debts as open items. Call it when the service is created. */
    public void declare() {
        Recovery recovery = grid.runtime.recovery();
        recovery.compareBy(sql -> new OpenItems(sql)
                .replace(
                        ITEM_KIND,
                        grid.accounts.open().stream()
                                .filter(account -> account.outageDueMicros > 0 && grid.nowS() >= account.outageDueS)
                                .map(OutageHours::overdue)
                                .toList()));
        recovery.onDecision(ITEM_KIND, (_, item, decision) -> {
            int providerId = item.difference.accounts().getFirst();
            journal.begin(GridEntryType.DEBT_PAYMENT, new DealId(GridDeals.ACCOUNT, providerId))
                    .owe(
                            venuesDebt(providerId).reversed(),
                            Posting.Part.SET_OFF,
                            Commission.PAYEE_ID,
                            reduce(grid.account(providerId), item.difference.dataAs(Long.class)))
                    .post();
            return Optional.of(Recovery.outcomeOf(decision));
        });
    }

    /** A debt that grows gets a new item, so that an operator dismisses only the amount that was shown. */
    private static Difference overdue(Account provider) {
        String text =
                "the venue owes it %s for hours during an outage; pay that from the venue's own bank account, and dismiss this item"
                        .formatted(Amounts.decimal(provider.outageDueMicros));
        return Difference.of(ITEM_KIND, "provider " + provider.accountId, text, provider.accountId)
                .withKey(provider.accountId + " " + provider.outageDueS + " " + provider.outageDueMicros)
                .withData(provider.outageDueMicros);
    }

    /**
     * Takes a reported interval, after the leases have counted their part of it.
     *
     * @param place the leases that the agent knows by the interval's number
     * @return whether the venue pays for any of it
     */
    public boolean onUsage(Cluster cluster, List<Lease> place, Usage.Interval interval) {
        boolean isPaid = false;
        for (Lease lease : place) {
            for (Placement cut : lease.placements) {
                if (Math.min(interval.toS(), cut.plannedToS) > cut.toS
                        && cut.clusterId == cluster.id
                        && cut.nodeName.equals(interval.node())
                        && qualifies(cluster, lease)) {
                    isPaid |= compensate(place, lease, cut, interval);
                }
            }
        }
        return isPaid;
    }

    /** No buyer checks these hours, so nobody may claim them who could have arranged the rental. */
    private boolean qualifies(Cluster cluster, Lease lease) {
        return lease.origin != Lease.Origin.DISK
                && grid.providers.isAdmitted(cluster)
                && grid.relations.partyOf(lease.accountId) != grid.relations.partyOf(cluster.accountId);
    }

    private boolean compensate(List<Lease> place, Lease lease, Placement cut, Usage.Interval interval) {
        long reachedS = cut.toS;
        for (Outage outage : grid.outages().outages()) {
            if (outage.fromS() <= reachedS + LAG_S && outage.toS() > reachedS) {
                reachedS = outage.toS();
            }
        }
        long fromS = Math.max(interval.fromS(), Math.max(cut.toS, cut.compensatedS));
        long toS = Math.min(interval.toS(), Math.min(cut.plannedToS, reachedS));
        if (fromS >= toS) {
            return false;
        }
        int reportedUnits = Math.min(interval.units(), cut.units);
        List<LentUnits> lent = LentUnits.of(grid.leases.open(), lease, cut, fromS, toS);
        Node node = grid.nodes.require(cut.nodeId);
        Timeline payable = new Timeline();
        payable.set(fromS, toS, Math.min(reportedUnits, node.spec.units()));

        Timeline paidOfLease = billedUnits(place, cut.nodeId, fromS, toS);
        paidOfLease.add(fromS, toS, cut.compensatedUnits);
        cut.draws.forEach(draw -> paidOfLease.add(draw.fromS(), draw.toS(), draw.units()));
        for (LentUnits part : lent) {
            part.attributeTo(lease);
            paidOfLease.add(part.fromS(), part.toS(), part.paidUnits());
        }
        capAtUnpaid(payable, paidOfLease, reportedUnits, fromS, toS);

        // Many leases can have left the same GPUs before an outage, and only one of them ran on.
        Timeline paidOfNode = billedUnits(grid.leases.open(), cut.nodeId, fromS, toS);
        paidOfNode.add(fromS, toS, node.compensatedUnits);
        capAtUnpaid(payable, paidOfNode, node.spec.units(), fromS, toS);

        long unitS = payable.sum(fromS, toS);
        if (unitS <= 0) {
            return false;
        }
        cut.compensatedS = toS;
        cut.compensatedUnits.set(fromS, toS, reportedUnits);
        for (LentUnits part : lent) {
            part.workload().compensatedUnits.add(part.fromS(), part.toS(), Math.min(reportedUnits, part.unpaidUnits()));
        }
        node.compensatedUnits.add(fromS, toS, payable);
        owe(lease, cut, fromS, toS, unitS);
        return true;
    }

    private void owe(Lease lease, Placement cut, long fromS, long toS, long unitS) {
        long netMicros = ContractValue.valueMicros(priceMicros(lease, cut, fromS, toS), unitS);
        lease.countOutageRent(netMicros);
        long micros = buy(lease, cut.payee, fromS, unitS, netMicros);
        Account provider = grid.account(cut.payee);
        if (provider.outageDueMicros == 0) {
            provider.outageDueS = grid.nowS() + MAX_WAIT_S;
        }
        provider.outageDueMicros += micros;
        journal.begin(GridEntryType.OUTAGE_USAGE, lease)
                .during(fromS, toS, unitS)
                .owe(venuesDebt(cut.payee), Posting.Part.OUTAGE, cut.payee, micros)
                .post();
    }

    private static Timeline billedUnits(Collection<Lease> leases, long nodeId, long fromS, long toS) {
        Timeline billed = new Timeline();
        leases.stream()
                .filter(lease -> lease.origin != Lease.Origin.DISK)
                .flatMap(lease -> lease.placements.stream())
                .filter(placement -> placement.nodeId == nodeId)
                .forEach(placement -> billed.add(fromS, toS, placement.usage));
        return billed;
    }

    /** Takes the units for which the venue pays out of a placement's reported interval, so that no buyer pays for them too. */
    public static void dropCompensated(Placement placement, long fromS, long toS) {
        capAtUnpaid(placement.usage, placement.node.compensatedUnits, placement.node.spec.units(), fromS, toS);
        capAtUnpaid(placement.usage, placement.compensatedUnits, placement.boughtUnits(fromS), fromS, toS);
    }

    /** Caps a claim, in each second of an interval in which units are paid already, at the rest of {@code maxUnits}. */
    private static void capAtUnpaid(Timeline claim, Timeline paid, int maxUnits, long fromS, long toS) {
        TreeMap<Long, Integer> steps = paid.steps;
        steps.forEach((startS, units) -> {
            if (units > 0) {
                claim.lower(
                        Math.max(fromS, startS), Math.min(toS, steps.higherKey(startS)), Math.max(0, maxUnits - units));
            }
        });
    }

    /** Books the hours on the provider's self-billed invoice, if the venue has a role, and returns their rent with its VAT. */
    private long buy(Lease lease, int providerId, long suppliedS, long unitS, long netMicros) {
        TaxRules rules = grid.taxRules;
        if (rules.role().isEmpty()) {
            return netMicros;
        }
        TaxTerms terms = rules.purchase(DealRates.of(grid).details(providerId), suppliedS);
        long micros = terms.included().grossMicros(netMicros);
        TaxEntry.Heading heading = new TaxEntry.Heading(
                providerId, PaperSeries.SELFBILL, grid.settings.currency(), 0, terms, TaxEntry.Posting.OUTAGE);
        String unit = Statements.unit(BillItem.Kind.USAGE, lease.model);
        new TaxLedger(grid.sql())
                .add(
                        new TaxEntry(heading, lease.model + " rental: outage", unit, unitS, micros),
                        rules.date(suppliedS));
        return micros;
    }

    /** The provider's own net price, up to the curve, since two friends can agree on any price. */
    private long priceMicros(Lease lease, Placement cut, long fromS, long toS) {
        long ownMicros = DealRates.of(grid)
                .evidenceMicros(lease, Objects.requireNonNullElse(cut.costMicros, lease.priceMicros()));
        ModelCurve curve = grid.curves.of(lease.model);
        return Math.min(ownMicros, curve.isEmpty() ? maxPriceMicros(lease.model) : curve.meanMicros(fromS, toS));
    }

    private long maxPriceMicros(String model) {
        long gpuMicros = grid.settings.currency() == Currency.CNY ? MAX_YUAN_PRICE_MICROS : MAX_PRICE_MICROS;
        return Enrolment.CPU.equals(model) ? gpuMicros / CORES_PER_GPU : gpuMicros;
    }

    private static Flow venuesDebt(int providerId) {
        return new Flow(Purpose.CREDIT, Commission.PAYEE_ID, providerId, Flow.Booking.NONE);
    }

    /**
     * Takes up to this much off the venue's debt to a provider, and returns the micros taken. The caller's entry pays them. An overdue debt
     * stays, since the operator's bank transfer may be on its way.
     */
    public long take(int providerId, long maxMicros) {
        Account provider = grid.accounts.get(providerId);
        return provider == null || grid.nowS() >= provider.outageDueS ? 0 : reduce(provider, maxMicros);
    }

    private long reduce(Account provider, long maxMicros) {
        long micros = Math.min(maxMicros, provider.outageDueMicros);
        if (micros > 0) {
            provider.outageDueMicros -= micros;
        }
        return micros;
    }
}
