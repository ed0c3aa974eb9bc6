package org.calx.service.facts;

import java.util.List;
import org.calx.service.account.HeldCashMove;
import org.calx.service.facts.PaymentLinks.LinkedLeg;
import org.calx.service.store.Transaction;
import org.jspecify.annotations.NullMarked;

/**
 * Links holds and payments to their legs in the journal. The journal's index of deals lists such an entry under the kind
 * {@code payment} too, with the payment's number, and for no account.
 */
@NullMarked
public record PaymentLegs(Transaction sql) {
    private static final String LINK = "INSERT INTO calx_deal_entry SELECT 'payment', ";
    private static final String LINKED = " FROM calx_deal_entry WHERE deal_kind = 'payment' AND ";

    /** Links an entry to the payments that it has just ordered, which are in the order of its legs. */
    public void linkLastPayments(long entryId, int count) {
        sql.update(LINK + "id, -1, ? FROM calx_payment ORDER BY id DESC LIMIT ?", entryId, count);
    }

    /** Links an entry to the hold that the exchange has just accepted. */
    public void linkLastHold(long entryId) {
        sql.update(
                LINK + "payment, -1, ? FROM calx_payment_link"
                        + " WHERE posted_event = (SELECT MAX(posted_event) FROM calx_payment_link)",
                entryId);
    }

    /** Returns all legs of a hold, or the one leg of a payment. It is empty unless linked legs add up to the movement. */
    public List<LinkedLeg> of(long paymentId, HeldCashMove move) {
        long entryId = sql.number("SELECT MIN(entry)" + LINKED + "deal_number = ?", paymentId);
        List<LinkedLeg> legs =
                move.kind() == HeldCashMove.Kind.HOLD ? legs(entryId, "to", "from") : paidLeg(entryId, paymentId);
        return legs.stream().mapToLong(LinkedLeg::micros).sum() == move.micros() ? legs : List.of();
    }

    /** It counts from the end, since the entry of a collected debt is also linked to the hold before its payment. */
    private List<LinkedLeg> paidLeg(long entryId, long paymentId) {
        List<LinkedLeg> legs = legs(entryId, "from", "to");
        long laterPayments = sql.number(
                "SELECT COUNT(*)" + LINKED + "deal_number > ? AND deal_number < ? AND entry = ?",
                paymentId,
                paymentId + legs.size(),
                entryId);
        return legs.reversed().stream().skip(laterPayments).limit(1).toList();
    }

    /** An entry's legs that have held cash on one side and free cash on the other. */
    private List<LinkedLeg> legs(long entryId, String heldSide, String freeSide) {
        return sql.query(
                "SELECT type, purpose, " + heldSide + "_pocket, micros FROM calx_leg JOIN calx_entry ON id = entry"
                        + " WHERE entry = ? AND " + heldSide + "_kind IS NOT NULL AND " + freeSide
                        + "_kind IS NULL ORDER BY line",
                row -> new LinkedLeg(entryId, row.getString(1), row.getString(2), row.getString(3), row.getLong(4)),
                entryId);
    }
}
