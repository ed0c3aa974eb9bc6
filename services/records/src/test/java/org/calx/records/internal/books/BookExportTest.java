package org.calx.records.internal.books;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.calx.records.internal.books.BookShapes.BookBalance;
import org.calx.records.internal.books.BookShapes.BookLine;
import org.calx.records.internal.books.BookShapes.MonthBooks;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;

/** The export as a system that keeps whole cents imports it. */
class BookExportTest {
    private static final LocalDate FIRST = LocalDate.of(2027, 1, 1);
    private static final List<Chart> ACCOUNTS = List.of(Chart.CASH, Chart.FEES, Chart.ROUNDING, Chart.HELD);
    private static final int MAX_MICROS = 50_000;

    @Test
    void theRemainderOfAnEntryGoesToRounding() {
        List<BookLine> legs = List.of(
                leg(FIRST, "USD", Chart.HELD, new BigDecimal("10.01")),
                leg(FIRST, "USD", Chart.CASH, new BigDecimal("-9.755")),
                leg(FIRST, "USD", Chart.COMMISSIONS, new BigDecimal("-0.255")));

        assertThat(csv(List.of(), legs))
                .containsExactly(
                        "date,entry,kind,account,currency,debit,credit,rounded_debit,rounded_credit",
                        "2027-01-01,2027-01-01-USD-payment,payment,Liabilities:Customers:Held,USD,10.01,,10.01,",
                        "2027-01-01,2027-01-01-USD-payment,payment,Liabilities:Customers:Cash,USD,,9.755,,9.76",
                        "2027-01-01,2027-01-01-USD-payment,payment,Income:Commissions,USD,,0.255,,0.26",
                        "2027-01-01,2027-01-01-USD-payment,payment,Income:Rounding,USD,,0,0.01,");
    }

    @Test
    void everyEntryBalancesAndNoAccountDriftsOverAYear() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        Map<String, BigDecimal> exact = new TreeMap<>();
        Map<String, BigDecimal> imported = new TreeMap<>();
        for (LocalDate month = FIRST; month.getYear() == FIRST.getYear(); month = month.plusMonths(1)) {
            List<BookBalance> opening = new ArrayList<>();
            exact.forEach((key, sum) -> opening.add(new BookBalance(key.split(" ")[0], key.split(" ")[1], sum, sum)));
            List<BookLine> legs = new ArrayList<>();
            month.datesUntil(month.plusMonths(1))
                    .forEach(date -> List.of("EUR", "USD").forEach(unit -> legs.addAll(entry(random, date, unit))));
            legs.forEach(leg -> exact.merge(leg.currency() + " " + leg.account(), leg.amount(), BigDecimal::add));

            Map<String, BigDecimal> entries = new TreeMap<>();
            csv(opening, legs).stream().skip(1).map(row -> row.split(",", -1)).forEach(cells -> {
                assertThat(cells[7] + cells[8]).matches("\\d+\\.\\d\\d");
                BigDecimal amount = new BigDecimal(cells[7].isEmpty() ? "-" + cells[8] : cells[7]);
                entries.merge(cells[1], amount, BigDecimal::add);
                imported.merge(cells[4] + " " + cells[3], amount, BigDecimal::add);
            });

            assertThat(entries.values()).as("seed %d", seed).allMatch(sum -> sum.signum() == 0);
            exact.keySet().stream()
                    .filter(key -> !key.endsWith(Chart.ROUNDING.title))
                    .forEach(key -> assertThat(imported.get(key))
                            .as("seed %d, %s", seed, key)
                            .isEqualTo(exact.get(key).setScale(2, RoundingMode.HALF_UP)));
        }
    }

    /** The bank takes the other side of one to four random amounts. */
    private static List<BookLine> entry(Random random, LocalDate date, String currency) {
        List<BookLine> legs = new ArrayList<>();
        for (Chart account : ACCOUNTS.subList(0, 1 + random.nextInt(ACCOUNTS.size()))) {
            legs.add(leg(date, currency, account, BigDecimal.valueOf(random.nextInt(-MAX_MICROS, MAX_MICROS), 6)));
        }
        BigDecimal sum = legs.stream().map(BookLine::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
        legs.add(leg(date, currency, Chart.BANK, sum.negate()));
        return legs;
    }

    private static BookLine leg(LocalDate date, String currency, Chart account, BigDecimal amount) {
        return new BookLine(date, currency, "payment", account.title, amount);
    }

    private static List<String> csv(List<BookBalance> opening, List<BookLine> legs) {
        return new BookExport(new MonthBooks("2027-01", true, opening, List.of(), legs), Map.of()).csv();
    }
}
