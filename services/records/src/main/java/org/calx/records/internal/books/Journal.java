package org.calx.records.internal.books;

import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.calx.model.Currency;
import org.calx.service.store.Transaction;

/** The books' journal within one transaction. The legs of one date, currency and kind sum to zero. Days count from 1970-01-01. */
record Journal(Transaction sql) {
    /** The kind of the balances that the exchange had when the books began. */
    static final String OPENING = "opening";

    static final long ALL_DAYS = Long.MAX_VALUE;

    /** Where a leg comes from. */
    enum Source {
        /** The exchange's journal. */
        LEDGER,
        /** The compute market's record of card money. */
        CARDS,
        /** Bank charges, interest and sweeps, which the exchange never sees. */
        HOUSE,
        /** A bank entry that the exchange booked after the bank's date. */
        TIMING,
        /** The compute market's tax ledger. */
        RENT_TAX,
        /** That of exchange fees. */
        FEE_TAX,
        /** What brings the account {@link Chart#BANK} to a statement's balance. */
        STATEMENT
    }

    record Leg(long day, Currency currency, Source source, String kind, Chart account) {}

    record Row(LocalDate date, String currency, String kind, Chart account, long micros) {}

    void add(Leg leg, long micros) {
        sql.update(
                "INSERT INTO book_leg VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT (day, currency, source, kind, account)"
                        + " DO UPDATE SET micros = book_leg.micros + excluded.micros",
                leg.day,
                leg.currency.name(),
                leg.source.name(),
                leg.kind,
                leg.account.name(),
                micros);
    }

    /** Books an entry on its date, or on the first open date if that one is closed. */
    void post(Leg debit, Chart credit, long micros) {
        if (micros != 0) {
            long day = Math.max(debit.day, firstOpenDay());
            add(new Leg(day, debit.currency, debit.source, debit.kind, debit.account), micros);
            add(new Leg(day, debit.currency, debit.source, debit.kind, credit), -micros);
        }
    }

    long firstOpenDay() {
        return sql.number("SELECT MAX(last_day) FROM book_close") + 1;
    }

    /** The balances at the end of a date. */
    Map<Chart, Long> balances(Currency currency, long day) {
        return sums(currency, "day <= ?", day);
    }

    /** @param condition a constant, never a user's text */
    Map<Chart, Long> sums(Currency currency, String condition, Object... values) {
        Map<Chart, Long> sums = new EnumMap<>(Chart.class);
        sql
                .query(
                        "SELECT account, SUM(micros) FROM book_leg WHERE currency = '" + currency + "' AND " + condition
                                + " GROUP BY account",
                        row -> Map.entry(Chart.valueOf(row.getString(1)), row.getLong(2)),
                        values)
                .stream()
                .filter(sum -> sum.getValue() != 0)
                .forEach(sum -> sums.put(sum.getKey(), sum.getValue()));
        return sums;
    }

    List<Row> rows(long firstDay, long lastDay) {
        return sql.query(
                """
                SELECT day, currency, kind, account, SUM(micros) FROM book_leg WHERE day >= ? AND day <= ?
                GROUP BY day, currency, kind, account HAVING SUM(micros) <> 0 ORDER BY day, currency, kind, account""",
                row -> new Row(
                        LocalDate.ofEpochDay(row.getLong(1)),
                        row.getString(2),
                        row.getString(3),
                        Chart.valueOf(row.getString(4)),
                        row.getLong(5)),
                firstDay,
                lastDay);
    }
}
