package org.calx.service.internal.journal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.calx.model.Currency;

/** Adds up a deal's entries, apart from the stored balances. Each entry is read once, so an old deal costs no more than a new one. */
final class Recount {
    static final int MAX_ENTRIES_PER_STEP = 200;

    private final DealId deal;
    private final Map<Key, Long> sumsMicros = new LinkedHashMap<>();
    private final Deals deals;
    private final Map<String, Long> debtsMicros = new LinkedHashMap<>();
    private long lastEntryId;
    private int lastStepEntries;

    private record Key(Pocket pocket, Currency currency) {}

    Recount(Deals deals, DealId deal) {
        this.deals = deals;
        this.deal = deal;
    }

    /** Reads a bounded number of further entries, and returns whether it has reached the journal's end. */
    boolean advance(JournalStore store) {
        List<PostedEntry> entries = store.of(deal, lastEntryId, MAX_ENTRIES_PER_STEP);
        for (PostedEntry posted : entries) {
            for (Leg leg : posted.entry().legs()) {
                add(leg.from(), posted.entry().currency(), -leg.micros());
                add(leg.to(), posted.entry().currency(), leg.micros());
            }
            if (posted.entry().deal().equals(deal)) {
                deals.debtChangesMicros(posted.entry())
                        .forEach((name, micros) -> debtsMicros.merge(name, micros, Long::sum));
            }
            lastEntryId = posted.id();
        }
        lastStepEntries = entries.size();
        return lastStepEntries < MAX_ENTRIES_PER_STEP;
    }

    /** Returns how many entries the last call of {@link #advance} has read. */
    int lastStepEntries() {
        return lastStepEntries;
    }

    /** Reads all further entries, and returns this recount. */
    Recount finish(JournalStore store) {
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = advance(store);
        }
        return this;
    }

    /** Returns the balance of each pocket that the deal has ever used. */
    List<Balance> balances() {
        return sumsMicros.entrySet().stream()
                .map(sum -> new Balance(sum.getKey().pocket(), sum.getKey().currency(), sum.getValue()))
                .toList();
    }

    /** Returns what the entries leave of each debt, by its name. */
    Map<String, Long> debtsMicros() {
        return debtsMicros;
    }

    private void add(Pocket pocket, Currency currency, long micros) {
        if (deal.equals(pocket.deal())) {
            sumsMicros.merge(new Key(pocket, currency), micros, Long::sum);
        }
    }
}
