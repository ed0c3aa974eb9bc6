package org.calx.grid.money;

import java.util.LinkedHashMap;
import java.util.Map;
import org.calx.grid.money.journal.Flow;
import org.calx.grid.money.journal.Held;
import org.calx.grid.money.journal.OutageHours;
import org.calx.grid.money.journal.Posting;
import org.calx.grid.money.journal.Posting.Part;
import org.calx.grid.money.journal.Sale;
import org.calx.grid.money.journal.Sales;
import org.calx.grid.state.Commission;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.model.ProtocolVersion;
import org.calx.service.internal.tax.Gross;

/** Adds a lease's sales to an entry, divided between the buyers of its rent, the seller, and the venue's commission and tax. */
record Proceeds(
        Grid grid, Bills bills, OutageHours outageHours, Lease lease, Posting posting, Map<Flow, Long> addedTaxMicros) {
    Proceeds(Grid grid, Bills bills, OutageHours outageHours, Lease lease, Posting posting) {
        this(grid, bills, outageHours, lease, posting, new LinkedHashMap<>());
    }

    /** Pays for usage, or claims a refund if it is negative. The payee pays the commission, and does not get it back with a refund. */
    void payUsage(Sale sale, Flow flow, Held from, long micros) {
        if (micros < 0) {
            refund(sale, flow, -micros);
            return;
        }
        boolean takesFees = grid.runtime.venue().venue().protocolVersion() >= ProtocolVersion.THIN_VENUE.number();
        boolean isReturned = isReturned(flow);
        Commission terms = takesFees && !isReturned ? Commission.of(grid.sql(), lease.contract()) : Commission.NONE;
        long baseMicros = sale.commissionBaseMicros(flow.payerId(), flow.payeeId(), micros);
        long commissionMicros = terms.shareMicros(baseMicros);
        long paidMicros = book(sale, flow, micros, commissionMicros);
        long taxMicros = takeTax(flow, paidMicros, commissionMicros);
        long keptTaxMicros = Math.max(0, taxMicros);
        long returnedTaxMicros = Math.max(0, -taxMicros);
        long outageMicros = outageHours.take(flow.payeeId(), commissionMicros - returnedTaxMicros);
        long ownMicros = paidMicros - commissionMicros - keptTaxMicros;
        if (!isReturned || flow.payerId() == flow.payeeId()) {
            ownMicros = new SoldRents(grid, bills)
                    .divert(
                            lease,
                            flow.payeeId(),
                            ownMicros,
                            (investor, part) -> posting.pay(flow, Part.SOLD_RENT, from, investor, part));
        }
        posting.pay(flow, from, ownMicros)
                .pay(
                        flow,
                        Part.COMMISSION,
                        from,
                        Commission.PAYEE_ID,
                        commissionMicros - returnedTaxMicros - outageMicros)
                .pay(flow, Part.TAX, from, Commission.PAYEE_ID, keptTaxMicros)
                .pay(flow, Part.RETURNED_TAX, from, flow.payeeId(), returnedTaxMicros)
                .pay(flow, Part.OUTAGE, from, flow.payeeId(), outageMicros);
    }

    /** Pays a release fee, which has no commission. */
    void payFee(Sale sale, Flow flow, Held from, long micros) {
        long paidMicros = book(sale, flow, micros, 0);
        long taxMicros = takeTax(flow, paidMicros, 0);
        long ownMicros = new SoldRents(grid, bills)
                .divertProceeds(
                        flow.payeeId(),
                        lease.contract(),
                        paidMicros - taxMicros,
                        (investor, part) -> posting.pay(flow, Part.SOLD_RENT, from, investor, part));
        posting.pay(flow, from, ownMicros).pay(flow, Part.TAX, from, Commission.PAYEE_ID, taxMicros);
    }

    /**
     * Ends the entry's sales with their tax above the lease's rate. The buyer's held cash pays that, and what it lacks is owed.
     *
     * @param neededMicros the rent that must stay held for other hours
     */
    void payAddedTax(long neededMicros) {
        Held rent = Held.rent(lease);
        addedTaxMicros.forEach((flow, micros) -> {
            // A preempted lease needs its cash for the time that it resumes.
            boolean usesHold = flow.booking() == Flow.Booking.CHARGE && lease.preemptedS == 0;
            long heldMicros = usesHold ? Math.clamp(rent.micros() - neededMicros, 0, micros) : 0;
            posting.pay(flow, Part.ADDED_TAX, rent, flow.payeeId(), heldMicros)
                    .owe(flow, Part.ADDED_TAX, flow.payeeId(), micros - heldMicros);
        });
    }

    /** Claims a payment back from its payee. */
    void refund(Sale sale, Flow paid, long micros) {
        if (isReturned(paid)) {
            sale.addWithoutSupply(paid.payerId(), -micros);
            posting.owe(paid.reversed(), micros);
        } else {
            posting.owe(
                    paid.reversed(),
                    sale.refund(paid.payerId(), paid.payeeId(), micros).micros());
        }
    }

    /** What a seller adds to hours that it has sold at a loss. */
    Sale cover(long suppliedS) {
        return sales().offBill(lease, lease.model + " rental: cover", suppliedS, lease.taxBps);
    }

    /** Returns the amount at the lease's prices that a pocket can pay. */
    long coveredMicros(Sale sale, Flow flow, Held from) {
        return isReturned(flow) ? from.micros() : sale.coveredMicros(flow.payerId(), flow.payeeId(), from.micros());
    }

    /** Charges an amount at the lease's prices, and returns the charge without the part that {@link #payAddedTax} pays. */
    private long book(Sale sale, Flow flow, long micros, long commissionMicros) {
        if (isReturned(flow)) {
            sale.addWithoutSupply(flow.payerId(), micros);
            return micros;
        }
        Gross charge = sale.charge(flow.payerId(), flow.payeeId(), micros);
        sale.add(flow.payerId(), flow.payeeId(), charge, commissionMicros);
        long addedMicros = Math.max(0, charge.micros() - micros);
        addedTaxMicros.merge(flow, addedMicros, Long::sum);
        if (addedMicros > 0 && flow.booking() == Flow.Booking.CHARGE) {
            lease.countAddedTax(addedMicros);
        }
        return charge.micros() - addedMicros;
    }

    /** Returns the tax to keep back from the payee; negative for what is returned to it out of the commission. */
    private long takeTax(Flow flow, long paidMicros, long commissionMicros) {
        return isReturned(flow)
                ? 0
                : sales().providerTax().take(flow.payeeId(), commissionMicros, paidMicros - commissionMicros);
    }

    /** Card money for a related provider goes back to the buyer, so there is no payment to take a share of. */
    private boolean isReturned(Flow flow) {
        return flow.payerId() == flow.payeeId()
                || grid.cardCredit.isRelated(flow.payerId(), flow.payeeId())
                        && grid.cardCredit
                                .funding(lease.contract())
                                .filter(funding -> funding.accountId() == flow.payerId())
                                .isPresent();
    }

    private Sales sales() {
        return outageHours.journal().sales();
    }
}
