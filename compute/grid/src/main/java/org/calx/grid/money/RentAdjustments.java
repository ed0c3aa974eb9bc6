package org.calx.grid.money;

import org.calx.grid.market.contracts.ContractParts;
import org.calx.grid.methods.api.ContractApi.FirmContractState;
import org.calx.grid.money.journal.BillItem;
import org.calx.grid.money.journal.Flow;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.grid.money.journal.PaymentCause;
import org.calx.grid.money.journal.Posting;
import org.calx.grid.money.journal.ProviderTax;
import org.calx.grid.state.Commission;
import org.calx.grid.state.FirmContract;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.Curves;
import org.calx.grid.state.parts.IndexRent;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.internal.tax.Gross;

/** Counts the delivered hours of contracts at the index, and pays the difference between their instalments and the month's mean. */
record RentAdjustments(
        Transactions transactions,
        Curves curves,
        Table<Lease> leases,
        ProviderTax providerTax,
        ContractDamages damages) {
    /** Spreads delivered unit-seconds, negative for a correction, evenly over an interval. */
    void count(FirmContract contract, long fromS, long toS, long unitS) {
        new IndexRent(curves, contract).pending().forEach(period -> {
            long endS = Math.min(toS, period.endS);
            long overlapS = endS - Math.max(fromS, period.startS);
            if (overlapS > 0) {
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
        IndexRent rent = new IndexRent(curves, contract);
        ContractParts parts = new ContractParts(transactions, leases, contract);
        for (IndexRent.Period period : rent.pending().toList()) {
            boolean isOver = contract.state == FirmContractState.TERMINATED
                    && parts.open().findAny().isEmpty();
            if (isOver
                    || rent.isFinal(period)
                            && parts.open().allMatch(lease -> lease.settledS >= Math.min(lease.endS, period.endS))) {
                period.priceMicros = rent.priceMicros(period);
                pay(contract, period, contract.grossMicros(rent.amountMicros(period)));
            }
        }
        return rent.pending().findAny().isPresent();
    }

    private void pay(FirmContract contract, IndexRent.Period period, long micros) {
        BillItem item =
                damages.escrow().journal().statements().item(contract, BillItem.Kind.CORRECTION, period.startS, 0);
        Posting posting = damages.escrow()
                .journal()
                .begin(GridEntryType.INDEX_ADJUSTMENT, contract)
                .during(period.startS, period.endS, period.deliveredUnitS)
                .billedAs(item);
        Flow flow = ContractDamages.flow(contract, PaymentCause.Purpose.CORRECTION, micros > 0);
        int providerId = contract.provider.accountId;
        Gross charge;
        if (micros > 0) {
            charge = item.sale().charge(contract.accountId, providerId, micros);
            item.sale().add(contract.accountId, providerId, charge, 0);
        } else {
            charge = item.sale().refund(contract.accountId, providerId, -micros);
        }
        // Only held cash pays the venue. Any other tax is kept back from the provider's next rent.
        long taxMicros =
                providerTax.take(providerId, 0, micros > 0 ? Math.min(charge.micros(), contract.buyer.heldMicros) : 0);
        damages.pay(posting, contract, flow, Posting.Part.TAX, Commission.PAYEE_ID, taxMicros);
        damages.pay(posting, contract, flow, Posting.Part.OWN, flow.payeeId(), charge.micros() - taxMicros);
        posting.post();
    }
}
