package org.calx.records.home;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.model.AccountStatus;
import org.calx.service.ServiceMethods;
import org.calx.service.account.AccountFact;
import org.calx.service.account.Holdings;
import org.calx.service.method.Access;
import org.calx.service.method.Field;
import org.calx.service.method.NoParams;
import org.calx.service.store.Transaction;
import org.calx.view.VenueMirror;

/**
 * Stores every account's total with its loans and fund units after a settlement. Accounts are asked about one at a time, and the ledger is
 * read when the answer comes, so that a purchase in between is not counted twice.
 */
final class WorthHistory {
    static final String MIGRATION = """
        CREATE TABLE worth_day (account INTEGER, currency TEXT, day INTEGER, micros BIGINT NOT NULL,
            finance_micros BIGINT NOT NULL, PRIMARY KEY (account, currency, day));
        """;

    private static final String FINANCE = "finance";
    private static final long RETRY_MS = 10_000;
    private static final int MICRO_DIGITS = 6;

    private final Context context;
    private final SequencedSet<Integer> due = new LinkedHashSet<>();
    private CompletableFuture<Holdings> answer;
    private int askedAccountId;
    private long failedMs;

    record WorthDay(
            @Field("The currency.") String currency,
            @Field("The business date.") LocalDate date,

            @Field("The `total` of `get_summary` on that date, plus the next field.")
            BigDecimal total,

            @Field("Fund units at their last NAV and active loans that the account has funded, less what it owes.")
            BigDecimal loansAndUnits) {}

    WorthHistory(Context context) {
        this.context = context;
    }

    void declare(ServiceMethods<Transaction> methods) {
        WorthDay example =
                new WorthDay("USD", LocalDate.of(2027, 1, 15), new BigDecimal("1000.00"), new BigDecimal("250.00"));
        methods.stored(
                ServiceMethods.list(
                        "get_total_history",
                        Access.READ,
                        "Lists the account's total with loans and fund units after each of the last 400 business"
                                + " dates, oldest first. A date on which the finance service did not answer is missing.",
                        new NoParams(),
                        example),
                (sql, caller, _) -> days(sql, caller.accountId()));
    }

    private static List<WorthDay> days(Transaction sql, int accountId) {
        return sql.query(
                "SELECT currency, day, micros, finance_micros FROM worth_day WHERE account = ? AND day IN"
                        + " (SELECT DISTINCT day FROM worth_day WHERE account = ? ORDER BY day DESC LIMIT ?)"
                        + " ORDER BY day, currency",
                row -> new WorthDay(
                        row.getString(1),
                        LocalDate.ofEpochDay(row.getInt(2)),
                        Balances.decimal(row.getLong(3)),
                        Balances.decimal(row.getLong(4))),
                accountId,
                accountId,
                EquityHistory.MAX_DAYS);
    }

    /** Begins a round over the accounts that have had money. */
    void sampleAll() {
        VenueMirror venue = context.runtime().venue();
        venue.accounts().all().stream()
                .filter(account -> account.status() != AccountStatus.CLOSED
                        && !Balances.of(venue, account).isEmpty())
                .forEach(account -> due.add(account.accountId));
    }

    int doWork() {
        if (answer == null && !due.isEmpty() && Math.abs(context.nowMs() - failedMs) >= RETRY_MS) {
            askedAccountId = due.removeFirst();
            var finance = context.owners(AccountFact.HOLDINGS).get(FINANCE);
            answer = finance == null
                    ? CompletableFuture.completedFuture(Holdings.NONE)
                    : context.waking(finance.holdings(askedAccountId));
        }
        if (answer == null || !answer.isDone()) {
            return 0;
        }
        Holdings holdings = answer.exceptionally(_ -> null).join();
        answer = null;
        if (holdings == null) {
            failedMs = context.nowMs();
            due.add(askedAccountId);
        } else {
            store(holdings);
        }
        return 1;
    }

    private void store(Holdings holdings) {
        VenueMirror venue = context.runtime().venue();
        int day = EquityHistory.today(venue);
        List<Object[]> rows = new ArrayList<>();
        venue.accounts().find(askedAccountId).stream()
                .flatMap(account -> Balances.of(venue, account).stream())
                .forEach(balances -> {
                    String currency = balances.currency().name();
                    long financeMicros = financeMicros(holdings, currency);
                    rows.add(new Object[] {
                        askedAccountId, currency, day, balances.totalMicros() + financeMicros, financeMicros
                    });
                });
        context.runtime().transact(sql -> {
            sql.batch(
                    "INSERT INTO worth_day VALUES (?, ?, ?, ?, ?) ON CONFLICT (account, currency, day)"
                            + " DO UPDATE SET micros = excluded.micros, finance_micros = excluded.finance_micros",
                    rows);
            return null;
        });
    }

    /** A defaulted loan is still owed, but its lender cannot count on it. A tranche has no price. */
    private static long financeMicros(Holdings holdings, String currency) {
        Stream<BigDecimal> units = holdings.units().stream()
                .filter(held -> held.currency().equals(currency))
                .flatMap(held -> held.value().stream());
        Stream<BigDecimal> loans = holdings.loans().stream()
                .filter(loan -> loan.currency().equals(currency))
                .map(loan -> switch (loan.role() + " " + loan.state()) {
                    case "lender active" -> loan.outstanding();
                    case "borrower active", "borrower defaulted" ->
                        loan.outstanding().negate();
                    default -> BigDecimal.ZERO;
                });
        return Stream.concat(units, loans)
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .setScale(MICRO_DIGITS, RoundingMode.HALF_UP)
                .unscaledValue()
                .longValueExact();
    }
}
