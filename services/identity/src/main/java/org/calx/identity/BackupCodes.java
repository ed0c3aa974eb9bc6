package org.calx.identity;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.calx.service.Secrets;
import org.calx.service.store.Transaction;

/** Codes of 60 bits that each replace a lost second factor once. The store has only their keyed digests. */
record BackupCodes(Context context) {
    static final List<String> EXAMPLE = List.of("7kq2-m9xd-4hce");

    private static final int COUNT = 10;
    private static final int LENGTH = 12;
    /** Crockford's Base32, which has no letters that look like digits. */
    private static final String ALPHABET = "0123456789abcdefghjkmnpqrstvwxyz";

    /** New codes, in place of the user's others. */
    List<String> create(Transaction transaction, int userId) {
        if (transaction.update("DELETE FROM backup_code WHERE person = ? AND replaced = 0", userId) > 0) {
            new Revocations(context).backupCodesEnded(transaction, userId);
        }
        List<String> codes = Stream.generate(BackupCodes::random).limit(COUNT).toList();
        codes.forEach(
                code -> transaction.update("INSERT INTO backup_code VALUES (?, ?, 0)", userId, digest(userId, code)));
        return codes;
    }

    int count(Transaction transaction, int userId) {
        return (int) transaction.number("SELECT COUNT(*) FROM backup_code WHERE person = ? AND replaced = 0", userId);
    }

    /** Whether the text is meant as a backup code, and not as an authenticator's six digits. */
    static boolean resembles(String code) {
        return plain(code).length() == LENGTH;
    }

    /** Uses a code up. @return whether it was one of the user's */
    boolean use(Transaction transaction, int userId, String code) {
        String delete = "DELETE FROM backup_code WHERE person = ? AND digest = ?";
        boolean isValid = transaction.update(delete + " AND replaced = 0", userId, digest(userId, code)) == 1;
        if (isValid) {
            // Undoing a recovery must not bring it back.
            transaction.update(delete, userId, digest(userId, code));
            new Revocations(context).backupCodesEnded(transaction, userId);
        }
        return isValid;
    }

    private static String random() {
        StringBuilder code = new StringBuilder();
        for (byte random : Secrets.randomBytes(LENGTH)) {
            code.append(ALPHABET.charAt(Math.floorMod(random, ALPHABET.length())));
        }
        return code.toString().replaceAll("(.{4})(?!$)", "$1-");
    }

    private static String plain(String code) {
        return Normalizer.normalize(code, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[\\s\\p{Pd}]", "")
                .replace('o', '0')
                .replaceAll("[il]", "1");
    }

    private String digest(int userId, String code) {
        return context.vault().index("backup code of " + userId, plain(code));
    }
}
