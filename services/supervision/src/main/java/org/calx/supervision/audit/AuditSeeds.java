package org.calx.supervision.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.calx.service.Secrets;
import org.calx.service.store.Transaction;

/**
 * The secrets from which salts and persons' keys follow, so that a store that has gone back builds the same tree from the same events.
 * They are sealed and stored like persons' keys, under numbers that no account has.
 */
final class AuditSeeds {
    private static final long SALTS = -1;
    private static final long PERSONS = -2;

    private AuditSeeds() {}

    /** The seed of all salts. Both seeds are drawn before the first entry, so that no later loss can take them. */
    static byte[] ofSalts(Transaction transaction) {
        seed(transaction, PERSONS);
        return seed(transaction, SALTS);
    }

    /** The key of the salts that follow a tree. Two histories that have parted share none from their next block on. */
    static byte[] saltKey(byte[] seed, byte[] root) {
        return derive(seed, root);
    }

    /** A new person's key. Its seed is replaced by a hash of itself, so nothing that stays in the store gives an erased key again. */
    static byte[] nextPersonKey(Transaction transaction, long accountId) {
        byte[] seed = seed(transaction, PERSONS);
        transaction.update(
                "UPDATE audit_person SET secret = ? WHERE account = ?",
                PersonKeys.SECRET.seal(transaction, derive(seed, "next".getBytes(UTF_8)), PERSONS),
                PERSONS);
        return derive(seed, ("key of " + accountId).getBytes(UTF_8));
    }

    private static byte[] seed(Transaction transaction, long number) {
        return PersonKeys.find(transaction, number)
                .map(PersonKeys.PersonKey::secret)
                .orElseGet(() -> PersonKeys.add(transaction, number, 0, Secrets.randomBytes(Salts.KEY_BYTES)));
    }

    /** Half of a SHA-256, which unlike a whole one cannot be extended. */
    private static byte[] derive(byte[] seed, byte[] purpose) {
        return Arrays.copyOf(
                Sha256.of(ByteBuffer.allocate(seed.length + purpose.length)
                        .put(seed)
                        .put(purpose)
                        .array()),
                Salts.KEY_BYTES);
    }
}
