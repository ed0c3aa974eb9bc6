package org.calx.grid.money;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.job.storage.DiskParts;
import org.calx.grid.job.storage.DiskRent;
import org.calx.grid.money.journal.BillItem;
import org.calx.grid.money.journal.Flow;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.money.journal.GridJournal;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.LeaseMoney;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.money.journal.Posting;
import org.calx.grid.money.journal.Sale;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;
import org.calx.service.internal.tax.TaxRate;
import org.calx.service.money.journal.Period;

/** Pays for usage once its dispute window has passed, and returns what is left of a lease's money. */
public final class Settlement {
    /** The guaranteed tier credits lost time beyond one part in this many: 99.9 % availability. */
    private static final long LOSS_ALLOWED_ONE_IN = 1_000;

    /** With an account, these are keys in {@link Lease#paidMicros}. */
    private static final String CREDIT_KEY = "CREDIT ";

    private static final String FEE_KEY = "FEE ";

    private final Grid grid;

    /** Internal: not a supported API. */
    public final GridJournal journal;

    private final Bills bills;
    private final LeaseMoney money;
    private final DiskRent diskRent;
    private final ContractDamages contractDamages;
    private final ExcusedHours excusedHours;

    /** Settles the leases of this grid. */
    public Settlement(Grid grid, Escrow escrow, Bills bills) {
        this.grid = grid;
        journal = escrow.journal();
        this.bills = bills;
        money = journal.leases();
        diskRent = DiskParts.rent(grid);
        contractDamages = new ContractDamages(grid, escrow, bills);
        excusedHours = new ExcusedHours(grid, grid.clock, grid.runtime);
    }

    /** Does what is due for a lease that runs or has ended. @return when to call again, unless the lease changes before */
    public long advance(Lease lease) {
        long nowS = grid.nowS();
        if (lease.dispute != null) {
            return Long.MAX_VALUE;
        }
        long limitS = diskRent.payableUntilS(lease);
        if (lease.payableS == lease.settledS) {
            long completeS = Math.min(completeS(lease), limitS);
            boolean last = lease.isOver() && completeS == lease.endS;
            if (completeS - lease.settledS >= (last ? 1 : grid.settings.paymentIntervalS())) {
                lease.payableS = completeS;
                lease.payableAtS = nowS + grid.settings.disputeWindowS();
            }
        }
        if (lease.payableS > lease.settledS && (lease.isUsageAccepted || nowS >= lease.payableAtS)) {
            long fromS = lease.settledS;
            // One charge for each cluster, month and tax rate, so that bills and the index name the provider of the
            // time.
            long toS = Math.min(Math.min(lease.payableS, lease.movedAfterS(fromS)), bills.monthEndS(fromS));
            toS = Math.min(toS, grid.taxRules.nextChangeS(fromS));
            lease.settledS = Math.min(toS, lease.upheldEdgeAfterS(fromS));
            pay(lease, fromS, BillItem.Kind.USAGE, fromS);
            return nowS;
        }
        if (lease.isOver() && lease.settledS >= lease.endS && lease.pendingMicros == 0) {
            close(lease);
        }
        long dueS = lease.settledS + grid.settings.paymentIntervalS();
        if (lease.payableS > lease.settledS) {
            return lease.payableAtS;
        }
        return limitS < dueS
                ? Long.MAX_VALUE
                : Math.max(nowS + 1, Math.min(dueS, lease.endS) + grid.settings.reportDeadlineS());
    }

    /** The time up to which every provider has reported, or has missed the deadline. */
    private long completeS(Lease lease) {
        long completeS = Math.min(lease.endS, grid.nowS());
        for (Placement placement : lease.placements) {
            long reportedS = Math.max(Math.max(placement.completeS, placement.fromS), grid.reportCutoffS());
            if (reportedS < placement.toS) {
                completeS = Math.min(completeS, reportedS);
            }
        }
        return completeS;
    }

    /** Refunds paid time that the provider has since lowered. */
    public void correct(Lease lease) {
        correct(lease, lease.startS);
    }

    /** The same with the start of the lowered time, whose tax is refunded first. */
    void correct(Lease lease, long loweredS) {
        if (lease.usedUnitS(lease.startS, lease.settledS) != lease.billedUnitS) {
            pay(lease, lease.startS, BillItem.Kind.CORRECTION, loweredS);
        }
    }

    private void pay(Lease lease, long fromS, BillItem.Kind kind, long suppliedS) {
        long unitS = lease.usedUnitS(lease.startS, lease.settledS) - lease.billedUnitS;
        boolean isUsage = kind == BillItem.Kind.USAGE;
        BillItem item = journal.statements().item(lease, kind, suppliedS, unitS);
        Posting posting = journal.begin(isUsage ? GridEntryType.USAGE : GridEntryType.CORRECTION, lease)
                .during(fromS, lease.settledS, unitS)
                .billedAs(item);
        Proceeds proceeds = new Proceeds(grid, bills, journal.outageHours(), lease, posting);
        // Each route is brought to its total, as far as the cash that is held for it goes.
        Shares.totalsMicros(lease).forEach((route, totalMicros) -> {
            Held from = pocket(lease, route);
            Sale sale = route.payer() == Shares.BUYER ? item.sale() : proceeds.cover(suppliedS);
            Flow flow = flow(isUsage ? Purpose.USAGE : Purpose.CORRECTION, route, from);
            long maxMicros = proceeds.coveredMicros(sale, flow, from);
            long micros = Math.min(totalMicros - lease.paidMicros.getOrDefault(route.key(), 0L), maxMicros);
            if (micros != 0) {
                money.countPaid(lease, route.key(), micros);
                proceeds.payUsage(sale, flow, from, micros);
            }
        });
        proceeds.payAddedTax(lease.valueMicros(lease.settledS, lease.endS));
        posting.post();
        // VAT that was held and not charged returns now. A preempted lease needs its cash for the time that it resumes.
        if (isUsage
                && lease.isLive()
                && lease.preemptedS == 0
                && unitS > 0
                && item.sale().maxBps() < TaxRate.ofDeal(lease.taxBps).bps()) {
            releaseSurplus(lease);
        }
        long lostUnitS = isUsage ? lostUnitS(lease, fromS, unitS) : -unitS;
        grid.providers.record(lease, fromS, record -> {
            record.deliveredUnitS += unitS;
            record.lostUnitS += lostUnitS;
        });
        if (isUsage) {
            damages().onSettled(lease, fromS, lostUnitS);
        } else {
            damages().onCorrected(lease, lostUnitS);
        }
        long creditMicros = lease.tier == Tier.GUARANTEED ? unpaidCreditMicros(lease) : 0;
        if (creditMicros > 0) {
            money.countPaid(lease, CREDIT_KEY + lease.accountId, creditMicros);
            journal.begin(GridEntryType.AVAILABILITY_CREDIT, lease)
                    .during(fromS, lease.settledS, 0)
                    .billedAs(BillItem.credit(lease))
                    .pay(Flow.compensation(lease.seller, lease.accountId, lease), money.cover(lease), creditMicros)
                    .post();
        }
    }

    private Held pocket(Lease lease, Shares.Route route) {
        return switch (route.payer()) {
            case Shares.BUYER -> Held.rent(lease);
            case Shares.SELLER -> money.cover(lease);
            default -> Held.earlierCover(lease, route.payer());
        };
    }

    private static Flow flow(Purpose buyersPurpose, Shares.Route route, Held from) {
        return route.payer() == Shares.BUYER
                ? Flow.charge(buyersPurpose, from.accountId(), route.payee())
                : new Flow(Purpose.COVER, from.accountId(), route.payee(), Flow.Booking.EARNINGS);
    }

    ContractDamages damages() {
        return contractDamages;
    }

    /** Lost time at the first price. The allowance is that of the whole lease, and a credit is never taken back. */
    private long unpaidCreditMicros(Lease lease) {
        long lostUnitS = lease.units * (lease.settledS - lease.startS)
                - lease.billedUnitS
                - excusedHours.unitS(lease, lease.startS, lease.settledS);
        if (lease.origin == Lease.Origin.JOB) {
            // A job is not billed while it is fetched and started, and its buyer decides how long that takes.
            lostUnitS = Math.min(lostUnitS, failedUnitS(lease, lease.startS));
        }
        long allowedUnitS = lease.units * (lease.endS - lease.startS) / LOSS_ALLOWED_ONE_IN;
        long creditMicros = Math.max(0, lostUnitS - allowedUnitS)
                * lease.netMicros(lease.pricesMicros.firstEntry().getValue())
                / Amounts.HOUR_S;
        long paidMicros = lease.paidMicros.getOrDefault(CREDIT_KEY + lease.accountId, 0L);
        return Math.clamp(creditMicros - paidMicros, 0, freeCoverMicros(lease));
    }

    /** What is missing of the time that has just been settled. Only failures count for a lease that need not run throughout. */
    private long lostUnitS(Lease lease, long fromS, long usedUnitS) {
        long excusedUnitS = excusedHours.unitS(lease, fromS, lease.settledS);
        long missingUnitS = Math.max(0, lease.units * (lease.settledS - fromS) - usedUnitS - excusedUnitS);
        return lease.origin == Lease.Origin.JOB || lease.tier == Tier.SPOT
                ? Math.min(missingUnitS, failedUnitS(lease, fromS))
                : missingUnitS;
    }

    /** The settled time after a moment in which the lease's nodes were reported as failed. */
    private static long failedUnitS(Lease lease, long afterS) {
        long unitS = 0;
        for (Placement placement : lease.placements) {
            long fromS = Math.max(placement.fromS, afterS);
            long toS = Math.min(placement.toS, lease.settledS);
            for (Node.Outage outage : placement.node == null ? List.<Node.Outage>of() : placement.node.outages) {
                unitS += placement.units * Math.max(0, Math.min(toS, outage.toS()) - Math.max(fromS, outage.fromS()));
            }
        }
        return unitS;
    }

    /** The seller's cover that is not promised to a provider who was bought in. */
    public static long freeCoverMicros(Lease lease) {
        long promisedMicros = 0;
        for (Placement placement : lease.placements) {
            if (placement.costMicros != null) {
                long excessMicros = Math.max(0, placement.costMicros - Collections.min(lease.pricesMicros.values()));
                promisedMicros += Amounts.valueMicros(
                        excessMicros,
                        placement.units,
                        Math.max(0, placement.toS - Math.max(placement.fromS, lease.settledS)));
            }
        }
        return Math.max(0, lease.coverMicros - promisedMicros);
    }

    /** Pays the fee for releasing time early, to the account that sold it. */
    public void payFee(Lease lease, long micros, long fromS, long toS) {
        money.openFee(lease, micros);
        postFee(lease, Map.of(new Shares.Route(Shares.BUYER, lease.seller), micros), fromS, toS);
    }

    /** Pays the fee for releasing resold time, which has several payers and payees. */
    public void payResaleFee(Lease lease, long micros, long fromS) {
        Map<Shares.Route, Long> totals = Shares.feeTotalsMicros(lease, micros, fromS);
        totals.forEach((route, totalMicros) -> money.countPaid(lease, FEE_KEY + route.payee(), totalMicros));
        postFee(lease, totals, fromS, lease.endS);
    }

    /** What an account has received of a resold lease's fee. */
    static long receivedFeeMicros(Lease lease, int accountId) {
        return lease.paidMicros.getOrDefault(FEE_KEY + accountId, 0L);
    }

    private void postFee(Lease lease, Map<Shares.Route, Long> totalsMicros, long fromS, long toS) {
        long heldMicros = lease.heldMicros;
        BillItem item = journal.statements().item(lease, BillItem.Kind.FEE, grid.nowS(), 0);
        Posting posting = journal.begin(GridEntryType.RELEASE_FEE, lease)
                .during(fromS, toS, 0)
                .billedAs(item);
        Proceeds proceeds = new Proceeds(grid, bills, journal.outageHours(), lease, posting);
        totalsMicros.forEach((route, totalMicros) -> {
            Held from = pocket(lease, route);
            Sale sale = route.payer() == Shares.BUYER ? item.sale() : proceeds.cover(grid.nowS());
            // Rounding must not take more than the pocket has.
            proceeds.payFee(sale, flow(Purpose.FEE, route, from), from, Math.clamp(totalMicros, 0, from.micros()));
        });
        // Held cash pays no more than what is held for the fee.
        long heldFeeMicros = lease.withHeldTaxMicros(totalsMicros.entrySet().stream()
                .filter(total -> total.getKey().payer() == Shares.BUYER)
                .mapToLong(Map.Entry::getValue)
                .sum());
        long otherRentMicros = lease.valueMicros(lease.settledS, fromS) + lease.valueMicros(toS, lease.endS);
        proceeds.payAddedTax(Math.max(otherRentMicros, heldMicros - heldFeeMicros));
        posting.post();
    }

    /** Makes a provider pay a buyer for sold hours in which it has announced maintenance. */
    public void creditMaintenance(Lease lease, int provider, long micros, long fromS, long toS) {
        if (micros > 0 && provider != lease.accountId) {
            journal.begin(GridEntryType.MAINTENANCE_CREDIT, lease)
                    .during(fromS, toS, 0)
                    .billedAs(BillItem.credit(lease))
                    .owe(Flow.compensation(provider, lease.accountId, lease), micros)
                    .post();
        }
    }

    /** Counts the loss on hours that a lease's buyer has resold against its budgets. */
    public void countResaleLoss(Lease sold, long micros) {
        bills.lose(sold, micros);
    }

    /** Takes a release fee back from the lease's seller. */
    void refundFee(Lease lease) {
        BillItem item = journal.statements().item(lease, BillItem.Kind.FEE, lease.feeS, 0);
        Posting posting = journal.begin(GridEntryType.FEE_REFUND, lease)
                .during(lease.feeS, grid.nowS(), 0)
                .billedAs(item);
        new Proceeds(grid, bills, journal.outageHours(), lease, posting)
                .refund(item.sale(), Flow.charge(Purpose.FEE, lease.accountId, lease.seller), lease.feeMicros);
        posting.post();
    }

    /** Returns the buyer's money that the unpaid time cannot need. Each payee's rounding may carry a micro. */
    public void releaseSurplus(Lease lease) {
        releaseSurplus(lease, lease.endS);
    }

    /**
     * Returns the surplus of a lease that has just been cut, by an entry that names the hours given up. Internal: not a supported API.
     *
     * @param givenUpToS the end of those hours, which begin at the lease's new end
     */
    public void releaseSurplus(Lease lease, long givenUpToS) {
        long unpaidMicros =
                lease.valueMicros(lease.settledS, lease.endS) + lease.heldTaxMicros(lease.settledS, lease.endS);
        long surplusMicros = lease.heldMicros - unpaidMicros - (unpaidMicros == 0 ? 0 : lease.paidMicros.size());
        if (surplusMicros > 0) {
            journal.begin(GridEntryType.RELEASE, Held.rent(lease).pocket().deal())
                    .during(givenUpToS > lease.endS ? new Period(lease.endS, givenUpToS, 0) : Period.NONE)
                    .release(Purpose.RENT, Held.rent(lease), surplusMicros)
                    .post();
        }
    }

    /** Returns all that is still held for a lease that is over. */
    public void close(Lease lease) {
        if (lease.state != LeaseState.REJECTED) {
            grid.leaseStates.move(lease, LeaseState.SETTLED);
        }
        money.releaseAll(lease);
        grid.account(lease.accountId).leases.remove(lease);
    }
}
