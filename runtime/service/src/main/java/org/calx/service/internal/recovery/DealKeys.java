package org.calx.service.internal.recovery;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.service.store.Transaction;

/** Finds the key of the deal to which a command or a lost movement belongs. */
record DealKeys(RecoveryHost host, DealHooks hooks, Transaction sql) {
    /** Returns the id of the payment behind a command in the outbox; 0 if it is none. */
    static long paymentId(String tag) {
        return tag.matches("[0-9]{1,18}") ? Long.parseLong(tag) : 0;
    }

    /** Returns the key of a command in the outbox. */
    String ofCommand(String tag, CashCommand cash) {
        return hooks.sharesReferences() && !hasUnnamed(cash)
                ? host.dealOf(sql, paymentId(tag)).orElseGet(() -> ofReference(cash))
                : ofReference(cash);
    }

    /**
     * Returns the key of each lost movement, in the same order. If one with a shared reference has no name, as in the log of an earlier
     * release, all with that reference keep one key. Otherwise a repeated payment would be set off against only a part of them.
     */
    List<String> ofMoves(List<NamedMove> moves) {
        Set<Long> unnamed = moves.stream()
                .filter(move -> hooks.sharesReferences()
                        && (nameOf(move).isEmpty() || hasUnnamed(move.noted().cash())))
                .map(move -> move.noted().cash().reference())
                .collect(Collectors.toSet());
        return moves.stream()
                .map(move -> nameOf(move)
                        .filter(_ -> !unnamed.contains(move.noted().cash().reference()))
                        .orElseGet(() -> ofReference(move.noted().cash())))
                .toList();
    }

    private Optional<String> nameOf(NamedMove move) {
        Optional<String> noted = move.run().map(EntryNote.Run::deal);
        if (hooks.sharesReferences()) {
            return noted.or(() -> ofUnfinishedPayment(move.noted().cash()));
        }
        return noted.filter(_ -> hooks.notesPayments());
    }

    /** A payment that is sent again has no new note, but the store still has it. */
    private Optional<String> ofUnfinishedPayment(CashCommand cash) {
        return host.dealOf(
                sql,
                sql.number(
                        "SELECT id FROM calx_payment WHERE (state = 'SENT' OR retry_s > 0) AND document = ? AND account + 0 = ? ORDER BY time_s",
                        cash.reference(),
                        cash.accountId()));
    }

    private boolean hasUnnamed(CashCommand cash) {
        String key = DealHooks.ofReference(cash.reference());
        return new OpenItems(sql).find(Recovery.PAYMENTS, key).isPresent()
                || !new DealBalances(sql, key).all().isEmpty();
    }

    private String ofReference(CashCommand cash) {
        return hooks.notesPayments()
                ? host.dealOf(sql, cash.reference()).orElse(DealBalances.ofAccount(cash.accountId()))
                : DealHooks.ofReference(cash.reference());
    }
}
