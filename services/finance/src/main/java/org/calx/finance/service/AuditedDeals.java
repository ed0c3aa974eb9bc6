package org.calx.finance.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.calx.finance.money.HeldCash.Place;
import org.calx.finance.state.Books;
import org.calx.finance.state.Document;
import org.calx.finance.state.Pot;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Deals;
import org.calx.service.money.journal.Entry;
import org.calx.service.store.Transaction;

/** Gives the self-audit the deals' own figures. The service keeps no document in memory. */
public record AuditedDeals(FinanceService service) implements Deals {
    @Override
    public List<DealId> open(Transaction sql) {
        return service.within(sql, books -> new DealDocuments(books).open());
    }

    @Override
    public Map<String, Long> heldMicros(Transaction sql, DealId deal) {
        return service.within(sql, books -> new DealDocuments(books).heldMicros(deal));
    }

    @Override
    public Optional<Runnable> restorer(
            Transaction sql, DealId deal, String pocket, Map<Integer, Long> microsByAccount) {
        Function<Books, Optional<Pot>> find = books -> new DealDocuments(books).openPot(new Place(deal, pocket));
        Runnable restore =
                () -> service.run(sql, books -> find.apply(books).orElseThrow().restore(microsByAccount));
        return service.within(sql, find).map(_ -> restore);
    }

    @Override
    public Map<String, Long> owedMicros(Transaction sql, DealId deal) {
        return service.within(sql, books -> new DealDocuments(books)
                .find(deal)
                .filter(Document::isOpen)
                .map(open -> Debts.recordedMicros(books, open))
                .orElse(Map.of()));
    }

    @Override
    public Map<String, Long> debtChangesMicros(Entry entry) {
        return Debts.changesMicros(entry);
    }
}
