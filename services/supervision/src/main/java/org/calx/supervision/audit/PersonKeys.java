package org.calx.supervision.audit;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.calx.service.store.PersonalColumn;
import org.calx.service.store.Transaction;

/** Each account's key for its {@link PersonalField}s. An instance remembers those that new entries need. */
final class PersonKeys {
    static final PersonalColumn SECRET = new PersonalColumn("audit_person", "secret", "account");
    private static final int MAX_REMEMBERED = 100_000;

    /** @param firstLeaf entries before it had another key, which has been erased */
    record PersonKey(long firstLeaf, byte[] secret) {}

    private final Map<Long, Optional<byte[]>> remembered = new HashMap<>();
    private long erasedAccounts = -1;
    private boolean mayBeStale = true;

    /** Says that a statement runs, which may be an erasure. */
    void onStatement() {
        mayBeStale = true;
    }

    /** The key for an event of the exchange. An erased account has none, since state images repeat what has been erased. */
    Optional<byte[]> forEvent(Transaction transaction, long accountId, long leaf) {
        if (mayBeStale) {
            long count = transaction.number("SELECT COUNT(*) FROM audit_erased");
            if (count != erasedAccounts || remembered.size() > MAX_REMEMBERED) {
                remembered.clear();
            }
            erasedAccounts = count;
        }
        Optional<byte[]> key = remembered.get(accountId);
        if (key == null) {
            key = isErased(transaction, accountId)
                    ? Optional.empty()
                    : Optional.of(findOrCreate(transaction, accountId, leaf));
            remembered.put(accountId, key);
        }
        // None of the statements above has erased anything.
        mayBeStale = false;
        return key;
    }

    /** The key for what an officer writes. After an erasure that is new, and goes with the next erasure. */
    static byte[] findOrCreate(Transaction transaction, long accountId, long leaf) {
        return find(transaction, accountId)
                .map(PersonKey::secret)
                .orElseGet(() -> add(transaction, accountId, leaf, AuditSeeds.nextPersonKey(transaction, accountId)));
    }

    static byte[] add(Transaction transaction, long accountId, long leaf, byte[] secret) {
        transaction.update(
                "INSERT INTO audit_person VALUES (?, ?, ?)",
                accountId,
                leaf,
                SECRET.seal(transaction, secret, accountId));
        return secret;
    }

    static Optional<PersonKey> find(Transaction transaction, long accountId) {
        return transaction.first(
                "SELECT first_leaf, secret FROM audit_person WHERE account = ?",
                row -> new PersonKey(row.getLong(1), SECRET.open(transaction, row.getBytes(2), accountId)),
                accountId);
    }

    static boolean isErased(Transaction transaction, long accountId) {
        return transaction.number("SELECT COUNT(*) FROM audit_erased WHERE account = ?", accountId) > 0;
    }

    static void erase(Transaction transaction, int accountId) {
        transaction.update("DELETE FROM audit_person WHERE account = ?", accountId);
        transaction.update("INSERT INTO audit_erased VALUES (?) ON CONFLICT DO NOTHING", accountId);
    }

    static void sealAll(Transaction transaction) {
        SECRET.sealAll(transaction);
    }
}
