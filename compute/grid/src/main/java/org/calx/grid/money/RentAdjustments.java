package org.calx.grid.money;

import org.calx.grid.internal.api.ContractApi.ContractSide;
import org.calx.grid.internal.api.ContractApi.FirmContractState;
import org.calx.grid.internal.contracts.ContractParts;
import org.calx.grid.internal.money.PaymentCause;
import org.calx.grid.internal.money.Sale;
import org.calx.grid.internal.state.Commission;
import org.calx.grid.internal.state.FirmContract;
import org.calx.grid.internal.state.IndexRent;
import org.calx.grid.state.Grid;

/** Counts the delivered hours of contracts at the index, and pays the difference between their instalments and the month's mean. */
record RentAdjustments(Grid grid, ContractDamages damages) {
    /** Spreads delivered unit-seconds, negative for a correction, evenly over an interval. */
    void count(FirmContract contract, long fromS, long toS, long unitS) {
        new IndexRent(grid, contract).pending().forEach(period -> {
            long endS = Math.min(toS, period.endS);
            long overlapS = endS - Math.max(fromS, period.startS);
            if (overlapS > 0) {
                grid.changed(contract);
                period.deliveredUnitS =
                        Math.max(0, period.deliveredUnitS + Math.multiplyExact(unitS, overlapS) / (toS - fromS));
                period.countedS = Math.max(period.countedS, endS);
            }
        });
    }

    /**
     * Pays the periods whose hours are settled and whose mean is final. A terminated contract that has no lease left does not wait for the mean.
     *
     * @return whether any adjustment is still to come
     */
    boolean advance(FirmContract contract) {
        IndexRent rent = new IndexRent(grid, contract);
        ContractParts parts = new ContractParts(grid, contract);
        for (IndexRent.Period period : rent.pending().toList()) {
            boolean isOver = contract.state == FirmContractState.TERMINATED
                    && parts.open().findAny().isEmpty();
            if (isOver
                    || rent.isFinal(period)
                            && parts.open().allMatch(lease -> lease.settledS >= Math.min(lease.endS, period.endS))) {
                period.priceMicros = rent.priceMicros(period);
                pay(grid.changed(contract), period, rent.amountMicros(period));
            }
        }
        return rent.pending().findAny().isPresent();
    }

    private void pay(FirmContract contract, IndexRent.Period period, long micros) {
        PaymentCause cause = PaymentCause.ofContract(contract.id, PaymentCause.Purpose.CORRECTION)
                .during(period.startS, period.endS, 0);
        int providerId = contract.provider.accountId;
        Sale sale = damages.bills().sale(contract, Bills.Kind.CORRECTION, period.startS);
        sale.add(contract.accountId, providerId, micros, 0);
        if (micros > 0) {
            // Only held cash pays the venue. Any other tax is kept back from the provider's next rent.
            long taxMicros = new Earnings(grid).keepTax(providerId, 0, Math.min(micros, contract.buyer.heldMicros));
            damages.pay(
                    contract,
                    ContractSide.BUYER,
                    Commission.PAYEE_ID,
                    taxMicros,
                    PaymentCause.ofContract(contract.id, PaymentCause.Purpose.TAX));
            damages.pay(contract, ContractSide.BUYER, providerId, micros - taxMicros, cause);
        } else {
            damages.pay(contract, ContractSide.PROVIDER, contract.accountId, -micros, cause);
        }
        damages.bills().charge(contract, Bills.Kind.CORRECTION, period.startS, period.endS, micros, sale);
    }
}
