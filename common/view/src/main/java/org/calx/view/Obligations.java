package org.calx.view;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.calx.api.event.ExchangeEvent;
import org.calx.api.event.ExchangeEvent.AccountAssigned;
import org.calx.api.event.ExchangeEvent.BackstopSet;
import org.calx.api.event.ExchangeEvent.CapacityCertified;
import org.calx.api.event.ExchangeEvent.DeliveryChanged;
import org.calx.api.event.ExchangeEvent.ExerciseInstructed;
import org.calx.api.event.ExchangeEvent.GiveUpChanged;
import org.calx.api.event.ExchangeEvent.HedgerSet;
import org.calx.api.event.ExchangeEvent.HoldChanged;
import org.calx.model.Currency;
import org.calx.model.DeliveryStatus;

/** What binds accounts to each other beside their positions, each as the event that told it last. */
public final class Obligations {
    /** Deliveries that are over and still known; the oldest leaves first. */
    public static final int MAX_ENDED_DELIVERIES = 10_000;

    private final Listings listings;
    private final Map<Integer, AccountAssigned> assignments = new TreeMap<>();
    private final Map<Long, GiveUpChanged> giveUps = new TreeMap<>();
    private final Map<Long, DeliveryChanged> deliveries = new TreeMap<>();
    private final ArrayDeque<Long> ended = new ArrayDeque<>();
    private final NavigableMap<Long, ExerciseInstructed> instructions = new TreeMap<>();
    private final NavigableMap<Long, BackstopSet> backstops = new TreeMap<>();
    private final NavigableMap<Long, CapacityCertified> capacities = new TreeMap<>();
    private final NavigableMap<Long, HedgerSet> hedgers = new TreeMap<>();
    private final NavigableMap<Long, HoldChanged> holds = new TreeMap<>();

    private final NavigableMap<Long, ExchangeEvent.DefaultDeclared> defaults = new TreeMap<>();

    Obligations(Listings listings) {
        this.listings = listings;
    }

    boolean apply(ExchangeEvent event, long sequence, long timestampNs) {
        switch (event) {
            case AccountAssigned e -> assignments.put(e.accountId(), e);
            case GiveUpChanged e -> set(giveUps, e.giveUpId(), e, e.open());
            case ExerciseInstructed e ->
                set(instructions, key(e.accountId(), e.instrumentId()), e, e.quantityLots() >= 0);
            case BackstopSet e -> set(backstops, key(e.accountId(), e.productId()), e, e.quantityLots() > 0);
            case CapacityCertified e -> set(capacities, key(e.accountId(), e.productId()), e, e.gpus() > 0);
            case HedgerSet e -> set(hedgers, key(e.accountId(), e.productId()), e, e.hedger());
            case HoldChanged e -> {
                long key = key(
                        e.accountId(),
                        e.agentSenderId() * Currency.count() + e.currency().ordinal());
                HoldChanged state = new HoldChanged(
                        e.accountId(), e.agentSenderId(), e.currency(), e.allowanceMicros(), e.heldMicros(), 0);
                set(holds, key, state, e.allowanceMicros() > 0 || e.heldMicros() > 0);
            }
            case ExchangeEvent.DefaultDeclared e ->
                set(defaults, key(e.accountId(), e.currency().ordinal()), e, e.open());
            case DeliveryChanged e -> change(e);
            case ExchangeEvent.InstrumentExpired e -> {
                instructions.values().removeIf(given -> given.instrumentId() == e.instrumentId());
                return false;
            }
            case ExchangeEvent.InstrumentRemoved e -> {
                deliveries.values().removeIf(delivery -> delivery.instrumentId() == e.instrumentId());
                return false;
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void change(DeliveryChanged delivery) {
        deliveries.put(delivery.deliveryId(), delivery);
        if (delivery.status() != DeliveryStatus.RUNNING && delivery.escrowMicros() == 0) {
            ended.addLast(delivery.deliveryId());
        }
        if (ended.size() > MAX_ENDED_DELIVERIES) {
            deliveries.remove(ended.removeFirst());
        }
    }

    private static <E> void set(Map<Long, E> rows, long key, E event, boolean holds) {
        rows.compute(key, (same, old) -> holds ? event : null);
    }

    private static long key(int accountId, int number) {
        return (long) accountId << Integer.SIZE | number;
    }

    private static <E> List<E> of(NavigableMap<Long, E> rows, int accountId) {
        return List.copyOf(rows.subMap(key(accountId, 0), key(accountId + 1, 0)).values());
    }

    /** The accounts that a clearing member stands for, by id. */
    public Map<Integer, AccountAssigned> assignments() {
        return Collections.unmodifiableMap(assignments);
    }

    /** What the account offers or is offered today, oldest first. */
    public List<GiveUpChanged> giveUps(int accountId) {
        return giveUps.values().stream()
                .filter(offer -> offer.accountId() == accountId || offer.takerAccountId() == accountId)
                .filter(offer ->
                        listings.instrument(offer.instrumentId()).product.market.businessDay() == offer.businessDay())
                .toList();
    }

    /** Deliveries by number. */
    public Map<Long, DeliveryChanged> deliveries() {
        return Collections.unmodifiableMap(deliveries);
    }

    /** What the account has said of options' expiry. */
    public List<ExerciseInstructed> instructions(int accountId) {
        return of(instructions, accountId);
    }

    /** What it offers to take of those who cannot cover their margin. */
    public List<BackstopSet> backstops(int accountId) {
        return of(backstops, accountId);
    }

    /** What services hold of the account's cash, and may still hold. */
    public List<HoldChanged> holds(int accountId) {
        return of(holds, accountId);
    }

    /** Returns the accounts whose cash a service holds, by the service's sender id. */
    public List<Integer> accountsHeldBy(int senderId) {
        return holds.values().stream()
                .filter(hold -> hold.agentSenderId() == senderId && hold.heldMicros() > 0)
                .map(HoldChanged::accountId)
                .distinct()
                .toList();
    }

    /** Whether operators have declared the account's default, and it has not ended. */
    public boolean hasDeclaredDefault(int accountId) {
        return !defaults.isEmpty() && defaults.containsKey(key(accountId, 0));
    }

    /** The declared defaults, by account and currency. */
    public Collection<ExchangeEvent.DefaultDeclared> declaredDefaults() {
        return Collections.unmodifiableCollection(defaults.values());
    }

    /** All who are recognised as hedgers, by account and product. */
    public Collection<HedgerSet> hedgers() {
        return Collections.unmodifiableCollection(hedgers.values());
    }

    /** All certified GPUs, by account and product. */
    public Collection<CapacityCertified> capacities() {
        return Collections.unmodifiableCollection(capacities.values());
    }
}
