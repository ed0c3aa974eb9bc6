package org.calx.supervision.service;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.calx.model.Currency;
import org.calx.service.store.Transaction;
import org.calx.supervision.customer.AccountRules;

/** Adds up what each account trades or receives on a day, and writes the sums once before the transaction's next statement. */
final class DailySums {
    private static final long DAY_NS = Duration.ofDays(1).toNanos();

    /** With the stored sum's cap of ten times this, no sum can overflow. */
    private static final long MAX_ADDED_MICROS = 100_000_000_000_000_000L;

    private record Subject(int accountId, Currency currency, long day) {}

    private static final class Sum {
        long micros;
        long lastNs;
    }

    private final Map<Subject, Sum> sums = new HashMap<>();
    private final AccountRules.Kind kind;
    private Transaction owner;

    DailySums(AccountRules.Kind kind) {
        this.kind = kind;
    }

    void add(Transaction transaction, int accountId, Currency currency, long timeNs, long micros) {
        if (transaction != owner) {
            // Any that are left were rolled back.
            sums.clear();
            owner = transaction;
            transaction.beforeNextStatement(this::write);
        }
        Sum sum = sums.computeIfAbsent(new Subject(accountId, currency, timeNs / DAY_NS), _ -> new Sum());
        sum.micros = Math.min(MAX_ADDED_MICROS, sum.micros + Math.min(MAX_ADDED_MICROS, micros));
        sum.lastNs = timeNs;
    }

    private void write() {
        sums.forEach((subject, sum) -> owner.defer(
                "INSERT INTO account_act VALUES (?, ?, ?, ?, ?, ?, '') ON CONFLICT (account, kind, currency, id)"
                        + " DO UPDATE SET micros = account_act.micros + excluded.micros, time_ns = excluded.time_ns WHERE account_act.micros < 1000000000000000000",
                subject.accountId,
                kind.name(),
                subject.currency.name(),
                subject.day,
                sum.lastNs,
                sum.micros));
        owner = null;
    }
}
