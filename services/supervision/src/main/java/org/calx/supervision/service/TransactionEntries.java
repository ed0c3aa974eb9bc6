package org.calx.supervision.service;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog;

/** Finds the entries of a line of an account's activity by its event's number. The log is in that order, so it needs no index. */
final class TransactionEntries {
    private static final String POSTED = "Posted";
    private static final String HOLD = "HoldChanged";

    /** Other events may name an account and still show another's business. */
    private static final Set<String> KINDS = Set.of(POSTED, HOLD, "PositionChanged", "PositionMoved");

    private TransactionEntries() {}

    /** Empty unless the event moved this account's cash or position. The log has held cash in two entries: whose it is, and how much moved. */
    static List<AuditLog.Logged> of(Transaction sql, long sequence, int accountId) {
        AuditLog.Logged entry = find(sql, sequence)
                .filter(found -> KINDS.contains(found.kind()) && AuditMethods.names(found, accountId))
                .orElse(null);
        if (entry == null) {
            return List.of();
        }
        Optional<AuditLog.Logged> other = Optional.empty();
        if (HOLD.equals(entry.kind())) {
            other = find(sql, sequence + 1).filter(TransactionEntries::movesHeldCash);
        } else if (movesHeldCash(entry)) {
            other = find(sql, sequence - 1)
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

    /** A binary search that passes over supervision's own entries, whose number is 0. */
    private static Optional<AuditLog.Logged> find(Transaction sql, long sequence) {
        long low = 0;
        long high = AuditLog.size(sql);
        while (low < high) {
            long middle = low + (high - low) / 2;
            long leaf = middle;
            long found = 0;
            while (found == 0 && leaf < high) {
                found = AuditLog.get(sql, leaf++)
                        .map(logged -> Long.parseLong(logged.entry().fields().get("eventSequence")))
                        .orElse(0L);
            }
            if (found != 0 && found == sequence) {
                return AuditLog.get(sql, leaf - 1);
            } else if (found == 0 || found > sequence) {
                high = middle;
            } else {
                low = leaf;
            }
        }
        return Optional.empty();
    }
}
