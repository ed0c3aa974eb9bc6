package org.calx.grid.money;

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

    /** Credits what is missing of the time that has just been settled, and follows an outage. */
    void onSettled(Lease lease, long fromS, long lostUnitS) {
        FirmContract contract = grid.contracts.get(lease.contract());
        if (contract == null) {
            new LeaseDamages(grid, escrow, bills).onSettled(lease, fromS, lostUnitS);
            return;
        }
        long dueUnitS = lease.units * (lease.settledS - fromS);
        if (lostUnitS * LOSS_ALLOWED_ONE_IN > dueUnitS) {
            compensate(lease, fromS, lease.settledS, lostUnitS, contract.isTendered());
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

    /** Makes the provider pay for the rest of a lease that is about to end undelivered, if it is firm. */
    public void compensateRest(Lease lease) {
        long fromS = Math.clamp(grid.nowS(), lease.startS, lease.endS);
        if (fromS >= lease.endS) {
            return;
        }
        if (grid.contracts.get(lease.contract()) == null) {
            new LeaseDamages(grid, escrow, bills).compensateRest(lease, fromS);
        } else {
            compensate(lease, fromS, lease.endS, lease.units * (lease.endS - fromS), false);
        }
    }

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
        new Holders(lease, month.priceMicros).share(topMicros, unitS, (holder, micros) -> {
            pay(contract, ContractSide.PROVIDER, holder, micros);
            if (holder == lease.accountId && holder != contract.provider.accountId) {
                bills.charge(lease, Bills.Kind.CREDIT, fromS, toS, 0, -micros);
            }
        });
    }

    /** Pays from a party's held cash, its guarantors' in the order of their accounts, and its titles. The rest is claimed from its cash. */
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
        // Only the other party has accepted the titles, and their auction pays only that party.
        if (payeeId == contract.accountId || payeeId == contract.provider.accountId) {
            for (FirmContract.Titles titles : payer.titles.values()) {
                long usedMicros = Math.min(leftMicros, titles.agreedMicros - titles.claimedMicros);
                titles.claimedMicros += usedMicros;
                leftMicros -= usedMicros;
            }
        }
        if (leftMicros > 0) {
            contract.claimedMicros += leftMicros;
            grid.changed(grid.account(payer.accountId)).hasContractClaims = true;
            escrow.claim(payer.accountId, payeeId, leftMicros, cause);
        }
    }
}
