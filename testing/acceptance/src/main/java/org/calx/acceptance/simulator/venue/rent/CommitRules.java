package org.calx.acceptance.simulator.venue.rent;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.money.journal.GridDeals;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.state.Account;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Conversion;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.OfferCalendar;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Entry;

/** Applies the rules to each document that a commit has changed. */
record CommitRules(Commit commit, Sales sales) {
    /** Certificates are priced by the MWh and counted in Wh, and carbon credits likewise in tonnes and grams. */
    private static final long PRICED_UNITS = 1_000_000;

    void apply() {
        GridStore store = commit.store;
        HoldRules holds = new HoldRules(commit);
        // Tax and sold rent carry over from one sale to the next, so their order counts.
        List<DealId> sellers = commit.entries.stream()
                .filter(entry -> Commit.typeOf(entry) != GridEntryType.RELEASE)
                .map(Entry::deal)
                .toList();
        store.leases.changes().stream()
                .sorted(Comparator.comparingInt(
                        change -> Math.floorMod(sellers.indexOf(GridDeals.of(change.after())), sellers.size() + 1)))
                .forEach(this::onLease);
        store.conversions.changes().forEach(this::onConversion);
        store.contracts.changes().forEach(this::onContract);
        store.orders.changes().forEach(change -> holds.checkOrder(change.before(), change.after()));
        store.accounts
                .changes()
                .forEach(change ->
                        holds.checkBond(Objects.requireNonNullElseGet(change.before(), Account::new), change.after()));
        store.clusters.changes().stream()
                .filter(change -> change.before() != null)
                .forEach(this::expectMaintenanceCredits);
        store.accounts.changes().forEach(new StorageRules(commit, sales.taxes)::check);
        store.greenLots.forEach(this::expectGreenPurchases);
        sales.taxes.finish();
        sales.investors.finish();
        sales.outages.finish();
    }

    private void onLease(Mirror.Change<Lease> change) {
        Lease lease = change.after();
        Lease before = change.before() == null ? blank(lease) : change.before();
        FeeRules fees = new FeeRules(commit, sales, before, lease);
        UsageRules usage = new UsageRules(commit, sales, before, lease);

        new TermRules(commit).check(change);
        new HoldRules(commit).checkLease(before, lease);
        new DamageRules(commit, sales, before, lease).checkFixedRises();
        sales.outages.expectDebts(before, lease);
        fees.expectFee();
        fees.expectRefund();
        usage.expectCorrection();
        usage.expectUsage();
        usage.expectAvailabilityCredit();
    }

    /** A new lease as it was before it had cash or nodes. */
    private static Lease blank(Lease lease) {
        Lease blank = new Lease();
        blank.begin(lease.startS, lease.priceMicros());
        return blank;
    }

    private void onContract(Mirror.Change<FirmContract> change) {
        FirmContract before = Objects.requireNonNullElseGet(change.before(), FirmContract::new);
        ContractRules rules = new ContractRules(commit, sales, before, change.after());
        new SecurityRules(commit, before, change.after()).check();
        if (change.before() == null && change.after().isTendered()) {
            Stream.of(change.after().buyer, change.after().provider).forEach(party -> new TermRules(commit)
                    .checkDeposit(change.after(), party.accountId, party.depositPercent));
        }
        rules.expectCloseOut();
        rules.expectCorrection();
        rules.expectDepositPayout();
        rules.expectAdjustments();
    }

    /** A conversion's provider deposits its share of the rent, which stays until a contract takes it over. */
    private void onConversion(Mirror.Change<Conversion> change) {
        Conversion conversion = change.after();
        Lease lease = commit.store.leases.before(conversion.leaseId);
        if (lease != null && change.before().depositPercent != conversion.depositPercent) {
            new TermRules(commit).checkDeposit(conversion, conversion.seller, conversion.depositPercent);
        }
        if (lease != null && change.before().depositMicros == 0) {
            commit.requireEqual(
                    "wrong-price",
                    lease,
                    lease.priceMicros(),
                    Vat.grossMicros(lease, conversion.indexMicros + conversion.basisMicros));
            commit.expectHold(
                    GridEntryType.CONTRACT_HOLD,
                    conversion,
                    conversion.seller,
                    ContractTerms.percent(
                            Vat.netMicros(lease, Hours.rentMicros(lease, lease.startS, lease.endS)),
                            conversion.depositPercent));
        }
        commit.requireEqual(
                "wrong-security",
                conversion,
                commit.store.heldMicros(conversion, "deposit"),
                conversion.isOpen() ? conversion.depositMicros : 0);
    }

    /** For sold hours in which it announces maintenance, a provider pays what their release would cost. */
    private void expectMaintenanceCredits(Mirror.Change<Cluster> change) {
        Cluster cluster = change.after();
        for (OfferCalendar.Maintenance window : cluster.calendar.maintenance) {
            if (!change.before().calendar.maintenance.contains(window)) {
                commit.store
                        .leases
                        .all()
                        .filter(this::earnsMaintenanceCredit)
                        .forEach(lease -> lease.placements.stream()
                                .filter(node -> node.clusterId == cluster.id
                                        && window.overlaps(node.nodeName, node.fromS, node.toS))
                                .forEach(node -> {
                                    long rentMicros = Hours.rentMicros(
                                            lease,
                                            Math.max(commit.nowS, Math.max(window.fromS(), node.fromS)),
                                            Math.min(window.toS(), node.toS));
                                    sales.expectDebt(
                                            GridEntryType.MAINTENANCE_CREDIT,
                                            lease,
                                            cluster.accountId,
                                            lease.accountId,
                                            commit.shown.minFeeMicros(Vat.netMicros(
                                                    lease, Math.ceilDiv(rentMicros, lease.units) * node.units)));
                                }));
            }
        }
    }

    private boolean earnsMaintenanceCredit(Lease lease) {
        return lease.isLive()
                && lease.units > 0
                && lease.tier != Tier.SPOT
                && (lease.origin != Lease.Origin.DISK
                        || commit.store.instances.get(lease.instanceId).isPlaced());
    }

    /** Retired lots are paid at their sellers' prices. */
    private void expectGreenPurchases(Mirror<GridStore.GreenLot> lots) {
        for (Mirror.Change<GridStore.GreenLot> change : lots.changes()) {
            GridStore.GreenLot lot = change.before();
            if (lot != null && lot.buyingLeaseId() != 0 && change.after().retiredLeaseId() != 0) {
                Lease lease = commit.store.leases.get(lot.buyingLeaseId());
                long micros = Math.ceilDiv(lot.askMicros() * lot.quantity(), PRICED_UNITS);
                commit.require(
                        "wrong-price",
                        lease,
                        commit.shown.wasNamed(lot.askMicros(), "offer_certificates", "offer_credits"),
                        "buys a lot at a price that nobody named");
                commit.expectHold(GridEntryType.GREEN_PURCHASE, lease, lease.accountId, micros);
                sales.expect(new Sales.Sale(
                        GridEntryType.GREEN_PURCHASE,
                        lease,
                        lease.accountId,
                        lot.ownerId(),
                        micros,
                        commit.nowS,
                        false));
            }
        }
    }
}
