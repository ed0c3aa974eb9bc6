package org.calx.grid.money;

import org.calx.grid.internal.money.Flow;
import org.calx.grid.internal.money.Held;
import org.calx.grid.internal.money.OutageHours;
import org.calx.grid.internal.money.Posting;
import org.calx.grid.internal.money.Posting.Part;
import org.calx.grid.internal.money.ProviderTax;
import org.calx.grid.internal.money.Sale;
import org.calx.grid.internal.state.Commission;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.model.ProtocolVersion;
import org.calx.service.internal.tax.Gross;

/** Adds a lease's sales to an entry, divided between the buyers of its rent, the seller, and the venue's commission and tax. */
record Proceeds(Grid grid, Bills bills, OutageHours outageHours, Lease lease, Posting posting) {
    /** Pays for usage, or claims a refund if it is negative. The payee pays the commission, and does not get it back with a refund. */
    void payUsage(Sale sale, Flow flow, Held from, long micros) {
        if (micros < 0) {
            refund(sale, flow, -micros);
            return;
        }
        boolean takesFees = grid.runtime.venue().venue().protocolVersion() >= ProtocolVersion.THIN_VENUE.number();
        boolean isReturned = isReturned(flow);
        Commission terms = takesFees && !isReturned ? Commission.of(grid.sql(), lease.contract()) : Commission.NONE;
        long commissionMicros = terms.shareMicros(micros);
        long taxMicros = book(sale, flow, micros, commissionMicros);
        long keptTaxMicros = Math.max(0, taxMicros);
        long returnedTaxMicros = Math.max(0, -taxMicros);
        long outageMicros = outageHours.take(flow.payeeId(), commissionMicros - returnedTaxMicros);
        long ownMicros = micros - commissionMicros - keptTaxMicros;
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
        long taxMicros = book(sale, flow, micros, 0);
        long ownMicros = new SoldRents(grid, bills)
                .divertProceeds(
                        flow.payeeId(),
                        lease.contract(),
                        micros - taxMicros,
                        (investor, part) -> posting.pay(flow, Part.SOLD_RENT, from, investor, part));
        posting.pay(flow, from, ownMicros).pay(flow, Part.TAX, from, Commission.PAYEE_ID, taxMicros);
    }

    /** Claims a payment back from its payee. */
    void refund(Sale sale, Flow paid, long micros) {
        book(sale, paid, -micros, 0);
        posting.owe(paid.reversed(), micros);
    }

    /** What a seller adds to hours that it has sold at a loss. */
    Sale cover(long suppliedS) {
        return Sale.offBill(grid, lease, lease.model + " rental: cover", suppliedS);
    }

    /** Returns the tax to keep back from the payee; negative for what is returned to it out of the commission. */
    private long book(Sale sale, Flow flow, long micros, long commissionMicros) {
        if (isReturned(flow)) {
            sale.addWithoutSupply(flow.payerId(), micros);
            return 0;
        }
        sale.add(flow.payerId(), flow.payeeId(), new Gross(micros), commissionMicros);
        return new ProviderTax(grid).take(flow.payeeId(), commissionMicros, micros - commissionMicros);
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
}
