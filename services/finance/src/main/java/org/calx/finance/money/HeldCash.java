package org.calx.finance.money;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.calx.annotation.Internal;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Pocket;

/** The balances of one pocket of a deal, by account. A document stores them, and only a {@link Posting} or the audit changes them. */
public abstract class HeldCash {
    /** The pocket that takes an accepted hold, until the same transaction has used or returned it. */
    public static final String INCOMING = "incoming";

    private transient Place place;

    /**
     * Names the pockets that all accounts have for one use within a deal.
     *
     * @param name such as {@code reserve}
     */
    public record Place(DealId deal, String name) {}

    /** Returns the stored balances, none of which is 0. */
    protected abstract TreeMap<Integer, Long> microsByAccount();

    /** Ties it to its pockets in the journal, unless it is tied already. */
    public final void assignTo(Place own) {
        place = Objects.requireNonNullElse(place, own);
    }

    /** Returns the micros in each of its pockets. */
    public final Map<Pocket, Long> microsByPocket() {
        Map<Pocket, Long> balances = new LinkedHashMap<>();
        microsByAccount().forEach((accountId, micros) -> balances.put(pocket(accountId), micros));
        return balances;
    }

    /** Takes the journal's balances, to repair a difference that the audit has found. */
    @Internal
    public final void restore(Map<Integer, Long> journalMicros) {
        microsByAccount().clear();
        microsByAccount().putAll(journalMicros);
    }

    final Pocket pocket(int accountId) {
        return Pocket.held(place.deal, place.name, accountId);
    }

    final void change(int accountId, long micros) {
        microsByAccount().merge(accountId, micros, Math::addExact);
        microsByAccount().remove(accountId, 0L);
    }
}
