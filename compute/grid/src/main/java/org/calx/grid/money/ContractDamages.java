package org.calx.grid.money;

import java.util.Optional;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.market.contracts.ContractNotices;
import org.calx.grid.market.contracts.ContractParts;
import org.calx.grid.market.contracts.DepositMargin;
import org.calx.grid.methods.api.ContractApi.ContractSide;
import org.calx.grid.money.journal.BillItem;
import org.calx.grid.money.journal.Flow;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.money.journal.Posting;
import org.calx.grid.money.journal.Posting.Part;
import org.calx.grid.money.journal.ProviderTax;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.grid.state.parts.ContractValue;

/** Pays what a party to a firm contract owes for not performing. Only that party and its guarantors ever pay. */
public record ContractDamages(Grid grid, Escrow escrow, Bills bills) {
    /** An interval that misses no more than one part in this many counts as delivered, as when a lease starts seconds late. */
    private static final long LOSS_ALLOWED_ONE_IN = 100;

    /** Credits what is missing of the time that has just been settled, and follows an outage. */
    void onSettled(Lease lease, long fromS, long lostUnitS) {
        Optional<Long> upheldRiseMicros = lease.upheld.stream()
                .filter(claim -> claim.fromS() <= fromS && fromS < claim.toS())
                .map(Lease.Claim::riseMicros)
                .findFirst();
        lease.upheld.removeIf(claim -> claim.toS() <= lease.settledS);
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract == null) {
            leaseDamages().onSettled(lease, fromS, lostUnitS, upheldRiseMicros);
        } else {
            onLost(contract, lease, fromS, lostUnitS, upheldRiseMicros);
            followOutage(contract, lease, fromS);
            rentAdjustments().count(contract, fromS, lease.settledS, lease.usedUnitS(fromS, lease.settledS));
        }
    }

    /** Treats paid hours of a contract that the provider has since lowered as undelivered. */
    void onCorrected(Lease lease, long lostUnitS) {
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract != null) {
            onLost(contract, lease, lease.startS, lostUnitS, Optional.empty());
            rentAdjustments().count(contract, lease.startS, lease.settledS, -lostUnitS);
        }
    }

    private void onLost(
            FirmContract contract, Lease lease, long fromS, long lostUnitS, Optional<Long> upheldRiseMicros) {
        if (lostUnitS <= 0) {
            return;
        }
        FirmContract.Month month = contract.monthOf(lease);
        contract.addRecourse(ContractValue.valueMicros(contract.netMicros(month.priceMicros), lostUnitS));
        // After a dispute, days are settled at once.
        long intervalS =
                Math.min(lease.settledS - fromS, grid.settings.paymentIntervalS() + grid.settings.disputeWindowS());
        if (lostUnitS * LOSS_ALLOWED_ONE_IN > lease.units * intervalS) {
            long minMicros = contract.isTendered()
                    ? contract.netMicros(month.priceMicros) * FirmContract.MIN_CREDIT_PERCENT / 100
                    : 0;
            long riseMicros = upheldRiseMicros.orElseGet(() -> riseMicros(contract, lease));
            credit(contract, lease, new Lease.Claim(fromS, lease.settledS, Math.max(minMicros, riseMicros)), lostUnitS);
        }
    }

    /** Judges all of a contract's GPUs together, since its resold parts are settled one by one, and disputed ones late. */
    private void followOutage(FirmContract contract, Lease lease, long fromS) {
        long dueUnitS = 0;
        long usedUnitS = 0;
        long excusedUnitS = 0;
        for (Lease part : new ContractParts(grid, grid.leases, contract).open().toList()) {
            long startS = Math.max(fromS, part.startS);
            long endS = Math.min(lease.settledS, part.endS);
            if (startS < endS && part.state != LeaseState.PENDING) {
                dueUnitS += part.units * (endS - startS);
                usedUnitS += part.usedUnitS(startS, endS);
                excusedUnitS += excusedHours().unitS(part, startS, endS);
            }
        }
        if (excusedUnitS > 0 && excusedUnitS == dueUnitS) {
            return;
        }
        if (2 * usedUnitS > dueUnitS - excusedUnitS) {
            if (contract.cureDueS != 0 && lease.settledS > contract.outageS) {
                contract.cureDueS = 0;
            }
            return;
        }
        contract.outageS = Math.max(contract.outageS, lease.settledS);
        if (contract.cureDueS == 0 && lease.isLive()) {
            contract.cureDueS = grid.nowS() + FirmContract.CURE_S;
            new ContractNotices(grid.settings, grid.notifier).both(contract, "outage", 0, contract.cureDueS);
        } else if (contract.cureDueS != 0 && fromS >= contract.cureDueS) {
            contract.isUncured = true;
        }
    }

    /** Fixes the damages of newly disputed hours, so that neither party gains by drawing the dispute out. */
    void onDisputed(Lease lease) {
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract == null) {
            lease.valueDispute(leaseDamages()
                    .riseMicros(lease, lease.dispute.fromS(), lease.dispute.toS())
                    .orElse(null));
        } else {
            contract.disputedLeaseIds.add(lease.id);
            lease.valueDispute(riseMicros(contract, lease));
        }
    }

    /** The fee for releasing working machines now: a share of the remaining rent, or a firm lease's fall of the curve, up to that rent. */
    public long releaseFeeMicros(Lease lease) {
        return releaseFeeMicros(lease, Math.max(grid.nowS(), lease.startS), lease.endS);
    }

    /** The same for an interval. The buyer of resold hours saves at most what their first buyer would, so that no reseller loses. */
    public long releaseFeeMicros(Lease lease, long fromS, long toS) {
        long unitS = lease.units * (toS - fromS);
        long rentMicros = lease.valueMicros(fromS, toS);
        FirmContract contract = grid.contracts.get(lease.contract());
        long lossMicros;
        if (contract == null) {
            lossMicros = leaseDamages().fallMicros(lease, fromS, toS);
        } else {
            FirmContract.Month month = contract.monthOf(lease);
            lossMicros = contract.floatsFor(lease)
                    ? 0
                    : ContractValue.valueMicros(
                            contract.netMicros(month.priceMicros)
                                    - grid.contractValues.of(contract).replacementMicros(month),
                            unitS);
        }
        // A fee is taxed like rent.
        lossMicros = lease.grossMicros(lossMicros);
        if (lease.origin == Lease.Origin.RESALE) {
            long costMicros = ContractValue.valueMicros(lease.placements.getFirst().costMicros, unitS);
            lossMicros = rentMicros - costMicros + feeMicros(lossMicros, costMicros);
        }
        return feeMicros(lossMicros, rentMicros);
    }

    private long feeMicros(long lossMicros, long rentMicros) {
        return Math.clamp(lossMicros, rentMicros * grid.settings.releaseFeePercent() / 100, rentMicros);
    }

    /** Compensates a release of undelivered hours. For any other, notes what the provider owes if it loses a dispute of the fee. */
    public void onReleased(Lease lease, boolean isUndelivered) {
        long fromS = Math.clamp(grid.nowS(), lease.startS, lease.endS);
        if (isUndelivered) {
            compensateRest(lease);
        } else if (fromS < lease.endS && lease.feeMicros > 0) {
            leaseDamages()
                    .riseMicros(lease, fromS, lease.endS)
                    .ifPresent(riseMicros -> lease.releaseFirmHours(fromS, riseMicros));
        }
    }

    /** Makes the provider pay for released hours whose fee it has lost in a dispute. */
    void onFeeUpheld(Lease lease) {
        if (lease.released != null) {
            leaseDamages().compensateReleased(lease);
        }
    }

    /** Makes the provider pay for the rest of a lease that is about to end undelivered, if it is firm. */
    public void compensateRest(Lease lease) {
        long fromS = Math.clamp(grid.nowS(), lease.startS, lease.endS);
        if (fromS >= lease.endS) {
            return;
        }
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract == null) {
            leaseDamages().compensateRest(lease, fromS);
        } else {
            long unitS = lease.units * (lease.endS - fromS);
            contract.addRecourse(
                    ContractValue.valueMicros(contract.netMicros(contract.monthOf(lease).priceMicros), unitS));
            credit(contract, lease, new Lease.Claim(fromS, lease.endS, riseMicros(contract, lease)), unitS);
        }
    }

    /** Pays the adjustments of rent at the index that are due, and returns whether any is still to come. */
    public boolean adjustRent(FirmContract contract) {
        return rentAdjustments().advance(contract);
    }

    private LeaseDamages leaseDamages() {
        return new LeaseDamages(
                grid.curves, grid.leases, new ExcusedHours(grid, grid.clock, grid.runtime), escrow.journal());
    }

    private long riseMicros(FirmContract contract, Lease lease) {
        return contract.floatsFor(lease)
                ? 0
                : grid.contractValues.of(contract).hourlyRiseMicros(contract.monthOf(lease));
    }

    private void credit(FirmContract contract, Lease lease, Lease.Claim claim, long unitS) {
        long priceMicros = contract.netMicros(contract.monthOf(lease).priceMicros);
        Posting posting = escrow.journal()
                .begin(GridEntryType.DAMAGES, contract)
                .during(claim.fromS(), claim.toS(), unitS)
                .billedAs(BillItem.credit(lease));
        new Holders(lease, priceMicros)
                .share(
                        priceMicros + claim.riseMicros(),
                        unitS,
                        (holder, micros) -> pay(
                                posting,
                                contract,
                                Flow.compensation(contract.provider.accountId, holder, lease),
                                Part.OWN,
                                holder,
                                micros));
        posting.post();
    }

    /**
     * Settles a contract's unpaid months after a default, on the curve.
     *
     * @param lossMicros what the other party loses; negative for a gain
     * @param cancelledMicros the rent of the months that it must replace
     * @return the gain that the other party has paid, which only the terms of release 0.6.0 require
     */
    public long closeOut(FirmContract contract, ContractSide defaulter, long lossMicros, long cancelledMicros) {
        boolean isGainPromised = contract.isTwoWay && !contract.isGainForCreditors;
        long gainMicros = isGainPromised ? FirmContract.gainMicros(lossMicros, cancelledMicros) : 0;
        settle(GridEntryType.CLOSE_OUT, contract, defaulter, Math.max(0, lossMicros) - gainMicros);
        grid.account(contract.party(defaulter).accountId).defaultedS = grid.nowS();
        return gainMicros;
    }

    /** Pays a gain that a signed replacement has confirmed into the defaulter's estate. */
    public void payCreditors(FirmContract contract, long gainMicros) {
        settle(GridEntryType.CLOSE_OUT_CORRECTION, contract, contract.defaulter, -gainMicros);
    }

    /**
     * Pays the value of unpaid months. It stands for their rent, so a buyer of that rent is paid first.
     *
     * @param owedMicros what the defaulter pays; negative if the other party pays
     */
    private void settle(GridEntryType type, FirmContract contract, ContractSide defaulter, long owedMicros) {
        boolean buyerPays = defaulter == ContractSide.BUYER == owedMicros > 0;
        ContractSide side = buyerPays ? ContractSide.BUYER : ContractSide.PROVIDER;
        Flow flow = flow(contract, Purpose.CREDIT, buyerPays);
        int payeeId = flow.payeeId();
        Posting posting = escrow.journal().begin(type, contract).billedAs(BillItem.damages(contract));
        long micros = Math.abs(owedMicros);
        if (buyerPays && contract.isTwoWay) {
            // The investor keeps its recourse for what a defaulted buyer has not secured.
            long sureMicros = side == defaulter ? Math.min(micros, contract.buyer.securityMicros()) : micros;
            micros -= sureMicros
                    - new SoldRents(grid, bills)
                            .divertProceeds(
                                    payeeId,
                                    contract.id,
                                    sureMicros,
                                    (investor, part) -> pay(posting, contract, flow, Part.SOLD_RENT, investor, part));
        }
        long dueMicros = escrow.setOff(flow.payerId(), payeeId, micros);
        posting.owe(
                new Flow(Purpose.CREDIT, flow.payerId(), payeeId, Flow.Booking.NONE),
                Part.SET_OFF,
                payeeId,
                micros - dueMicros);
        pay(posting, contract, flow, Part.OWN, payeeId, dueMicros);
        posting.post();
    }

    /** The flow from one party of a contract to the other. */
    static Flow flow(FirmContract contract, Purpose purpose, boolean buyerPays) {
        Flow charge = Flow.charge(purpose, contract.accountId, contract.provider.accountId);
        return buyerPays ? charge : charge.reversed();
    }

    /** Pays an investor from the provider's deposit, for sold rent that will not come. */
    public void payInvestor(FirmContract contract, int investorId, long maxMicros) {
        Held deposit = Held.security(contract, contract.provider);
        Flow flow = new Flow(Purpose.CREDIT, deposit.accountId(), investorId, Flow.Booking.EARNINGS);
        escrow.journal()
                .begin(GridEntryType.DEPOSIT_PAYOUT, contract)
                .pay(flow, deposit, Math.clamp(maxMicros, 0, deposit.micros()))
                .post();
    }

    /** Pays a correction of damages from held security that no margin needs, and claims the rest from free cash. It is positive if the buyer pays. */
    public void correct(FirmContract contract, long micros) {
        FirmContract.Party payer = micros > 0 ? contract.buyer : contract.provider;
        Held security = Held.security(contract, payer);
        Flow flow = flow(contract, Purpose.CREDIT, micros > 0);
        long spareMicros = new DepositMargin(grid.runtime, grid.settings.currency()).spareMicros(contract, payer);
        long heldMicros = Math.min(Math.abs(micros), spareMicros);
        if (heldMicros < Math.abs(micros)) {
            grid.account(flow.payerId()).hasContractClaims = true;
        }
        escrow.journal()
                .begin(GridEntryType.CLOSE_OUT_CORRECTION, contract)
                .billedAs(BillItem.damages(contract))
                .pay(flow, security, heldMicros)
                .owe(flow, Math.abs(micros) - heldMicros)
                .post();
    }

    /** Pays a part of a flow from its payer's held cash, its guarantors' in the order of their accounts, and its titles. It owes the rest. */
    void pay(Posting posting, FirmContract contract, Flow flow, Part part, int payeeId, long micros) {
        FirmContract.Party payer = contract.party(contract.sideOf(flow.payerId()));
        // A buyer that has bought its own rent pays itself, since its bill and both parties' earnings must show the
        // amount.
        if (micros <= 0 || payeeId == payer.accountId && part != Part.SOLD_RENT) {
            return;
        }
        boolean isDamages = flow.purpose() == Purpose.CREDIT;
        contract.damagesMicros += isDamages ? micros : 0;
        if (payeeId == payer.accountId) {
            posting.owe(flow, part, payeeId, micros);
            return;
        }
        long leftMicros = micros;
        for (Held pocket : Held.allOf(contract, payer)) {
            long usedMicros = Math.min(leftMicros, pocket.micros());
            posting.pay(flow, part, pocket, payeeId, usedMicros);
            leftMicros -= usedMicros;
        }
        // Only the other party has accepted the titles, and their auction pays only that party.
        if (payeeId == contract.accountId || payeeId == contract.provider.accountId) {
            for (FirmContract.Titles titles : payer.titles.values()) {
                long usedMicros = Math.min(leftMicros, titles.agreedMicros - titles.claimedMicros);
                titles.claimedMicros += usedMicros;
                posting.owe(flow, Part.TITLES, payeeId, usedMicros);
                leftMicros -= usedMicros;
            }
        }
        if (leftMicros > 0) {
            contract.claimedMicros += isDamages ? leftMicros : 0;
            grid.account(payer.accountId).hasContractClaims = true;
            posting.owe(flow, part, payeeId, leftMicros);
        }
    }

    private RentAdjustments rentAdjustments() {
        return new RentAdjustments(
                grid,
                grid.curves,
                grid.leases,
                new ProviderTax(grid, grid.clock, grid.runtime, grid.policy, grid.customers),
                this);
    }

    private ExcusedHours excusedHours() {
        return new ExcusedHours(grid, grid.clock, grid.runtime);
    }
}
