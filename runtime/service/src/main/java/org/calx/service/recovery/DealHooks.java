package org.calx.service.recovery;

import java.util.List;
import java.util.Optional;
import org.calx.model.Currency;
import org.calx.service.method.ApiError;
import org.calx.service.method.ServiceErrors;
import org.calx.service.store.Transaction;
import tools.jackson.databind.JsonNode;

/**
 * What the recovery of payments needs to know of a service's deals. A deal's key is its kind and number, such as {@code loan 3}, if the
 * service {@link #notesPayments notes its payments} or {@link #sharesReferences shares references}, and otherwise that of {@link #ofReference}.
 */
public interface DealHooks {
    /** The key that all payments with the reference 0 share. Only their entries tell to which deals they belong. */
    String UNNUMBERED = ofReference(0);

    /** The key of the deal whose payments have this reference. */
    static String ofReference(long reference) {
        return "deal " + reference;
    }

    /** The kind in a key. */
    static String kind(String key) {
        return key.substring(0, key.indexOf(' '));
    }

    /** The number in a key. */
    static long number(String key) {
        return Long.parseLong(key.substring(key.indexOf(' ') + 1));
    }

    /** Whether a payment's reference is its own number, so that a note in the log must name its deal. */
    default boolean notesPayments() {
        return false;
    }

    /**
     * Returns whether deals of several kinds send their numbers as references, so that a note in the log must name the kind. Payments without
     * such a note keep the key of {@link #ofReference}.
     */
    default boolean sharesReferences() {
        return false;
    }

    /** The currency of a stored payment with this subject. */
    Currency currency(String purpose, long units);

    /** What operators call a deal of these accounts: a kind and a number. */
    default String name(Transaction sql, String key, List<Integer> accounts) {
        return key;
    }

    /** Whether the store has the deal, and may still pay for it. */
    boolean isOpen(Transaction sql, String key);

    /** Whether the deal serves many customers, and so goes on when only one payer's held cash is short. */
    default boolean isShared(String key) {
        return false;
    }

    /** Why these movements cannot stand, such as a draw on a loan whose terms are lost. */
    default Optional<String> obstacle(Transaction sql, String key, List<LostMove> moves) {
        return Optional.empty();
    }

    /** Throws an {@code ApiException} while the service needs an item's payments in order not to repeat them. */
    default void checkDismissal(Transaction sql, OpenItem item) {}

    /**
     * Names what a deal passes between accounts, if other deals move that too. The payments of all such deals are booked in the order of
     * time, so {@link #book} may get them in several parts.
     */
    default Optional<String> sharedAsset(Transaction sql, String key) {
        return Optional.empty();
    }

    /**
     * Repeats the requests behind lost movements. The payments that this orders are set off against them, as are those that timed work
     * repeats later.
     *
     * @return the lost movements that the deal now counts as its own; other held cash goes back
     */
    default List<CashCommand> book(Transaction sql, String key, List<LostMove> moves) {
        return List.of();
    }

    /** Returns whether a new account can replace one that a restore has lost in this deal. The service's view must then have the accounts. */
    default boolean takesSuccessor(String key) {
        return false;
    }

    /** Gives what the service has rebuilt for an account that a restore has lost to its customer's new account. It must not throw. */
    default void replaceAccount(Transaction sql, int lostId, int successorId) {}

    /** The keys of the deals whose money a call would change. */
    default List<String> changedBy(String method, JsonNode params) {
        return List.of();
    }

    /** The error with which such a call is rejected while one of them is frozen. */
    default ApiError frozenError() {
        return ServiceErrors.WRONG_STATE;
    }
}
