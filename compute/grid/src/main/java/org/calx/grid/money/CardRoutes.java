package org.calx.grid.money;

import java.util.Optional;
import java.util.OptionalInt;
import org.calx.grid.internal.state.CardCredit;
import org.calx.grid.internal.state.CardCredit.Funding;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Lease;
import org.calx.model.RejectReason;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.money.Payment;
import org.calx.service.money.Payment.Subject;
import org.calx.service.money.Payments;
import org.calx.support.Money;

/** Sends the payments of leases, with the venue's card account in the place of a buyer who has paid by card. */
record CardRoutes(Grid grid, Payments payments) {
    /** Holds rent from the buyer's card credit. @return false if its cash must pay */
    boolean hold(long leaseId, long micros, PaymentPurpose purpose) {
        Lease lease = grid.leases.find(leaseId).orElseThrow();
        OptionalInt payerId = credit().take(lease, micros);
        // The subject's units mark the hold as one of card money.
        Subject subject = new Subject(Escrow.Kind.LEASE.name(), leaseId, lease.accountId);
        payerId.ifPresent(id -> payments.hold(grid.sql(), subject, id, new Money(micros), purpose));
        return payerId.isPresent();
    }

    /** Books the answer to a hold if it was one of card money. @return the account for which it was held */
    int onHold(Payment hold, RejectReason reason) {
        if (hold.subject().units() == 0) {
            return hold.accountId();
        }
        Lease lease = grid.leases.find(hold.subject().id()).orElseThrow();
        credit().onHold(lease, hold.accountId(), hold.amount().micros(), reason == RejectReason.NONE);
        return lease.accountId;
    }

    /** Pays from what is held for an account: first its card money for this lease, then its cash. */
    void pay(int accountId, int toAccountId, long micros, long reference, PaymentPurpose purpose) {
        Optional<Funding> funding = credit().funding(purpose).filter(found -> found.accountId() == accountId);
        long cardMicros = Math.min(micros, funding.map(Funding::heldMicros).orElse(0L));
        if (cardMicros > 0) {
            // A provider can turn out to be related after the hold. It then gets nothing, or it could cash the card
            // out.
            boolean isReturned = credit().isRelated(accountId, toAccountId);
            int payerId = funding.get().payerId();
            credit().spend(funding.get(), cardMicros, isReturned, purpose);
            if (isReturned) {
                new Bills(grid).cancel(reference, accountId, toAccountId, cardMicros);
            }
            send(payerId, isReturned ? payerId : toAccountId, cardMicros, reference, purpose);
        }
        payCash(accountId, toAccountId, micros - cardMicros, reference, purpose);
    }

    /** Pays an account's own held cash. What another account pays to a buyer by card becomes card credit. */
    void payCash(int accountId, int toAccountId, long micros, long reference, PaymentPurpose purpose) {
        Optional<Funding> payee = micros == 0 || accountId == toAccountId
                ? Optional.empty()
                : credit().funding(purpose).filter(found -> found.accountId() == toAccountId);
        payee.ifPresent(funding -> credit().receive(funding, micros, purpose));
        send(accountId, payee.map(Funding::payerId).orElse(toAccountId), micros, reference, purpose);
    }

    /** Collects a refund. A buyer by card repays from its credit, into which the money went. */
    void claim(int accountId, int toAccountId, long micros, long reference, PaymentPurpose purpose) {
        Optional<Funding> funding = credit().funding(purpose);
        if (funding.filter(found -> found.accountId() == toAccountId).isPresent()
                && credit().isRelated(accountId, toAccountId)) {
            // The buyer has this money back already.
            new Bills(grid).cancel(reference, toAccountId, accountId, -micros);
            return;
        }
        Optional<Funding> debtor = funding.filter(found -> found.accountId() == accountId);
        debtor.ifPresent(found -> credit().receive(found, -micros, purpose));
        int payerId = debtor.map(Funding::payerId).orElse(accountId);
        payments.claim(
                grid.sql(), Subject.of(Escrow.Kind.CLAIM, reference), payerId, toAccountId, new Money(micros), purpose);
    }

    private void send(int accountId, int toAccountId, long micros, long reference, PaymentPurpose purpose) {
        Subject subject = Subject.of(accountId == toAccountId ? Escrow.Kind.RELEASE : Escrow.Kind.PAY, reference);
        payments.pay(grid.sql(), subject, accountId, toAccountId, new Money(micros), purpose);
    }

    private CardCredit credit() {
        return grid.cardCredit;
    }
}
