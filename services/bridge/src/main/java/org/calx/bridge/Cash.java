package org.calx.bridge;

import java.util.List;
import org.calx.bridge.api.Shapes.Kind;
import org.calx.bridge.api.Shapes.State;
import org.calx.model.AccountStatus;
import org.calx.model.RejectReason;
import org.calx.service.ServiceRuntime;
import org.calx.view.AccountView;

/**
 * Moves a transfer's cash at the exchange, exactly once. The bridge cannot create or destroy cash: it pays deposits from its own account and
 * pays withdrawals into it, through holds. A transfer has at most one command in flight, which its state names.
 */
record Cash(ServiceRuntime runtime, Settings settings) {
    private static final long RETRY_S = 30;

    /** Puts a transfer into the state holding, paying or returning, and sends that state's command. */
    Transfer start(Book book, Transfer t, State state) {
        int payer = t.kind == Kind.DEPOSIT ? settings.accountId() : t.accountId;
        int payee =
                switch (t.kind) {
                    case DEPOSIT -> t.accountId;
                    case LOCK -> t.toAccountId;
                    default -> settings.accountId();
                };
        runtime.enqueue(book.sql(), Long.toString(t.id), commands -> {
            switch (state) {
                case HOLDING -> commands.holdFunds(payer, t.micros, settings.currency(), t.id);
                case PAYING -> commands.payFunds(payer, payee, t.micros, settings.currency(), t.id);
                default -> commands.releaseFunds(payer, t.micros, settings.currency(), t.id);
            }
        });
        t.retryS = 0;
        return book.move(t, state, t.note);
    }

    /** Takes the exchange's answer. Only a customer's hold fails for good; anything else is owed, and is sent again. */
    void onResult(Book book, Transfer t, RejectReason reason) {
        if (reason != RejectReason.NONE) {
            if (t.state == State.HOLDING && t.kind != Kind.DEPOSIT) {
                book.move(t, State.REJECTED, reason.text());
            } else {
                t.retryS = book.nowS() + RETRY_S;
                book.move(
                        t,
                        t.state,
                        (t.state == State.HOLDING ? "waits for the bridge's own account: " : "") + reason.text());
            }
        } else if (t.state == State.PAYING) {
            book.move(t, State.DONE, null);
        } else if (t.state == State.RETURNING) {
            book.move(t, State.RETURNED, t.note);
        } else if (t.kind == Kind.DEPOSIT) {
            start(book, t, State.PAYING);
        } else {
            book.move(t, t.kind == Kind.LOCK ? State.LOCKED : State.SENDING, null);
        }
    }

    /** Refunds expired locks, and repeats rejected commands. @return how many */
    int doDue(Book book) {
        List<Transfer> due = book.select("due_s > 0 AND due_s <= ? ORDER BY id LIMIT 256", book.nowS());
        due.forEach(t -> start(book, t, t.state == State.LOCKED ? State.RETURNING : t.state));
        return due.size();
    }

    /** An account's status; closed if there is no such account. */
    AccountStatus status(long accountId) {
        return accountId < 1 || accountId > Integer.MAX_VALUE
                ? AccountStatus.CLOSED
                : runtime.venue()
                        .accounts()
                        .find((int) accountId)
                        .map(AccountView::status)
                        .orElse(AccountStatus.CLOSED);
    }
}
