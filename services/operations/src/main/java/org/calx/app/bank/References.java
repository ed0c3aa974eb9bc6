package org.calx.app.bank;

import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.model.PaymentReference;
import org.calx.view.VenueView;

/**
 * The payment references that a bank entry carries.
 *
 * @param accounts ids of the accounts whose deposit references it carries
 * @param withdrawals ids of the withdrawals whose references it carries
 * @param losses the losses of history that its deposit references name
 */
record References(Set<Integer> accounts, Set<Long> withdrawals, Set<Long> losses) {
    private static final Pattern START = Pattern.compile("(?=R ?F(?: ?[0-9]){2} ?C ?A ?L ?X)");

    static References of(BankEntry entry) {
        References found = new References(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        // Banks wrap a remittance text into several elements, in the middle of a reference too.
        String text = String.join(" ", entry.texts())
                .replaceAll("[^\\p{Alnum}]+", " ")
                .toUpperCase(Locale.ROOT);
        // One text may carry several references, and each of them counts.
        for (String part : START.split(text)) {
            PaymentReference.accountIn(part).ifPresent(found.accounts::add);
            PaymentReference.withdrawalIn(part).ifPresent(found.withdrawals::add);
            PaymentReference.lossIn(part).ifPresent(found.losses::add);
        }
        return found;
    }

    /** Letters and digits alone, in upper case. */
    static String letters(String text) {
        return text.replaceAll("[^\\p{Alnum}]", "").toUpperCase(Locale.ROOT);
    }

    /** Whether it names one account, by a reference that was given out in a history which this venue has lost. */
    boolean isOfLostHistory(VenueView venue) {
        return accounts.size() == 1
                && accounts.stream().anyMatch(id -> losses.stream()
                        .anyMatch(loss -> !PaymentReference.ofDeposit(id, loss).equals(venue.depositReference(id))));
    }

    boolean isEmpty() {
        return accounts.isEmpty() && withdrawals.isEmpty();
    }

    boolean overlap(References other) {
        return !Collections.disjoint(accounts, other.accounts) || !Collections.disjoint(withdrawals, other.withdrawals);
    }

    /** For messages: {@code account 1's deposit}, {@code withdrawal 17}. */
    @Override
    public String toString() {
        return isEmpty()
                ? "a payment"
                : Stream.concat(
                                withdrawals.stream().map(id -> "withdrawal " + id),
                                accounts.stream().map(id -> "account " + id + "'s deposit"))
                        .collect(Collectors.joining(" or "));
    }
}
