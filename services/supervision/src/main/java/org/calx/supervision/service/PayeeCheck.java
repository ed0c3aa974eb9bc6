package org.calx.supervision.service;

import java.util.List;
import java.util.Optional;
import org.calx.api.event.ExchangeEvent.WithdrawalChanged;
import org.calx.model.AccountStatus;
import org.calx.service.store.Transaction;

/**
 * Checks that a withdrawal goes to a bank account that its customer has declared. Until identity answers, the account is restricted. That
 * restriction names the withdrawal and its address, so the check survives a restart.
 */
record PayeeCheck(IdentityLookup identity, Enforcement enforcement, Cases cases) {
    private static final String SOURCE = "the pending check of withdrawal ";
    private static final String TO = " to ";
    private static final int MAX_RETRIES_AT_ONCE = 20;

    private record Held(int accountId, String source) {}

    /** False also if the answer must wait for {@link #retry}. */
    boolean isToThirdParty(Transaction transaction, WithdrawalChanged withdrawal) {
        Optional<Boolean> verdict = isUndeclared(transaction, withdrawal.accountId(), withdrawal.address());
        if (verdict.isEmpty()) {
            String source = SOURCE + withdrawal.withdrawalId() + TO + withdrawal.address();
            enforcement.demand(transaction, withdrawal.accountId(), source, AccountStatus.RESTRICTED);
        }
        return verdict.orElse(false);
    }

    /**
     * Completes the checks that wait. A case takes over before a restriction ends, so that nothing is paid in between.
     *
     * @return whether more may be waiting
     */
    boolean retry(Transaction transaction) {
        List<Held> waiting = transaction.query(
                "SELECT account, source FROM restriction WHERE source LIKE ? ORDER BY account, source LIMIT ?",
                row -> new Held(row.getInt(1), row.getString(2)),
                SOURCE + "%",
                MAX_RETRIES_AT_ONCE);
        for (Held held : waiting) {
            String[] idAndAddress = held.source.substring(SOURCE.length()).split(TO, 2);
            Optional<Boolean> verdict = isUndeclared(transaction, held.accountId, idAndAddress[1]);
            if (verdict.isEmpty()) {
                return true;
            }
            if (verdict.get()) {
                String summary = "Withdrawal " + idAndAddress[0] + " is going to an undeclared bank account.";
                cases.raise(transaction, held.accountId, "third_party_account", summary, AccountStatus.RESTRICTED);
            }
            enforcement.demand(transaction, held.accountId, held.source, AccountStatus.ACTIVE);
        }
        return !waiting.isEmpty();
    }

    /** The last approved application counts while a change waits. An account that has never applied is not checked. */
    private Optional<Boolean> isUndeclared(Transaction transaction, int accountId, String logged) {
        if (Customers.find(transaction, accountId).isEmpty()) {
            return Optional.of(false);
        }
        return Identities.lastApproved(transaction, accountId)
                .map(own -> identity.bankAddress(logged).map(address -> !own.owns(address)))
                .orElse(Optional.of(true));
    }
}
