package org.calx.records.internal.books;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.model.Currency;
import org.calx.records.internal.books.BookShapes.BookBalance;
import org.calx.records.internal.books.BookShapes.BookLine;
import org.calx.records.internal.books.BookShapes.ClientMoney;
import org.calx.records.internal.books.BookShapes.MonthBooks;
import org.calx.records.internal.books.BookShapes.NamedAmount;
import org.calx.support.Money;

/** What the books say of a month or a date. */
record Reports(Journal journal) {
    static BigDecimal amount(long micros) {
        return new BigDecimal(new Money(micros).toString());
    }

    MonthBooks month(YearMonth month) {
        long firstDay = month.atDay(1).toEpochDay();
        long lastDay = month.atEndOfMonth().toEpochDay();
        List<BookBalance> balances = new ArrayList<>();
        List<NamedAmount> income = new ArrayList<>();
        for (Currency currency : Currency.values()) {
            Map<Chart, Long> opening = journal.balances(currency, firstDay - 1);
            Map<Chart, Long> closing = journal.balances(currency, lastDay);
            Map<Chart, Long> earned =
                    journal.sums(currency, "day >= ? AND day <= ? AND kind <> ?", firstDay, lastDay, Journal.OPENING);
            for (Chart account : Chart.values()) {
                if (opening.containsKey(account) || closing.containsKey(account)) {
                    balances.add(new BookBalance(
                            currency.name(),
                            account.title,
                            amount(opening.getOrDefault(account, 0L)),
                            amount(closing.getOrDefault(account, 0L))));
                }
                if (account.isInIncomeStatement() && earned.containsKey(account)) {
                    income.add(new NamedAmount(currency.name(), account.title, amount(-earned.get(account))));
                }
            }
        }
        List<BookLine> lines = journal.rows(firstDay, lastDay).stream()
                .map(row ->
                        new BookLine(row.date(), row.currency(), row.kind(), row.account().title, amount(row.micros())))
                .toList();
        return new MonthBooks(month.toString(), lastDay < journal.firstOpenDay(), balances, income, lines);
    }

    /** One report for each currency that has a balance. */
    List<ClientMoney> clientMoney(long day) {
        List<ClientMoney> reports = new ArrayList<>();
        for (Currency currency : Currency.values()) {
            Map<Chart, Long> balances = journal.balances(currency, day);
            if (!balances.isEmpty()) {
                reports.add(clientMoney(currency, day, balances));
            }
        }
        return reports;
    }

    private ClientMoney clientMoney(Currency currency, long day, Map<Chart, Long> balances) {
        long statementDay = journal.sql()
                .number("SELECT MAX(day) FROM book_bank WHERE currency = ? AND day <= ?", currency.name(), day);
        long bankMicros = balances.getOrDefault(Chart.BANK, 0L);
        return new ClientMoney(
                LocalDate.ofEpochDay(day),
                currency.name(),
                balances.entrySet().stream()
                        .filter(Reports::isOwed)
                        .map(owed -> new NamedAmount(currency.name(), owed.getKey().title, amount(-owed.getValue())))
                        .toList(),
                amount(owedMicros(balances)),
                amount(bankMicros),
                Optional.of(LocalDate.ofEpochDay(statementDay)).filter(_ -> statementDay > 0),
                amount(-balances.getOrDefault(Chart.SUSPENSE, 0L)),
                amount(bankMicros - owedMicros(balances)),
                amount(Sweeps.availableMicros(balances)));
    }

    static long owedMicros(Map<Chart, Long> balances) {
        return -balances.entrySet().stream()
                .filter(Reports::isOwed)
                .map(Map.Entry::getValue)
                .reduce(0L, Math::addExact);
    }

    private static boolean isOwed(Map.Entry<Chart, Long> balance) {
        return balance.getKey().isClientMoney() && balance.getValue() < 0;
    }
}
