package org.calx.service.money.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.calx.service.recovery.Difference;
import org.calx.service.recovery.Recovery;
import org.calx.service.store.Transaction;
import org.calx.support.Money;

/**
 * Compares one deal's entries with its stored balances and with its own documents.
 *
 * @param sql the open transaction
 * @param deals the service's documents
 * @param deal the deal to check
 * @param counted what all its entries leave in each pocket
 * @param countedDebtsMicros what they leave of each debt
 */
record DealCheck(
        Transaction sql, Deals deals, DealId deal, List<Balance> counted, Map<String, Long> countedDebtsMicros) {
    private static final String RESTORING = "the journal stands, and the deal's record and balances are written again";
    private static final String ADJUSTING =
            "the journal cannot restore the record of the pocket %s, so an adjustment entry changes the journal to match it";

    /** Returns what is wrong with the deal. Its data stays the same while correct entries are added. */
    Optional<Difference> difference() {
        Map<String, Long> excessMicros = excessMicros();
        List<Balance> filled =
                counted.stream().filter(balance -> balance.micros() != 0).toList();
        boolean matchesStore = deals.matchesStore(sql, deal);
        boolean followsEntries = Set.copyOf(filled).equals(Set.copyOf(new JournalStore(sql).balances(deal)));
        List<Balance> overdrawn =
                filled.stream().filter(balance -> balance.micros() < 0).toList();

        List<String> findings = new ArrayList<>();
        if (!matchesStore) {
            findings.add("its stored record differs from the one in memory");
        }
        if (!followsEntries) {
            findings.add("its balances do not follow from its entries");
        }
        overdrawn.forEach(balance -> findings.add(
                "its pocket %s is overdrawn by %s".formatted(balance.pocket().name(), new Money(-balance.micros()))));
        excessMicros.forEach((name, micros) -> findings.add(
                "its record differs from its journal by %s in the pocket %s".formatted(new Money(micros), name)));
        Map<String, Long> wrongDebtsMicros = wrongDebtsMicros();
        wrongDebtsMicros.forEach((name, micros) -> findings.add(
                "its record differs from its journal by %s in the debt %s".formatted(new Money(micros), name)));
        if (findings.isEmpty()) {
            return Optional.empty();
        }

        List<String> adjusted = excessMicros.keySet().stream()
                .filter(name -> restorer(name).isEmpty())
                .toList();
        String booking = adjusted.isEmpty() ? RESTORING : ADJUSTING.formatted(String.join(" and ", adjusted));
        boolean canBook = wrongDebtsMicros.isEmpty()
                && adjusted.stream().allMatch(name -> named(name).size() == 1)
                && overdrawn.stream()
                        .allMatch(balance -> balance.micros()
                                        + excessMicros.getOrDefault(
                                                balance.pocket().name(), 0L)
                                >= 0);
        Integer[] accounts = counted.stream()
                .map(balance -> balance.pocket().accountId())
                .distinct()
                .sorted()
                .toArray(Integer[]::new);
        return Optional.of(Difference.of(Recovery.AUDIT, deal.toString(), String.join("; ", findings), accounts)
                .withRemedies(canBook ? booking : null, null)
                .withData(List.of(
                        matchesStore,
                        followsEntries,
                        overdrawn.stream().map(Balance::micros).toList(),
                        excessMicros,
                        wrongDebtsMicros)));
    }

    /** Does what the difference has offered. It moves no cash at the exchange. */
    void book(long nowS) {
        deals.overwriteStored(sql, deal);
        new JournalStore(sql).replaceBalances(deal, counted);
        excessMicros().forEach((name, micros) -> restorer(name)
                .ifPresentOrElse(Runnable::run, () -> adjust(name, micros, nowS)));
    }

    /** No record can take the balance of an overdrawn pocket. */
    private Optional<Runnable> restorer(String name) {
        Map<Integer, Long> microsByAccount = new TreeMap<>();
        named(name)
                .forEach(balance -> microsByAccount.merge(balance.pocket().accountId(), balance.micros(), Long::sum));
        microsByAccount.values().removeIf(micros -> micros == 0);
        boolean isOverdrawn = named(name).stream().anyMatch(balance -> balance.micros() < 0);
        return isOverdrawn ? Optional.empty() : deals.restorer(sql, deal, name, microsByAccount);
    }

    private void adjust(String name, long micros, long nowS) {
        Balance balance = named(name).getFirst();
        Pocket cash = Pocket.cash(balance.pocket().accountId());
        Leg leg = micros > 0
                ? new Leg(Entry.ADJUSTMENT, cash, balance.pocket(), micros)
                : new Leg(Entry.ADJUSTMENT, balance.pocket(), cash, -micros);
        new JournalStore(sql)
                .append(new Entry(deal, Entry.ADJUSTMENT, Period.NONE, balance.currency(), List.of(leg)), nowS);
    }

    /** Returns how much more the documents hold than the entries, for each name of a pocket in which they differ. */
    private Map<String, Long> excessMicros() {
        Map<String, Long> excess = new TreeMap<>(deals.heldMicros(sql, deal));
        counted.forEach(balance -> excess.merge(balance.pocket().name(), -balance.micros(), Long::sum));
        excess.values().removeIf(micros -> micros == 0);
        return excess;
    }

    /** Returns how much more the documents owe than the entries, for each debt in which they differ. */
    private Map<String, Long> wrongDebtsMicros() {
        Map<String, Long> excess = new TreeMap<>(deals.owedMicros(sql, deal));
        excess.replaceAll((name, micros) -> micros - countedDebtsMicros.getOrDefault(name, 0L));
        excess.values().removeIf(micros -> micros == 0);
        return excess;
    }

    private List<Balance> named(String name) {
        return counted.stream()
                .filter(balance -> balance.pocket().name().equals(name))
                .toList();
    }
}
