package org.calx.supervision.audit;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.calx.service.store.Transaction;
import org.calx.supervision.audit.AuditLog.Logged;

/** The entries that older releases stored, each in a row. They stay as they are, and the segments follow them. */
final class RowEntries {
    private static final int PAGE = 2_000;

    private RowEntries() {}

    static long count(Transaction transaction) {
        return transaction.number("SELECT MAX(leaf) + 1 FROM audit_entry");
    }

    static List<Logged> find(Transaction transaction, AuditLog.Key key, long id) {
        return transaction.query(
                "SELECT e.* FROM audit_key k JOIN audit_entry e ON e.leaf = k.leaf WHERE k.kind = ? AND k.id = ?"
                        + " ORDER BY k.leaf",
                row -> logged(transaction, row),
                key.name(),
                id);
    }

    static void read(Transaction transaction, long from, long to, Consumer<Logged> taker) {
        List<Logged> page;
        long next = from;
        do {
            page = transaction.query(
                    "SELECT * FROM audit_entry WHERE leaf >= ? AND leaf < ? ORDER BY leaf LIMIT " + PAGE,
                    row -> logged(transaction, row),
                    next,
                    to);
            page.forEach(taker);
            next = page.isEmpty() ? to : page.getLast().leaf() + 1;
        } while (page.size() == PAGE);
    }

    static List<byte[]> hashes(Transaction transaction, long from, long to) {
        return from >= to
                ? List.of()
                : transaction.query(
                        "SELECT hash FROM audit_entry WHERE leaf >= ? AND leaf < ? ORDER BY leaf",
                        row -> row.getBytes(1),
                        from,
                        to);
    }

    /** A binary search that passes over supervision's own entries, whose number is 0. */
    static Optional<Logged> ofEvent(Transaction transaction, long sequence) {
        long low = 0;
        long high = count(transaction);
        while (low < high) {
            long middle = low + (high - low) / 2;
            long leaf = middle;
            long found = 0;
            while (found == 0 && leaf < high) {
                found = get(transaction, leaf++)
                        .map(logged -> Long.parseLong(logged.entry().fields().get("eventSequence")))
                        .orElse(0L);
            }
            if (found != 0 && found == sequence) {
                return get(transaction, leaf - 1);
            } else if (found == 0 || found > sequence) {
                high = middle;
            } else {
                low = leaf;
            }
        }
        return Optional.empty();
    }

    /** @return the number of rows changed */
    static int erase(Transaction transaction, int accountId) {
        List<Logged> entries = find(transaction, AuditLog.Key.PERSON, accountId);
        entries.forEach(logged -> transaction.update(
                "UPDATE audit_entry SET body = ? WHERE leaf = ?",
                logged.entry()
                        .disclosing(name -> !PersonalField.NAMES.contains(name))
                        .bytes(),
                logged.leaf()));
        transaction.update("DELETE FROM audit_key WHERE kind = ? AND id = ?", AuditLog.Key.PERSON.name(), accountId);
        return entries.size();
    }

    private static Optional<Logged> get(Transaction transaction, long leaf) {
        return transaction.first("SELECT * FROM audit_entry WHERE leaf = ?", row -> logged(transaction, row), leaf);
    }

    private static Logged logged(Transaction transaction, ResultSet row) throws SQLException {
        long leaf = row.getLong("leaf");
        Entry entry = new Entry(PackedEntries.unpack(SealedEntries.open(transaction, leaf, row.getBytes("body"))));
        return new Logged(leaf, row.getString("kind"), entry, row.getBytes("hash"));
    }
}
