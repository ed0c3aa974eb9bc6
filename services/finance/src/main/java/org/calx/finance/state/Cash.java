package org.calx.finance.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.api.event.ExchangeEvent;
import org.calx.finance.api.Common.Movement;
import org.calx.finance.api.Common.MovementState;
import org.calx.finance.api.Common.Purpose;
import org.calx.finance.api.FinanceErrors;
import org.calx.model.AccountStatus;
import org.calx.model.Currency;
import org.calx.model.RejectReason;

/** Moves money at the exchange, exactly once. A hold may be rejected. A payment is repeated until it is accepted. */
public final class Cash {
    private static final int PAGE = 200;
    private static final String COLUMNS =
            "SELECT id, purpose, document, account, to_account, micros, time_s, state, reason FROM movement WHERE ";

    private final Books books;

    /** What this transaction has collected, by account. The view does not show it yet. */
    private final Map<Integer, Long> collectedMicros = new HashMap<>();

    /**
     * The answer to a hold. Whatever its handler leaves in the pot is returned, so a handler ignores money that comes too late.
     *
     * @param pot empty if the hold was rejected
     */
    public record Held(Purpose purpose, long documentId, int accountId, long units, Pot pot) {
        public boolean isAccepted() {
            return pot.micros() > 0;
        }
    }

    Cash(Books books) {
        this.books = books;
    }

    /** What an account's equity and collateral lack of its margin requirement. */
    public long marginShortfallMicros(int accountId) {
        Currency currency = books.settings.currency();
        return books.venue
                .accounts()
                .find(accountId)
                .map(account -> Math.max(0, account.requirementMicros(currency) - account.coverMicros(currency)))
                .orElse(0L);
    }

    /** Whether assets may leave the account: it is not restricted, frozen or closed. */
    public boolean isActive(int accountId) {
        return books.venue
                .accounts()
                .find(accountId)
                .filter(account -> account.status() == AccountStatus.ACTIVE)
                .isPresent();
    }

    /** @throws ApiException unless the account is {@link #isActive active} @param whose such as "the lender's" */
    public void requireActive(int accountId, String whose) {
        Books.require(isActive(accountId), whose + " account is restricted or frozen");
    }

    /** How much more the account lets the service hold. */
    public long allowanceMicros(int accountId) {
        return books.venue.obligations().holds(accountId).stream()
                .filter(hold -> hold.agentSenderId() == books.runtime.client().senderId()
                        && hold.currency() == books.settings.currency())
                .mapToLong(ExchangeEvent.HoldChanged::allowanceMicros)
                .sum();
    }

    /** What the account could withdraw, by the view. The exchange decides. */
    public long freeMicros(int accountId) {
        Currency currency = books.settings.currency();
        return books.venue
                .accounts()
                .find(accountId)
                .filter(_ -> isActive(accountId))
                .map(account -> Math.min(
                        Math.min(
                                account.balanceMicros(currency)
                                        - account.deferred().heldMicros(currency),
                                account.equityMicros(currency)),
                        account.coverMicros(currency) - account.requirementMicros(currency)))
                .filter(micros -> micros > 0)
                .orElse(0L);
    }

    /** Holds cash for a customer's request. @param units passed on to the answer @throws ApiException if it cannot succeed */
    public void hold(Purpose purpose, long documentId, int accountId, long micros, long units) {
        if (micros > allowanceMicros(accountId)) {
            throw FinanceErrors.NOT_COVERED.because("allow the service to hold " + Money.decimal(micros)
                    + " first; the allowance is " + Money.decimal(allowanceMicros(accountId)));
        }
        if (micros > freeMicros(accountId)) {
            throw FinanceErrors.NOT_COVERED.because("it takes " + Money.decimal(micros)
                    + ", and the account could withdraw " + Money.decimal(freeMicros(accountId)));
        }
        start(purpose, documentId, accountId, 0, micros, units);
    }

    /** Holds as much of a debt as the account can pay. @return whether an answer will come */
    public boolean collect(Purpose purpose, long documentId, int accountId, long micros) {
        long possibleMicros = Math.min(
                Math.min(micros, Money.MAX_MICROS),
                Math.min(allowanceMicros(accountId), freeMicros(accountId))
                        - collectedMicros.getOrDefault(accountId, 0L));
        if (possibleMicros > 0) {
            collectedMicros.merge(accountId, possibleMicros, Long::sum);
            start(purpose, documentId, accountId, 0, possibleMicros, 0);
        }
        return possibleMicros > 0;
    }

    /** Pays out a whole pot. @return how much it had */
    public long pay(Purpose purpose, long documentId, Pot pot, int toAccountId) {
        long micros = pot.micros();
        pot.holds.forEach((account, part) -> start(purpose, documentId, account, toAccountId, part, 0));
        pot.holds.clear();
        return micros;
    }

    private void start(Purpose purpose, long documentId, int accountId, int toAccountId, long micros, long units) {
        long id = books.sql.number("SELECT MAX(id) FROM movement") + 1;
        books.sql.update(
                "INSERT INTO movement VALUES (?, ?, ?, ?, ?, ?, ?, ?, 'SENT', NULL)",
                id,
                purpose.name(),
                documentId,
                accountId,
                toAccountId,
                micros,
                units,
                books.nowS);
        send(id, accountId, toAccountId, micros);
    }

    private void send(long id, int accountId, int toAccountId, long micros) {
        Currency currency = books.settings.currency();
        books.runtime.enqueue(books.sql, Long.toString(id), commands -> {
            if (toAccountId == 0) {
                commands.holdFunds(accountId, micros, currency, id);
            } else {
                commands.payFunds(accountId, toAccountId, micros, currency, id);
            }
        });
    }

    /** Records the exchange's answer. @return the outcome, if the movement is a hold */
    public Optional<Held> answer(long id, RejectReason reason) {
        boolean accepted = reason == RejectReason.NONE;
        books.sql.update(
                "UPDATE movement SET state = ?, reason = ? WHERE id = ?",
                accepted ? "DONE" : "REJECTED",
                accepted ? null : reason.text(),
                id);
        return books.sql.first(
                "SELECT purpose, document, account, units, micros FROM movement WHERE id = ? AND to_account = 0",
                row -> {
                    Pot pot = new Pot();
                    if (accepted) {
                        pot.holds.put(row.getInt(3), row.getLong(5));
                    }
                    return new Held(
                            Purpose.valueOf(row.getString(1)), row.getLong(2), row.getInt(3), row.getLong(4), pot);
                },
                id);
    }

    /** Sends rejected payments again. */
    public void retry() {
        for (Movement payment : rejectedPayments()) {
            books.sql.update("UPDATE movement SET state = 'SENT' WHERE id = ?", payment.id());
            send(
                    payment.id(),
                    payment.fromAccount(),
                    payment.toAccount().orElseThrow(),
                    Money.micros(payment.amount()));
        }
    }

    /** The payments that wait to be sent again. */
    public List<Movement> rejectedPayments() {
        return select("state = 'REJECTED' AND to_account > ? ORDER BY id", 0);
    }

    /** Whether the account's cash is about to change, so that the view and the documents may disagree. */
    public boolean isMoving(int accountId) {
        return books.sql.number(
                        "SELECT COUNT(*) FROM movement WHERE state = 'SENT' AND (account = ? OR to_account = ?) OR state = 'REJECTED' AND to_account = ?",
                        accountId,
                        accountId,
                        accountId)
                > 0;
    }

    /** An account's latest 200 movements below an id, newest first. */
    public List<Movement> of(int accountId, long beforeId) {
        return select(
                "(account = ? OR to_account = ?) AND id < ? ORDER BY id DESC LIMIT ?",
                accountId,
                accountId,
                beforeId,
                PAGE);
    }

    private List<Movement> select(String condition, Object... arguments) {
        return books.sql.query(
                COLUMNS + condition,
                row -> new Movement(
                        row.getLong(1),
                        Purpose.valueOf(row.getString(2)),
                        row.getLong(3),
                        row.getInt(4),
                        Optional.of(row.getInt(5)).filter(payee -> payee != 0),
                        Money.decimal(row.getLong(6)),
                        row.getLong(7),
                        MovementState.valueOf(row.getString(8)),
                        Optional.ofNullable(row.getString(9))),
                arguments);
    }
}
