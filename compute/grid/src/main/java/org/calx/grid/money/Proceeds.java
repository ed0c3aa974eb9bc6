package org.calx.grid.money;

import org.calx.grid.internal.money.PaymentCause;
import org.calx.grid.internal.money.PaymentCause.Purpose;
import org.calx.grid.internal.money.Sale;
import org.calx.grid.internal.state.Commission;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.model.ProtocolVersion;

/** Divides a lease's payments from held cash between the seller, the buyers of its rent, and the venue's commission and tax. */
record Proceeds(Grid grid, Escrow escrow, Bills bills, Lease lease) {
    /** Pays for usage, or claims a refund if it is negative. The payee pays the commission, and does not get it back with a refund. */
    void payUsage(Sale sale, int payer, int payee, long micros, PaymentCause cause) {
        if (micros < 0) {
            refund(sale, payer, payee, -micros, cause);
        }
        if (micros <= 0) {
            return;
        }
        boolean takesFees = grid.runtime.venue().venue().protocolVersion() >= ProtocolVersion.THIN_VENUE.number();
        boolean isReturned = isReturned(payer, payee, cause);
        Commission terms = takesFees && !isReturned ? Commission.of(grid.sql(), lease.contract()) : Commission.NONE;
        long commissionMicros = terms.shareMicros(micros);
        long taxMicros = book(sale, payer, payee, micros, commissionMicros, cause);
        long netMicros = micros - commissionMicros - taxMicros;
        if (!isReturned || payer == payee) {
            netMicros = new SoldRents(grid, bills)
                    .divert(lease, payee, netMicros, (investor, part) -> escrow.pay(payer, investor, part, cause));
        }
        escrow.pay(payer, payee, netMicros, cause);
        new Earnings(grid).takeCommission(payee, cause, micros, commissionMicros);
        payVenue(payer, commissionMicros + Math.min(0, taxMicros), Purpose.COMMISSION, cause);
        payVenue(payer, taxMicros, Purpose.TAX, cause);
    }

    /** Pays a release fee, which has no commission. */
    void payFee(Sale sale, int payer, int payee, long micros, PaymentCause cause) {
        long taxMicros = book(sale, payer, payee, micros, 0, cause);
        long restMicros = new SoldRents(grid, bills)
                .divertProceeds(
                        payee,
                        lease.contract(),
                        micros - taxMicros,
                        (investor, part) -> escrow.pay(payer, investor, part, cause));
        escrow.pay(payer, payee, restMicros, cause);
        payVenue(payer, taxMicros, Purpose.TAX, cause);
        bills.earn(payee, micros);
    }

    /** Claims a payment back from its payee. */
    void refund(Sale sale, int payer, int payee, long micros, PaymentCause cause) {
        book(sale, payer, payee, -micros, 0, cause);
        escrow.claim(payee, payer, micros, cause);
    }

    /** What a seller adds to hours that it has sold at a loss. */
    Sale cover(long suppliedS) {
        return Sale.offBill(grid, lease, lease.model + " rental: cover", suppliedS);
    }

    /** Returns the tax to keep back from the payee; negative for what is returned to it out of the commission. */
    private long book(Sale sale, int payer, int payee, long micros, long commissionMicros, PaymentCause cause) {
        if (isReturned(payer, payee, cause)) {
            sale.addWithoutSupply(payer, micros);
            return 0;
        }
        sale.add(payer, payee, micros, commissionMicros);
        return new Earnings(grid).keepTax(payee, commissionMicros, micros - commissionMicros);
    }

    /** Card money for a related provider goes back to the buyer, so there is no payment to take a share of. */
    private boolean isReturned(int payer, int payee, PaymentCause cause) {
        return payer == payee
                || grid.cardCredit.isRelated(payer, payee)
                        && grid.cardCredit
                                .funding(cause.describe())
                                .filter(funding -> funding.accountId() == payer)
                                .isPresent();
    }

    private void payVenue(int payer, long micros, Purpose purpose, PaymentCause cause) {
        if (micros > 0) {
            escrow.pay(
                    payer,
                    Commission.PAYEE_ID,
                    micros,
                    PaymentCause.ofLease(lease.id, purpose).during(cause.fromS(), cause.toS(), 0));
        }
    }
}
