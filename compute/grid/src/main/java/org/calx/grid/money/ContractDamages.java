package org.calx.grid.money;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.calx.grid.internal.ContractApi.ContractSide;
import org.calx.grid.internal.ContractNotices;
import org.calx.grid.internal.ContractValue;
import org.calx.grid.internal.FirmContract;
import org.calx.grid.internal.PaymentCause;
import org.calx.grid.internal.PaymentCause.Purpose;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;

/** Pays what a party to a firm contract owes for not performing. Only that party and its guarantors ever pay. */
public record ContractDamages(Grid grid, Escrow escrow, Bills bills) {
    /** An interval that misses no more than one part in this many counts as delivered, as when a lease starts seconds late. */
    private static final long LOSS_ALLOWED_ONE_IN = 100;

    /** An account that has bought hours, and at which price. */
    private record Holder(int accountId, long priceMicros) {}

    /** Credits what is missing of the time that has just been settled, and follows an outage. Other leases are left alone. */
    void onSettled(Lease lease, long fromS, long lostUnitS) {
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract == null) {
            return;
        }
        long dueUnitS = lease.units * (lease.settledS - fromS);
        if (lostUnitS * LOSS_ALLOWED_ONE_IN > dueUnitS) {
            compensate(lease, fromS, lease.settledS, lostUnitS, contract.isSecured());
        }
        if (2 * lostUnitS < dueUnitS) {
            if (contract.cureDueS != 0) {
                grid.changed(contract).cureDueS = 0;
            }
        } else if (contract.cureDueS == 0 && lease.isLive()) {
            grid.changed(contract).cureDueS = grid.nowS() + FirmContract.CURE_S;
            new ContractNotices(grid).both(contract, "outage", 0, contract.cureDueS);
        } else if (contract.cureDueS != 0 && fromS >= contract.cureDueS) {
            grid.changed(contract).isUncured = true;
        }
    }

    /** Makes the provider pay for the rest of a lease that is about to end undelivered. Other leases are left alone. */
    public void compensateRest(Lease lease) {
        long fromS = Math.clamp(grid.nowS(), lease.startS, lease.endS);
        if (grid.contracts.get(lease.contract()) != null && fromS < lease.endS) {
            compensate(lease, fromS, lease.endS, lease.units * (lease.endS - fromS), false);
        }
    }

    /** The last buyer is made whole first, and then each reseller gets the gain that it had locked in. */
    private void compensate(Lease lease, long fromS, long toS, long unitS, boolean hasMinCredit) {
        FirmContract contract = grid.changed(grid.contracts.get(lease.contract()));
        FirmContract.Month month = contract.months.stream()
                .filter(each -> each.endS > lease.startS)
                .findFirst()
                .orElseThrow();
        contract.recourseMicros += ContractValue.valueMicros(month.priceMicros, unitS);
        long topMicros = Math.max(
                new ContractValue(grid, contract).replacementMicros(month),
                month.priceMicros + (hasMinCredit ? month.priceMicros * FirmContract.MIN_CREDIT_PERCENT / 100 : 0));
        for (Holder holder : holders(lease, month.priceMicros).reversed()) {
            long floorMicros = Math.clamp(holder.priceMicros, month.priceMicros, topMicros);
            long micros = ContractValue.valueMicros(topMicros - floorMicros, unitS);
            topMicros = floorMicros;
            pay(contract, ContractSide.PROVIDER, holder.accountId, micros);
            if (holder.accountId == lease.accountId && holder.accountId != contract.provider.accountId) {
                bills.charge(lease, Bills.Kind.CREDIT, fromS, toS, 0, -micros);
            }
        }
    }

    /** Those who have bought a lease's hours, first to last. */
    private static List<Holder> holders(Lease lease, long contractPriceMicros) {
        List<Holder> holders = new ArrayList<>();
        long paidMicros = contractPriceMicros;
        for (Lease.Reseller reseller : lease.resellers) {
            holders.add(new Holder(reseller.accountId, paidMicros));
            paidMicros = reseller.priceMicros;
        }
        if (lease.origin == Lease.Origin.RESALE) {
            holders.add(new Holder(lease.seller, paidMicros));
        }
        holders.add(new Holder(lease.accountId, lease.priceMicros()));
        return holders;
    }

    /** Pays from a party's security, then from its guarantors' in the order of their accounts, and claims the rest from its cash. */
    public void pay(FirmContract contract, ContractSide side, int payeeId, long micros) {
        FirmContract.Party payer = grid.changed(contract).party(side);
        if (micros <= 0 || payeeId == payer.accountId) {
            return;
        }
        PaymentCause cause = PaymentCause.ofContract(contract.id, Purpose.CREDIT);
        contract.damagesMicros += micros;
        bills.earn(contract.provider.accountId, side == ContractSide.BUYER ? micros : -micros);
        long ownMicros = Math.min(micros, payer.heldMicros);
        payer.heldMicros -= ownMicros;
        escrow.pay(payer.accountId, payeeId, ownMicros, cause);
        long leftMicros = micros - ownMicros;
        for (Map.Entry<Integer, Long> guarantee : payer.guaranteesMicros.entrySet()) {
            long usedMicros = Math.min(leftMicros, guarantee.getValue());
            guarantee.setValue(guarantee.getValue() - usedMicros);
            escrow.pay(guarantee.getKey(), payeeId, usedMicros, cause);
            leftMicros -= usedMicros;
        }
        if (leftMicros > 0) {
            contract.claimedMicros += leftMicros;
            grid.changed(grid.account(payer.accountId)).hasContractClaims = true;
            escrow.claim(payer.accountId, payeeId, leftMicros, cause);
        }
    }
}
