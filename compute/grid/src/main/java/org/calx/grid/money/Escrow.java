package org.calx.grid.money;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.calx.grid.internal.money.PaymentCause;
import org.calx.grid.internal.money.PaymentCause.Purpose;
import org.calx.grid.internal.state.CloseOut;
import org.calx.grid.state.Account;
import org.calx.grid.state.Grid;
import org.calx.model.RejectReason;
import org.calx.service.account.PaymentPurpose;
import org.calx.service.internal.facts.PaymentLinks;
import org.calx.service.money.Payment;
import org.calx.service.money.Payment.Subject;
import org.calx.service.money.Payments;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/** The grid's {@link Payments}, and who learns the outcome of each kind of hold. */
public final class Escrow {
    private static final long RETRY_S = 60;

    private final Grid grid;
    private final Payments payments;
    private final CardRoutes routes;
    private final Map<Kind, BiConsumer<Movement, RejectReason>> listeners = new EnumMap<>(Kind.class);
    private boolean hasAnswers;
    private long retryAtS;

    /** What a movement is. All but the first two are holds. */
    public enum Kind {
        PAY,
        RELEASE,
        LEASE,
        BOND,
        CERTIFICATES,
        /** Collects a debt: holds until that succeeds, and then pays. */
        CLAIM,
        ORDER,
        CONVERSION,
        CREDITS,
        CONTRACT
    }

    /** @param rejected whether the exchange has rejected it before */
    public record Movement(
            long id, Kind kind, int accountId, int toAccountId, long micros, long reference, boolean rejected) {}

    /** Moves the money of this grid. */
    public Escrow(Grid grid) {
        this.grid = grid;
        payments = new Payments(grid.runtime, grid.settings.currency(), grid::realS, Payments.Reference.SUBJECT);
        routes = new CardRoutes(grid, payments);
    }

    /** Sets who learns the outcome of a kind of hold, inside a transaction. */
    public void onAnswer(Kind kind, BiConsumer<Movement, RejectReason> listener) {
        listeners.put(kind, listener);
    }

    /** Asks the exchange to hold an account's cash, or a lease's rent from card credit. A hold of 0 succeeds. */
    public void hold(Kind kind, int accountId, long micros, long reference) {
        PaymentCause cause =
                switch (kind) {
                    case BOND -> PaymentCause.BOND;
                    case ORDER -> PaymentCause.ofBid(reference);
                    case CERTIFICATES -> PaymentCause.ofLease(reference, Purpose.CERTIFICATES);
                    case CREDITS -> PaymentCause.ofLease(reference, Purpose.CARBON_CREDITS);
                    default -> PaymentCause.ofLease(reference, Purpose.RENT);
                };
        if (kind != Kind.LEASE || !routes.hold(reference, micros, cause.describe())) {
            payments.hold(grid.sql(), Subject.of(kind, reference), accountId, new Money(micros), cause.describe());
        }
    }

    /** Asks the exchange to hold an account's cash for the subject of a cause. */
    public void hold(Kind kind, int accountId, long micros, PaymentCause cause) {
        payments.hold(grid.sql(), Subject.of(kind, cause.subjectId()), accountId, new Money(micros), cause.describe());
    }

    /** Returns held cash, and stores why. */
    public void release(int accountId, long micros, PaymentCause cause) {
        pay(accountId, accountId, micros, cause);
    }

    /** Returns held cash. */
    public void release(int accountId, long micros, long reference) {
        pay(accountId, accountId, micros, reference);
    }

    /** Pays held cash, and stores why. */
    public void pay(int accountId, int toAccountId, long micros, PaymentCause cause) {
        pay(accountId, toAccountId, micros, cause.subjectId(), cause.describe());
    }

    /** Pays held cash; to its own account, that is a release. */
    public void pay(int accountId, int toAccountId, long micros, long reference) {
        pay(accountId, toAccountId, micros, reference, PaymentPurpose.UNKNOWN);
    }

    private void pay(int accountId, int toAccountId, long micros, long reference, PaymentPurpose purpose) {
        routes.pay(accountId, toAccountId, Math.max(0, micros), reference, purpose);
    }

    /** Pays cash that is not held yet. The payer sells nothing while the exchange rejects the hold. */
    public void claim(int accountId, int toAccountId, long micros, long reference) {
        claim(accountId, toAccountId, micros, reference, PaymentPurpose.UNKNOWN);
    }

    void claim(int accountId, int toAccountId, long micros, PaymentCause cause) {
        claim(accountId, toAccountId, micros, cause.subjectId(), cause.describe());
    }

    private void claim(int accountId, int toAccountId, long micros, long reference, PaymentPurpose purpose) {
        if (micros <= 0 || accountId == toAccountId) {
            return;
        }
        Account debtor = grid.account(accountId);
        if (debtor.closeOut != null && grid.cardCredit.funding(purpose).isEmpty()) {
            grid.changed(debtor).closeOut.debtsMicros.merge(toAccountId, micros, Long::sum);
        } else {
            routes.claim(accountId, toAccountId, micros, reference, purpose);
        }
    }

    /** The claims that the exchange has rejected. */
    public List<Payment> unpaidClaims() {
        return payments.stuck(grid.sql()).stream()
                .filter(payment -> payment.step() == Payment.Step.CLAIM)
                .toList();
    }

    /** Moves the rejected claims on a declared defaulter to its close-out, where they wait for their rank. */
    public void fileClaims(Account debtor) {
        for (Payment claim : unpaidClaims()) {
            if (claim.accountId() == debtor.accountId
                    && !isCardMoney(claim)
                    && payments.withdrawClaim(grid.sql(), claim.id())) {
                grid.changed(debtor).owedMicros -= claim.amount().micros();
                debtor.closeOut.debtsMicros.merge(
                        claim.toAccountId(), claim.amount().micros(), Long::sum);
            }
        }
    }

    /** The estate pays in cash, so a claim on card money stays outside it, and outlasts the default. */
    private boolean isCardMoney(Payment claim) {
        return PaymentLinks.purposeOf(grid.sql(), claim.id())
                .flatMap(grid.cardCredit::funding)
                .isPresent();
    }

    /** Nets a payment to a declared defaulter against what that owes the payer, and returns what is left to pay. */
    long setOff(int payerId, int payeeId, long micros) {
        CloseOut closeOut = grid.account(payeeId).closeOut;
        if (closeOut == null || closeOut.isDone || micros == 0) {
            return micros;
        }
        grid.changed(grid.account(payeeId));
        long nettedMicros = Math.min(micros, closeOut.debtsMicros.getOrDefault(payerId, 0L));
        closeOut.debtsMicros.merge(payerId, -nettedMicros, Long::sum);
        closeOut.receiptsMicros.merge(payerId, micros - nettedMicros, Long::sum);
        return micros - nettedMicros;
    }

    /** Stores the exchange's answer. It touches nothing in memory, as answers also arrive while a new process catches up. */
    public void answer(Transaction transaction, long movementId, RejectReason reason) {
        payments.answerLater(transaction, movementId, reason);
        // Nothing waits for the answer to a payment or a release, so it gets no commit of its own.
        hasAnswers |=
                transaction.number("SELECT COUNT(*) FROM calx_payment WHERE id = ? AND step <> 'PAY'", movementId) > 0;
    }

    /** Looks for answers that an earlier process has stored. */
    public void resume() {
        hasAnswers = true;
    }

    /** How many payments wait to be sent again. */
    public long rejected() {
        return payments.stuck(grid.sql()).size();
    }

    /** What moves the money. */
    public Payments payments() {
        return payments;
    }

    /** Acts on stored answers, and repeats what was rejected once a minute. @return work done */
    public int doWork() {
        if (!hasAnswers && grid.realS() < retryAtS) {
            return 0;
        }
        hasAnswers = false;
        retryAtS = grid.realS() + RETRY_S;
        return grid.transact(() -> {
            payments.takeAnswers(grid.sql()).forEach(this::act);
            payments.retry(grid.sql());
            return 1;
        });
    }

    private void act(Payment payment) {
        Kind kind = Kind.valueOf(payment.subject().purpose());
        long micros = payment.amount().micros();
        long reference = payment.subject().id();
        if (kind == Kind.CLAIM) {
            // The debt counts from the first rejection until the hold is accepted.
            if (payment.isDone() ? payment.rejections() > 0 : payment.rejections() == 1) {
                grid.changed(grid.account(payment.accountId())).owedMicros += payment.isDone() ? -micros : micros;
            }
            if (payment.isDone()) {
                PaymentPurpose purpose =
                        PaymentLinks.purposeOf(grid.sql(), payment.id()).orElse(PaymentPurpose.UNKNOWN);
                routes.payCash(payment.accountId(), payment.toAccountId(), micros, reference, purpose);
            }
        } else if (listeners.containsKey(kind)) {
            RejectReason reason = payment.isDone() ? RejectReason.NONE : RejectReason.valueOf(payment.reason());
            int accountId = routes.onHold(payment, reason);
            listeners
                    .get(kind)
                    .accept(new Movement(payment.id(), kind, accountId, 0, micros, reference, false), reason);
        }
    }
}
