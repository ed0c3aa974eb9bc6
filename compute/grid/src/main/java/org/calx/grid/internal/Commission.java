package org.calx.grid.internal;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import org.calx.app.config.ConfigFile;
import org.calx.service.ServiceProvider.OwnAccount;
import org.calx.service.store.Transaction;
import org.calx.support.Money;
import org.calx.support.Rounding;

/**
 * The venue's share of what sellers are paid for usage. A lease keeps the terms under which it was booked.
 *
 * @param accountId the account that collects it; 0 without a commission
 */
public record Commission(long bps, int accountId) {
    /** The section of the service's configuration. */
    public static final String KEY = "commission";

    /** The terms of a venue that takes none. */
    public static final Commission NONE = new Commission(0, 0);

    /** The terms from each lease on, and what each seller has paid in each UTC month. */
    public static final String MIGRATION = """
            CREATE TABLE commission_terms (first_lease BIGINT PRIMARY KEY, bps BIGINT NOT NULL, account INTEGER NOT NULL);
            CREATE TABLE commission (account INTEGER, month TEXT, micros BIGINT NOT NULL, PRIMARY KEY (account, month));
            """;

    private static final int PERCENT_DIGITS = 2;
    private static final long MAX_BPS = 5_000;
    private static final long WHOLE_BPS = 10_000;

    /**
     * Reads the section.
     *
     * @param prefix what precedes its key
     * @throws org.calx.app.UserError naming the key that is wrong
     */
    public static Commission read(ConfigFile file, String prefix) {
        String section = prefix + KEY;
        if (!file.has(section)) {
            return NONE;
        }
        file.refuseUnknown(section, Set.of("percent", "account"));
        return new Commission(
                file.decimal(section + ".percent", PERCENT_DIGITS, 0, MAX_BPS),
                file.whole(section + ".account", 1, Integer.MAX_VALUE));
    }

    /** The terms of a lease, by the number of its contract. */
    public static Commission of(Transaction sql, long leaseId) {
        return sql.first(
                        "SELECT bps, account FROM commission_terms WHERE first_lease <= ? ORDER BY first_lease DESC LIMIT 1",
                        row -> new Commission(row.getLong(1), row.getInt(2)),
                        leaseId)
                .orElse(NONE);
    }

    /** Makes these the terms of all later leases. */
    public void takeEffect(Transaction sql) {
        if (!equals(of(sql, Long.MAX_VALUE))) {
            sql.update(
                    "INSERT INTO commission_terms VALUES (?, ?, ?)"
                            + " ON CONFLICT (first_lease) DO UPDATE SET bps = excluded.bps, account = excluded.account",
                    sql.number("SELECT MAX(id) FROM lease") + 1,
                    bps,
                    accountId);
        }
    }

    /** The account that the venue opens for it, if any. */
    public List<OwnAccount> accounts() {
        return accountId == 0 ? List.of() : List.of(new OwnAccount("commissions", accountId, 0));
    }

    /** Its part of a payment, rounded down. */
    public long shareMicros(long paidMicros) {
        return new Money(paidMicros).share(bps, WHOLE_BPS, Rounding.DOWN).micros();
    }

    /** The rate, such as 2.50. */
    public BigDecimal percent() {
        return BigDecimal.valueOf(bps, PERCENT_DIGITS);
    }
}
