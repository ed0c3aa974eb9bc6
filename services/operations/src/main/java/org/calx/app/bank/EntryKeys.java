package org.calx.app.bank;

import java.time.LocalDate;
import java.util.List;
import java.util.regex.Pattern;
import org.calx.api.internal.hash.Hashes;

/** What entries of bank statements are known by in the exchange: at most 64 printable ASCII characters, the same whenever the entry is read. */
final class EntryKeys {
    private static final int MOST = 64;
    private static final int HASHED_BYTES = 16;
    private static final Pattern NO_REFERENCE = Pattern.compile("(?i)(|nonref|notprovided|none|n/a|-)(\\.\\d+)?");

    private EntryKeys() {}

    /**
     * The bank's own reference, behind its account, as another bank may have the same. An entry without one, or with that of another one, is
     * known by date, amount and all that is said about it; of several that are alike on a date the first has number 1, so a statement must
     * have whole dates.
     *
     * @param before the entries that stand before it
     */
    static String of(
            String account, String reference, int day, long micros, List<String> texts, List<BankEntry> before) {
        String own = account.isEmpty() ? reference : account + "/" + reference;
        boolean isOwn = isReference(reference)
                && before.stream().noneMatch(other -> other.reference().equals(own));
        if (isOwn) {
            boolean isName = own.length() <= MOST && own.chars().allMatch(c -> c >= ' ' && c <= '~');
            return isName ? own : hash(own);
        }
        long alike = before.stream()
                .filter(other -> other.bookingDay() == day
                        && other.amountMicros() == micros
                        && other.texts().equals(texts))
                .count();
        String said = account + "\n" + micros + "\n" + String.join("\n", texts) + "\n" + (alike + 1);
        return LocalDate.ofEpochDay(day) + "/" + hash(said);
    }

    /** Whether a text identifies something, unlike the placeholders that banks write for none. */
    static boolean isReference(String text) {
        return !NO_REFERENCE.matcher(text).matches();
    }

    private static String hash(String text) {
        return Hashes.sha256Hex(text).substring(0, 2 * HASHED_BYTES);
    }
}
