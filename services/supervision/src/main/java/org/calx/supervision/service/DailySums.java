package org.calx.supervision.service;

import java.time.Duration;
import org.agrona.collections.Long2ObjectHashMap;
import org.calx.model.Currency;
import org.calx.service.store.Transaction;
import org.calx.supervision.customer.AccountRules;

/** Adds up what each account trades or receives on a day, and writes the sums once before the transaction's next statement. */
final class DailySums {
    private static final long DAY_NS = Duration.ofDays(1).toNanos();

    /** With the stored sum's cap of ten times this, no sum can overflow. */
    private static final long MAX_ADDED_MICROS = 100_000_000_000_000_000L;

    private static final class Sum {
        int accountId;
        Currency currency;
        long micros;
        long lastNs;
    }

    private final Long2ObjectHashMap<Sum> sums = new Long2ObjectHashMap<>();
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
        long dayAndCurrency = timeNs / DAY_NS << Byte.SIZE | currency.ordinal();
        Sum sum = sums.computeIfAbsent(
                dayAndCurrency << Integer.SIZE | Integer.toUnsignedLong(accountId), _ -> new Sum());
        sum.accountId = accountId;
        sum.currency = currency;
        sum.micros = Math.min(MAX_ADDED_MICROS, sum.micros + Math.min(MAX_ADDED_MICROS, micros));
        sum.lastNs = timeNs;
    }

    private void write() {
        sums.values()
                .forEach(sum -> owner.defer(
                        "INSERT INTO account_act VALUES (?, ?, ?, ?, ?, ?, '') ON CONFLICT (account, kind, currency, id)"
                                + " DO UPDATE SET micros = account_act.micros + excluded.micros, time_ns = excluded.time_ns WHERE account_act.micros < 1000000000000000000",
                        sum.accountId,
                        kind.name(),
                        sum.currency.name(),
                        sum.lastNs / DAY_NS,
                        sum.lastNs,
                        sum.micros));
        owner = null;
    }
}
