package org.calx.records.internal.books;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.calx.app.bank.BankEntry;
import org.calx.model.Currency;
import org.calx.records.internal.books.BookShapes.Sweep;
import org.calx.records.internal.books.Journal.Leg;
import org.calx.records.internal.books.Journal.Source;
import org.calx.service.method.ApiException;
import org.calx.support.Money;

/** Moves the house's earnings out of the client bank accounts: one operator proposes, another approves, and a bank statement shows it paid. */
record Sweeps(Journal journal) {
    private static final Pattern REFERENCE = Pattern.compile("CALXS(\\d{9})");
    private static final int MAX_LISTED = 100;
    private static final String PROPOSED = "proposed";
    private static final String APPROVED = "approved";
    private static final String CANCELLED = "cancelled";

    Sweep propose(Currency currency, long micros, String operator) {
        checkCovered(currency, micros);
        long id = nextId();
        journal.sql()
                .update(
                        "INSERT INTO book_sweep VALUES (?, ?, ?, ?, ?, NULL)",
                        id,
                        currency.name(),
                        micros,
                        PROPOSED,
                        operator);
        return get(id);
    }

    long nextId() {
        return journal.sql().nextId("book_sweep");
    }

    Sweep approve(long id, String operator, long today) {
        Sweep sweep = get(id);
        if (CANCELLED.equals(sweep.state())) {
            throw ApiException.invalid("sweep_id", "is cancelled");
        }
        if (sweep.proposedBy().equals(operator)) {
            throw ApiException.invalid("sweep_id", "was proposed by you, so another operator must approve it");
        }
        if (PROPOSED.equals(sweep.state())) {
            checkCovered(Currency.valueOf(sweep.currency()), micros(sweep));
            journal.sql().update("UPDATE book_sweep SET approved_by = ? WHERE id = ?", operator, id);
            move(sweep, APPROVED, today, Chart.SWEPT, Chart.SWEEPS_PAYABLE);
        }
        return get(id);
    }

    Sweep cancel(long id, long today) {
        Sweep sweep = get(id);
        switch (sweep.state()) {
            case APPROVED -> move(sweep, CANCELLED, today, Chart.SWEEPS_PAYABLE, Chart.SWEPT);
            case PROPOSED, CANCELLED -> setState(id, CANCELLED);
            default -> throw ApiException.invalid("sweep_id", "is paid already");
        }
        return get(id);
    }

    /** Banks wrap texts in the middle of a reference. */
    void onBankEntry(Currency currency, BankEntry entry) {
        String text =
                String.join("", entry.texts()).replaceAll("\\P{Alnum}", "").toUpperCase(Locale.ROOT);
        REFERENCE
                .matcher(text)
                .results()
                .flatMap(found -> select("id = ?", Long.parseLong(found.group(1))).stream())
                .filter(sweep -> isPayable(sweep, currency, -entry.amountMicros()))
                .findFirst()
                .ifPresent(sweep -> pay(sweep, entry.bookingDay()));
    }

    /** Ends the oldest approved sweep of this amount, whose transfer lacked its text or came before the approval. */
    void explain(Currency currency, long micros, long day) {
        Sweep sweep = select("state = '" + APPROVED + "' AND micros = ?", micros).reversed().stream()
                .filter(approved -> isPayable(approved, currency, micros))
                .findFirst()
                .orElseThrow(() -> ApiException.invalid("amount", "is not that of an approved sweep"));
        pay(sweep, day);
    }

    private static boolean isPayable(Sweep sweep, Currency currency, long micros) {
        return APPROVED.equals(sweep.state()) && sweep.currency().equals(currency.name()) && micros(sweep) == micros;
    }

    private void pay(Sweep sweep, long day) {
        move(sweep, "paid", day, Chart.SWEEPS_PAYABLE, Chart.SUSPENSE);
    }

    /** Newest first. */
    List<Sweep> latest() {
        return select("id > ?", 0);
    }

    /** What the banks hold beyond client money, the default capital and approved sweeps. */
    static long availableMicros(Map<Chart, Long> balances) {
        return Math.max(
                0,
                balances.getOrDefault(Chart.BANK, 0L)
                        - Reports.owedMicros(balances)
                        - TaxBooks.owedMicros(balances)
                        + balances.getOrDefault(Chart.CAPITAL, 0L)
                        + balances.getOrDefault(Chart.DEFAULT_LOSSES, 0L)
                        + balances.getOrDefault(Chart.SWEEPS_PAYABLE, 0L));
    }

    private void checkCovered(Currency currency, long micros) {
        Map<Chart, Long> balances = journal.balances(currency, Journal.ALL_DAYS);
        if (micros > availableMicros(balances)) {
            throw ApiException.invalid(
                    "amount", "is more than the house's " + new Money(availableMicros(balances)) + " " + currency);
        }
    }

    private void move(Sweep sweep, String state, long day, Chart debit, Chart credit) {
        setState(sweep.sweepId(), state);
        journal.post(
                new Leg(day, Currency.valueOf(sweep.currency()), Source.HOUSE, "sweep_" + state, debit),
                credit,
                micros(sweep));
    }

    private void setState(long id, String state) {
        journal.sql().update("UPDATE book_sweep SET state = ? WHERE id = ?", state, id);
    }

    private static long micros(Sweep sweep) {
        return Money.exact(sweep.amount()).micros();
    }

    Sweep get(long id) {
        return select("id = ?", id).stream()
                .findFirst()
                .orElseThrow(() -> ApiException.invalid("sweep_id", "is not the number of a sweep"));
    }

    private List<Sweep> select(String condition, long value) {
        return journal.sql()
                .query(
                        "SELECT id, currency, micros, state, proposed_by, approved_by FROM book_sweep WHERE "
                                + condition + " ORDER BY id DESC LIMIT " + MAX_LISTED,
                        row -> new Sweep(
                                row.getLong(1),
                                row.getString(2),
                                Reports.amount(row.getLong(3)),
                                row.getString(4),
                                String.format(Locale.ROOT, "CALXS%09d", row.getLong(1)),
                                row.getString(5),
                                Optional.ofNullable(row.getString(6))),
                        value);
    }
}
