package org.calx.finance.service;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.finance.claims.standing.DefaultCase;
import org.calx.finance.credit.Facility;
import org.calx.finance.delivery.Policy;
import org.calx.finance.delivery.Receivable;
import org.calx.finance.delivery.Swap;
import org.calx.finance.fund.Fund;
import org.calx.finance.fund.Funds;
import org.calx.finance.fx.FxDeal;
import org.calx.finance.fx.FxDesk;
import org.calx.finance.fx.FxQuote;
import org.calx.finance.money.HeldCash.Place;
import org.calx.finance.money.Posting;
import org.calx.finance.pool.Pool;
import org.calx.finance.state.Books;
import org.calx.finance.state.Document;
import org.calx.finance.state.Pot;
import org.calx.finance.units.Offer;
import org.calx.finance.units.UnitBid;
import org.calx.finance.units.lending.UnitLoan;
import org.calx.model.Currency;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Entry;
import org.calx.service.money.journal.JournalStore;
import org.calx.service.money.journal.Period;

/** The documents that have a journal. */
public record DealDocuments(Books books) {
    private static final List<Class<? extends Document>> TYPES = List.of(
            Facility.class,
            Receivable.class,
            Policy.class,
            Fund.class,
            Pool.class,
            DefaultCase.class,
            Swap.class,
            Offer.class,
            UnitBid.class,
            UnitLoan.class,
            FxQuote.class,
            FxDeal.class);

    public Optional<? extends Document> find(DealId deal) {
        return TYPES.stream()
                .filter(type -> Books.kindOf(type).equals(deal.kind()))
                .findFirst()
                .flatMap(type -> books.find(type, deal.number()));
    }

    /** Makes another account the party to an account's open deals. */
    public void replaceAccount(int oldId, int newId) {
        for (Document deal : holders()) {
            deal.accountId = deal.accountId == oldId ? newId : deal.accountId;
            deal.counterparty = deal.counterparty == oldId ? newId : deal.counterparty;
        }
    }

    /** Returns the deals that may hold cash. */
    List<DealId> open() {
        Set<DealId> deals = new LinkedHashSet<>();
        for (Document holder : holders()) {
            deals.add(holder.dealId());
            holder.pots().keySet().forEach(place -> deals.add(place.deal()));
        }
        return List.copyOf(deals);
    }

    /** Returns the micros in each of a deal's pots, by the name of its pocket. */
    Map<String, Long> heldMicros(DealId deal) {
        return holdersOf(deal)
                .flatMap(holder -> holder.pots().entrySet().stream())
                .filter(pot -> pot.getKey().deal().equals(deal))
                .collect(Collectors.toMap(
                        pot -> pot.getKey().name(), pot -> pot.getValue().micros()));
    }

    /** Returns a pot of an open deal. A closed deal would never release its cash. */
    Optional<Pot> openPot(Place place) {
        return holdersOf(place.deal())
                .filter(Document::isOpen)
                .flatMap(holder -> Stream.ofNullable(holder.pots().get(place)))
                .findFirst();
    }

    private Stream<? extends Document> holdersOf(DealId deal) {
        return Fund.ORDER.equals(deal.kind()) ? books.open(Fund.class).stream() : find(deal).stream();
    }

    /** Returns all that may hold cash. A quote that has ended still holds that of its pending deals. */
    private Set<Document> holders() {
        Set<Document> holders = new LinkedHashSet<>();
        TYPES.forEach(type -> holders.addAll(books.open(type)));
        books.open(FxDeal.class).forEach(deal -> holders.add(books.get(FxQuote.class, deal.quoteId)));
        return holders;
    }

    private Currency currencyOf(Document deal) {
        return deal instanceof FxQuote quote ? quote.currency : books.settings.currency();
    }

    /**
     * States what the deals of a store without journals hold. Call it before any answer of the exchange is taken: a payment in flight has
     * left its pot already, and a hold in flight gets its entry with its answer.
     */
    void openJournals() {
        if (!new JournalStore(books.sql).isEmpty()) {
            return;
        }
        for (Document deal : holders()) {
            if (deal instanceof Fund fund) {
                fund.orders.stream()
                        .map(Fund.Order::cash)
                        .filter(cash -> cash.micros() > 0)
                        .forEach(cash -> new Funds(books).numberOrder(fund, cash));
            }
            Posting.post(
                    books.cash.journal(currencyOf(deal)),
                    deal.dealId(),
                    Entry.OPENING,
                    Period.NONE,
                    entry -> addBalances(entry, deal));
        }
    }

    private void addBalances(Posting opening, Document deal) {
        Debts.recordedMicros(books, deal)
                .forEach((name, micros) -> opening.charge(name, deal.accountId, micros, deal.counterparty));
        if (deal instanceof FxQuote quote && quote.cash.micros() == 0) {
            // Earlier releases kept no pot for a quote.
            opening.receive(Entry.OPENING, quote.accountId, new FxDesk(books).committedMicros(quote), quote.cash);
        } else {
            deal.pots().entrySet().stream()
                    .sorted(Comparator.comparing(pot -> pot.getKey().toString()))
                    .forEach(pot -> opening.carryOver(pot.getValue()));
        }
    }
}
