package org.calx.supervision.service;

import java.util.Collection;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.AccountStatusSet;
import org.calx.api.event.ExchangeEvent.CommandResult;
import org.calx.model.AccountStatus;
import org.calx.model.RejectReason;
import org.calx.service.ServiceRuntime;
import org.calx.service.store.Transaction;

/**
 * Keeps each account at the strictest status that any source demands. A status that somebody else has set counts as a source, so
 * closing a case never lifts an operator's freeze; an operator who lifts a status overrides all sources.
 */
final class Enforcement {
    private static final String OTHERS = "operator";
    private static final System.Logger LOG = System.getLogger(Enforcement.class.getName());

    private final ServiceRuntime runtime;
    private AccountStatusSet lastSet;
    private volatile String failure = "";

    Enforcement(ServiceRuntime runtime) {
        this.runtime = runtime;
    }

    /** @param status active withdraws this source's demand */
    void demand(Transaction transaction, int accountId, String source, AccountStatus status) {
        AccountStatus before = statusOf(transaction, accountId);
        store(transaction, accountId, source, status);
        AccountStatus after = statusOf(transaction, accountId);
        if (after != before) {
            runtime.enqueue(
                    transaction,
                    "account " + accountId + " " + after,
                    commands -> commands.setAccountStatus(accountId, after));
        }
    }

    /** As {@link #demand}, but never less than the source demands already. */
    void tighten(Transaction transaction, int accountId, String source, AccountStatus status) {
        if (status.ordinal()
                > transaction.number(
                        "SELECT status FROM restriction WHERE account = ? AND source = ?", accountId, source)) {
            demand(transaction, accountId, source, status);
        }
    }

    void release(Transaction transaction, String source, Collection<Integer> except) {
        transaction.query("SELECT account FROM restriction WHERE source = ?", row -> row.getInt(1), source).stream()
                .filter(account -> !except.contains(account))
                .forEach(account -> demand(transaction, account, source, AccountStatus.ACTIVE));
    }

    static AccountStatus statusOf(Transaction transaction, int accountId) {
        return AccountStatus.of(
                (int) transaction.number("SELECT MAX(status) FROM restriction WHERE account = ?", accountId));
    }

    void onEvent(Transaction transaction, ExchangeEvent event) {
        if (event instanceof AccountStatusSet set) {
            lastSet = set;
        } else if (event instanceof CommandResult result && lastSet != null) {
            if (result.senderId() != runtime.client().senderId()) {
                transaction.update(
                        "DELETE FROM restriction WHERE account = ? AND status > ?",
                        lastSet.accountId(),
                        lastSet.status().ordinal());
                store(transaction, lastSet.accountId(), OTHERS, lastSet.status());
            }
            lastSet = null;
        }
    }

    void onResult(String tag, CommandResult result) {
        if (result.reason() != RejectReason.NONE) {
            failure = tag + ": " + result.reason();
            LOG.log(System.Logger.Level.ERROR, "The venue did not enforce " + failure);
        }
    }

    /** The last command that the venue rejected; empty if none. */
    String failure() {
        return failure;
    }

    private static void store(Transaction transaction, int accountId, String source, AccountStatus status) {
        transaction.update("DELETE FROM restriction WHERE account = ? AND source = ?", accountId, source);
        if (status != AccountStatus.ACTIVE) {
            transaction.update("INSERT INTO restriction VALUES (?, ?, ?)", accountId, source, status.ordinal());
        }
    }
}
