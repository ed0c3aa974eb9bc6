package org.calx.service.money.journal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.calx.service.store.Transaction;

/** What the runtime must know of a service's deals to audit and show their journals. It is called in the service's own transactions. */
public interface Deals {
    /** Returns the deals that may hold cash, and whatever else the service keeps in memory. */
    List<DealId> open(Transaction sql);

    /**
     * Returns what a deal's own documents say is held for it, without reading its journal.
     *
     * @return micros by the name of the pocket, summed over accounts and currencies; empty for a deal that the service does not have
     */
    Map<String, Long> heldMicros(Transaction sql, DealId deal);

    /** Returns what sets a pocket in a deal's documents to the journal's balances, none of which is 0; empty if they cannot take those. */
    default Optional<Runnable> restorer(
            Transaction sql, DealId deal, String pocket, Map<Integer, Long> microsByAccount) {
        return Optional.empty();
    }

    /** Returns the micros that a deal's own documents say are owed, by the name of the debt. Only the named debts are audited. */
    default Map<String, Long> owedMicros(Transaction sql, DealId deal) {
        return Map.of();
    }

    /** Returns the micros that an entry adds to each of its deal's debts; negative for a payment. */
    default Map<String, Long> debtChangesMicros(Entry entry) {
        return Map.of();
    }

    /** For a service that keeps documents in memory: returns whether the store has a document as memory has it. */
    default boolean matchesStore(Transaction sql, DealId document) {
        return true;
    }

    /** For a service that keeps documents in memory: overwrites a stored document with the one in memory. */
    default void overwriteStored(Transaction sql, DealId document) {}

    /** Returns whether a party sees the purpose of each leg that it pays or receives. If not, it sees their sum in each entry. */
    default boolean showsPurposes() {
        return true;
    }

    /** Returns the account that pays and is refunded in a party's place within a deal, such as the venue's card account. */
    default OptionalInt proxyOf(Transaction sql, DealId deal, int accountId) {
        return OptionalInt.empty();
    }
}
