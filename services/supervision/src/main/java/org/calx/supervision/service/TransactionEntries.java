package org.calx.supervision.service;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;

/** Finds the entries of a line of an account's activity by its event's number. */
final class TransactionEntries {
    private static final String POSTED = "Posted";
    private static final String HOLD = "HoldChanged";

    /** Other events may name an account and still show another's business. */
    private static final Set<String> KINDS = Set.of(POSTED, HOLD, "PositionChanged", "PositionMoved");

    private TransactionEntries() {}

    /** Empty unless the event moved this account's cash or position. The log has held cash in two entries: whose it is, and how much moved. */
    static List<AuditLog.Logged> of(Transaction sql, long sequence, int accountId) {
        AuditLog.Logged entry = AuditLog.ofEvent(sql, sequence)
                .filter(found -> KINDS.contains(found.kind()) && AuditMethods.names(found, accountId))
                .orElse(null);
        if (entry == null) {
            return List.of();
        }
        Optional<AuditLog.Logged> other = Optional.empty();
        if (HOLD.equals(entry.kind())) {
            other = AuditLog.ofEvent(sql, sequence + 1).filter(TransactionEntries::movesHeldCash);
        } else if (movesHeldCash(entry)) {
            other = AuditLog.ofEvent(sql, sequence - 1)
                    .filter(hold -> HOLD.equals(hold.kind()) && AuditMethods.names(hold, accountId));
        }
        return Stream.concat(Stream.of(entry), other.stream())
                .sorted(Comparator.comparingLong(AuditLog.Logged::leaf))
                .toList();
    }

    private static boolean movesHeldCash(AuditLog.Logged logged) {
        return POSTED.equals(logged.kind())
                && logged.entry().fields().get("kind").startsWith("HOLD");
    }
}
