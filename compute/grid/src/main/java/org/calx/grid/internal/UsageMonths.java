package org.calx.grid.internal;

import java.time.YearMonth;
import java.util.List;
import org.calx.service.store.Transaction;

/** The parts of a seller's earnings and commission of a UTC month that are for usage of another month. */
public record UsageMonths(Transaction sql, int accountId, YearMonth paidMonth) {
    /** For the service's migrations. */
    public static final String MIGRATION = """
            CREATE TABLE usage_month (
                account INTEGER, paid_month TEXT, month TEXT, micros BIGINT NOT NULL, commission_micros BIGINT NOT NULL,
                PRIMARY KEY (account, paid_month, month));
            """;

    /**
     * What was paid for one month's usage.
     *
     * @param micros before the commission
     */
    public record Part(String month, long micros, long commissionMicros) {}

    /** Notes a payment, unless its usage ran in the month of payment. */
    public void add(YearMonth month, long micros, long commissionMicros) {
        if (micros != 0 && !month.equals(paidMonth)) {
            sql.update(
                    "INSERT INTO usage_month VALUES (?, ?, ?, ?, ?) ON CONFLICT (account, paid_month, month) DO UPDATE"
                            + " SET micros = usage_month.micros + excluded.micros,"
                            + " commission_micros = usage_month.commission_micros + excluded.commission_micros",
                    accountId,
                    paidMonth.toString(),
                    month.toString(),
                    micros,
                    commissionMicros);
        }
    }

    /** Oldest first. */
    public List<Part> parts() {
        return sql.query(
                "SELECT month, micros, commission_micros FROM usage_month WHERE account = ? AND paid_month = ? ORDER BY month",
                row -> new Part(row.getString(1), row.getLong(2), row.getLong(3)),
                accountId,
                paidMonth.toString());
    }
}
