package org.calx.grid.money;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.internal.leases.LeaseStates;
import org.calx.grid.internal.lost.LostLeases;
import org.calx.grid.internal.money.LeaseMoney;
import org.calx.grid.internal.money.PaymentCause;
import org.calx.grid.internal.money.PaymentCause.Purpose;
import org.calx.grid.internal.money.Sale;
import org.calx.grid.internal.storage.DiskRent;
import org.calx.grid.state.Amounts;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Node;
import org.calx.grid.state.Placement;

/** Pays for usage once its dispute window has passed, and returns what is left of a lease's money. */
public final class Settlement {
    /** The guaranteed tier credits lost time beyond one part in this many: 99.9 % availability. */
    private static final long LOSS_ALLOWED_ONE_IN = 1_000;

    private final Grid grid;
    private final Escrow escrow;
    private final Bills bills;
    private final LeaseMoney money;

    /** Who pays whom. Each flow has a cumulative total for each payee. */
    private enum Flow {
        /** The buyer pays a provider, or a reseller its margin. */
        USAGE,
        /** The seller pays a provider what it costs above the buyer's price. */
        COVER,
        /** The seller pays the buyer for lost time. */
        CREDIT
    }

    /** Settles the leases of this grid. */
    public Settlement(Grid grid, Escrow escrow, Bills bills) {
        this.grid = grid;
        this.escrow = escrow;
        this.bills = bills;
        money = new LeaseMoney(grid);
    }

    /** Does what is due for a lease that runs or has ended. @return when to call again, unless the lease changes before */
    public long advance(Lease lease) {
        long nowS = grid.nowS();
        if (lease.dispute != null) {
            return Long.MAX_VALUE;
        }
        long limitS = new DiskRent(grid).payableUntilS(lease);
        if (lease.payableS == lease.settledS) {
            long completeS = Math.min(completeS(lease), limitS);
            boolean last = lease.isOver() && completeS == lease.endS;
            if (completeS - lease.settledS >= (last ? 1 : grid.settings.paymentIntervalS())) {
                grid.changed(lease).payableS = completeS;
                lease.payableAtS = nowS + grid.settings.disputeWindowS();
            }
        }
        if (lease.payableS > lease.settledS && (lease.isUsageAccepted || nowS >= lease.payableAtS)) {
            long fromS = lease.settledS;
            // One charge for each cluster, month and tax rate, so that bills and the index name the provider of the
            // time.
            long toS = Math.min(Math.min(lease.payableS, lease.movedAfterS(fromS)), bills.monthEndS(fromS));
            toS = Math.min(toS, grid.taxRules.nextChangeS(fromS));
            grid.changed(lease).settledS = Math.min(toS, lease.upheldEdgeAfterS(fromS));
            pay(lease, fromS, Bills.Kind.USAGE, fromS);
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
            pay(grid.changed(lease), lease.startS, Bills.Kind.CORRECTION, loweredS);
        }
    }

    private void pay(Lease lease, long fromS, Bills.Kind kind, long suppliedS) {
        long unitS = lease.usedUnitS(lease.startS, lease.settledS) - lease.billedUnitS;
        PaymentCause usage = PaymentCause.ofLease(
                        lease.id, kind == Bills.Kind.USAGE ? Purpose.USAGE : Purpose.CORRECTION)
                .during(fromS, lease.settledS, unitS);
        PaymentCause cover = PaymentCause.ofLease(lease.id, Purpose.COVER).during(fromS, lease.settledS, 0);
        Sale rent = bills.sale(lease, kind, suppliedS, unitS);
        Sale loss = proceeds(lease).cover(suppliedS);
        long billedMicros = 0;
        for (Map.Entry<Shares.Route, Long> total : Shares.totalsMicros(lease).entrySet()) {
            int payee = total.getKey().payee();
            switch (total.getKey().payer()) {
                case Shares.BUYER -> {
                    long micros = flow(lease, Flow.USAGE, payee, total.getValue());
                    proceeds(lease).payUsage(rent, lease.accountId, payee, micros, usage);
                    billedMicros += micros;
                }
                case Shares.SELLER ->
                    proceeds(lease)
                            .payUsage(
                                    loss, lease.seller, payee, flow(lease, Flow.COVER, payee, total.getValue()), cover);
                default -> payEarlierLoss(lease, total.getKey().payer(), payee, total.getValue(), cover);
            }
        }
        bills.charge(lease, kind, fromS, lease.settledS, unitS, billedMicros, rent);
        long lostUnitS = kind == Bills.Kind.USAGE ? lostUnitS(lease, fromS, unitS) : -unitS;
        grid.providers.record(lease, fromS, record -> {
            record.deliveredUnitS += unitS;
            record.lostUnitS += lostUnitS;
        });
        if (kind == Bills.Kind.USAGE) {
            damages().onSettled(lease, fromS, lostUnitS);
        } else {
            damages().onCorrected(lease, lostUnitS);
        }
        if (lease.tier == Tier.GUARANTEED) {
            PaymentCause credit = PaymentCause.ofLease(lease.id, Purpose.CREDIT).during(fromS, lease.settledS, 0);
            long micros = flow(lease, Flow.CREDIT, lease.accountId, creditMicros(lease));
            escrow.pay(lease.seller, lease.accountId, micros, credit);
            bills.charge(lease, Bills.Kind.CREDIT, fromS, lease.settledS, 0, -micros);
        }
    }

    private Proceeds proceeds(Lease lease) {
        return new Proceeds(grid, escrow, bills, lease);
    }

    ContractDamages damages() {
        return new ContractDamages(grid, escrow, bills);
    }

    /** Lost time at the first price. The allowance is that of the whole lease, and a credit is never taken back. */
    private long creditMicros(Lease lease) {
        long lostUnitS = lease.units * (lease.settledS - lease.startS)
                - lease.billedUnitS
                - new ExcusedHours(grid).unitS(lease, lease.startS, lease.settledS);
        if (lease.origin == Lease.Origin.JOB) {
            // A job is not billed while it is fetched and started, and its buyer decides how long that takes.
            lostUnitS = Math.min(lostUnitS, failedUnitS(lease, lease.startS));
        }
        long allowedUnitS = lease.units * (lease.endS - lease.startS) / LOSS_ALLOWED_ONE_IN;
        long creditMicros = Math.max(0, lostUnitS - allowedUnitS)
                * lease.pricesMicros.firstEntry().getValue()
                / Amounts.HOUR_S;
        long paidMicros = lease.paidMicros.getOrDefault(Flow.CREDIT + " " + lease.accountId, 0L);
        return Math.clamp(creditMicros, paidMicros, paidMicros + freeCoverMicros(lease));
    }

    /** What is missing of the time that has just been settled. Only failures count for a lease that need not run throughout. */
    private long lostUnitS(Lease lease, long fromS, long usedUnitS) {
        long excusedUnitS = new ExcusedHours(grid).unitS(lease, fromS, lease.settledS);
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

    /** Brings a flow to its total, as far as the money held for it goes. @return what to pay; negative for a refund */
    private long flow(Lease lease, Flow flow, int payee, long totalMicros) {
        String key = flow + " " + payee;
        int payer = flow == Flow.USAGE ? lease.accountId : lease.seller;
        long micros = Math.min(
                totalMicros - lease.paidMicros.getOrDefault(key, 0L),
                flow == Flow.USAGE ? lease.heldMicros : lease.coverMicros);
        if (micros == 0) {
            return 0;
        }
        if (flow != Flow.CREDIT) {
            bills.earn(payee, micros);
        }
        if (flow == Flow.USAGE) {
            money.payFromHeld(lease, key, micros);
        } else {
            money.payFromCover(lease, key, micros);
            bills.earn(payer, -micros);
        }
        return micros;
    }

    /** Brings what an earlier reseller pays of its loss to its total, as far as its cover goes. */
    private void payEarlierLoss(Lease lease, int index, int payee, long totalMicros, PaymentCause cause) {
        Lease.Reseller reseller = lease.resellers.get(index);
        String key = "RESELLER " + index + " " + payee;
        long micros = Math.min(totalMicros - lease.paidMicros.getOrDefault(key, 0L), reseller.coverMicros);
        money.payFromReseller(lease, reseller, key, micros);
        bills.earn(payee, micros);
        bills.earn(reseller.accountId, -micros);
        proceeds(lease).payUsage(proceeds(lease).cover(cause.fromS()), reseller.accountId, payee, micros, cause);
    }

    /** Pays the fee for releasing time early, to whoever sold it. */
    public void payFee(Lease lease, long micros, long fromS, long toS) {
        money.payFee(lease, micros);
        new LostLeases(grid).noteFee(lease, micros);
        PaymentCause cause = PaymentCause.ofLease(lease.id, Purpose.FEE).during(fromS, toS, 0);
        Sale fee = bills.sale(lease, Bills.Kind.FEE, grid.nowS(), 0);
        proceeds(lease).payFee(fee, lease.accountId, lease.seller, micros, cause);
        bills.charge(lease, Bills.Kind.FEE, fromS, toS, 0, micros, fee);
    }

    /** The same for resold time, which has several payers and payees. */
    public void payResaleFee(Lease lease, long micros, long fromS) {
        new ResaleFees(grid, escrow, bills).pay(lease, micros, fromS);
    }

    /** Makes a provider pay a buyer for sold hours in which it has announced maintenance. */
    public void creditMaintenance(Lease lease, int provider, long micros, long fromS, long toS) {
        if (micros > 0 && provider != lease.accountId) {
            escrow.claim(
                    provider,
                    lease.accountId,
                    micros,
                    PaymentCause.ofLease(lease.id, Purpose.CREDIT).during(fromS, toS, 0));
            bills.earn(provider, -micros);
            bills.charge(grid.changed(lease), Bills.Kind.CREDIT, fromS, toS, 0, -micros);
        }
    }

    /** Counts the loss on hours that a lease's buyer has resold against its budgets. */
    public void countResaleLoss(Lease sold, long micros) {
        bills.lose(sold, micros);
    }

    /** Takes that fee back from whoever got it. */
    void refundFee(Lease lease) {
        Sale fee = bills.sale(lease, Bills.Kind.FEE, lease.feeS, 0);
        proceeds(lease)
                .refund(
                        fee,
                        lease.accountId,
                        lease.seller,
                        lease.feeMicros,
                        PaymentCause.ofLease(lease.id, Purpose.FEE).during(lease.feeS, grid.nowS(), 0));
        bills.earn(lease.seller, -lease.feeMicros);
        bills.charge(grid.changed(lease), Bills.Kind.FEE, lease.feeS, grid.nowS(), 0, -lease.feeMicros, fee);
    }

    /** Returns the buyer's money that the unpaid time cannot need. Each payee's rounding may carry a micro. */
    public void releaseSurplus(Lease lease) {
        long unpaidMicros = lease.valueMicros(lease.settledS, lease.endS);
        long surplusMicros = lease.heldMicros - unpaidMicros - (unpaidMicros == 0 ? 0 : lease.paidMicros.size());
        if (surplusMicros > 0) {
            money.release(lease, surplusMicros);
            escrow.release(lease.accountId, surplusMicros, PaymentCause.ofLease(lease.id, Purpose.RENT));
        }
    }

    /** Returns all that is still held for a lease that is over. */
    public void close(Lease lease) {
        if (lease.state != LeaseState.REJECTED) {
            new LeaseStates(grid).move(lease, LeaseState.SETTLED);
        }
        escrow.release(lease.accountId, lease.heldMicros, PaymentCause.ofLease(lease.id, Purpose.RENT));
        if (lease.tier != Tier.GUARANTEED) {
            escrow.release(lease.seller, lease.coverMicros, PaymentCause.ofLease(lease.id, Purpose.COVER));
        }
        for (Lease.Reseller reseller : lease.resellers) {
            escrow.release(reseller.accountId, reseller.coverMicros, PaymentCause.ofLease(lease.id, Purpose.COVER));
        }
        money.releaseAll(lease);
        grid.account(lease.accountId).leases.remove(lease);
    }
}
