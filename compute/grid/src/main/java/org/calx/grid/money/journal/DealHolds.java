package org.calx.grid.money.journal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.money.journal.PaymentCause.Purpose;
import org.calx.grid.state.Account;
import org.calx.grid.state.Document;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Settings;
import org.calx.grid.state.Table;
import org.calx.grid.state.parts.CardCredit;
import org.calx.grid.state.parts.CardCredit.Funding;
import org.calx.grid.state.parts.ForwardDeals;
import org.calx.grid.state.parts.Transactions;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.Period;
import org.calx.service.money.journal.Pocket;

/** What the documents of the compute market say that each deal holds. Needs a transaction. */
public record DealHolds(
        Transactions transactions,
        Settings settings,
        Table<Account> accounts,
        Table<Lease> leases,
        ForwardDeals forwardDeals,
        CardCredit cardCredit) {
    /** Returns the deals of all open documents that can hold cash. */
    public List<DealId> open() {
        return openDocuments().map(GridDeals::of).distinct().toList();
    }

    /** Returns the micros in each pocket of a deal that is not empty, by the pocket's name. */
    public Map<String, Long> heldMicros(DealId deal) {
        return documents(deal)
                .flatMap(document -> Held.allOf(document).stream())
                .filter(held -> held.balanceMicros() != 0)
                .collect(Collectors.toMap(held -> held.pocket().name(), Held::balanceMicros, Long::sum, TreeMap::new));
    }

    /** Returns what sets a pocket of an open deal to the journal's balances. A closed deal would never release the cash. */
    public Optional<Runnable> restorer(DealId deal, String pocket, Map<Integer, Long> microsByAccount) {
        List<Held> named = documents(deal)
                .filter(Document::isOpen)
                .flatMap(document -> Held.allOf(document).stream())
                .filter(held -> held.pocket().name().equals(pocket))
                .toList();
        // A single figure includes card money, which the journal has under the card account.
        long totalMicros =
                microsByAccount.values().stream().mapToLong(Long::longValue).sum();
        Map<Integer, Long> dueMicros =
                named.size() == 1 ? Map.of(named.getFirst().accountId(), totalMicros) : microsByAccount;
        Set<Integer> owners = named.stream().map(Held::accountId).collect(Collectors.toSet());
        if (named.isEmpty() || owners.size() < named.size() || !owners.containsAll(dueMicros.keySet())) {
            return Optional.empty();
        }
        return Optional.of(() ->
                named.forEach(held -> held.add(dueMicros.getOrDefault(held.accountId(), 0L) - held.balanceMicros())));
    }

    /** Returns an account's first pocket with enough cash among the deals that a payment's reference can stand for. */
    public Optional<Held> find(int accountId, long reference, long micros) {
        Stream<DealId> deals = reference == 0
                ? Stream.of(new DealId(GridDeals.BOND, accountId))
                : Stream.of(GridDeals.LEASE, GridDeals.CONTRACT, GridDeals.BID)
                        .map(kind -> new DealId(kind, reference));
        return deals.flatMap(this::documents)
                .flatMap(document -> Held.allOf(document).stream())
                .filter(held -> held.accountId() == accountId && held.micros() >= micros)
                .findFirst();
    }

    /** Gives each deal that holds cash its opening entry, if the store is from before the journal. */
    public void postOpeningEntries(GridJournal journal) {
        if (!new JournalStore(transactions.sql()).isEmpty()) {
            return;
        }
        // Earlier releases kept one sum of card money for a lease and all its parts.
        Map<Long, Long> assignedMicros = new HashMap<>();
        openDocuments().forEach(document -> {
            DealId deal = GridDeals.of(document);
            Optional<Funding> card = cardCredit.funding(PaymentCause.describe(Purpose.RENT, deal, Period.NONE));
            List<Leg> legs = new ArrayList<>();
            for (Held held : Held.allOf(document)) {
                long cardMicros = 0;
                if (card.isPresent() && card.get().accountId() == held.accountId()) {
                    long contractId = card.get().contractId();
                    cardMicros = Math.min(
                            held.micros(), card.get().heldMicros() - assignedMicros.getOrDefault(contractId, 0L));
                    assignedMicros.merge(contractId, cardMicros, Long::sum);
                    legs.add(opening(EntryLegs.in(card.get().payerId(), held), cardMicros));
                }
                legs.add(opening(held.pocket(), held.micros() - cardMicros));
            }
            journal.journal().post(new Entry(deal, Entry.OPENING, Period.NONE, settings.currency(), legs));
        });
    }

    /** A negative balance is left to the audit, so that one damaged deal does not stop the upgrade. */
    private static Leg opening(Pocket pocket, long micros) {
        return new Leg(Entry.OPENING, Pocket.cash(pocket.accountId()), pocket, Math.max(0, micros));
    }

    private Stream<Document> openDocuments() {
        return Stream.of(leases, forwardDeals.orders(), forwardDeals.contracts(), forwardDeals.conversions(), accounts)
                .flatMap(table -> table.open().stream());
    }

    private Stream<? extends Document> documents(DealId deal) {
        long number = deal.number();
        return switch (deal.kind()) {
            case GridDeals.LEASE -> leases.find(number).stream();
            case GridDeals.BID -> forwardDeals.orders().find(number).stream();
            case GridDeals.BOND -> accounts.find(number).stream();
            case GridDeals.CONTRACT ->
                Stream.concat(
                        forwardDeals.contracts().find(number).stream(),
                        forwardDeals.conversions().open().stream().filter(conversion -> conversion.leaseId == number));
            default -> Stream.empty();
        };
    }
}
