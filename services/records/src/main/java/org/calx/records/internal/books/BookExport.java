package org.calx.records.internal.books;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.calx.app.CsvTable;
import org.calx.app.CsvText;
import org.calx.records.internal.books.BookShapes.BookBalance;
import org.calx.records.internal.books.BookShapes.BookLine;
import org.calx.records.internal.books.BookShapes.MonthBooks;

/**
 * A month's journal for another accounting system.
 *
 * @param names that system's name for accounts of the chart; the others keep theirs
 */
public record BookExport(MonthBooks books, Map<String, String> names) {
    /** Words with single spaces between them. hledger reads two spaces of any script, a semicolon or a leading bracket as syntax. */
    private static final String NAME = "(?U)[\\p{L}\\p{N}][^\\s;]*( [^\\s;]+)*";

    private static final int CENT_DIGITS = 2;

    /**
     * Reads a table with the columns {@code account} and {@code name}.
     *
     * @throws org.calx.table.TableFault naming the row that is wrong
     */
    public static Map<String, String> readNames(Path file) {
        CsvTable table = CsvTable.read(file);
        table.requireColumns(List.of("account", "name"));
        List<String> chart =
                Arrays.stream(Chart.values()).map(account -> account.title).toList();
        Map<String, String> names = new HashMap<>();
        for (int row = 0; row < table.size(); row++) {
            String account = table.text(row, "account");
            if (!chart.contains(account)) {
                throw table.refuseRow(row, account + " is none of " + String.join(", ", chart));
            }
            if (!table.text(row, "name").matches(NAME)) {
                throw table.refuseRow(
                        row, "name must begin with a letter or digit, and have no ';' and only single, plain spaces");
            }
            if (names.put(account, table.text(row, "name")) != null) {
                throw table.refuseRow(row, account + " has a name already");
            }
        }
        return names;
    }

    /**
     * One row for each leg, without opening balances, so that months can be imported one after another. Beside its exact amount, a leg
     * has the change of its account's balance in whole cents. {@code Income:Rounding} takes what those leave of each entry.
     */
    public List<String> csv() {
        List<String> rows = new ArrayList<>();
        rows.add(CsvText.line(List.of(
                "date", "entry", "kind", "account", "currency", "debit", "credit", "rounded_debit", "rounded_credit")));
        Map<List<String>, BigDecimal> balances = new HashMap<>();
        books.balances().forEach(each -> balances.put(List.of(each.currency(), each.account()), each.opening()));
        books.journal().stream()
                .collect(Collectors.groupingBy(BookExport::entry, LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(legs -> roundEntry(legs, balances).forEach((leg, rounded) -> rows.add(row(leg, rounded))));
        return rows;
    }

    /** Returns each leg with its amount in whole cents, and adds the exact amounts to the balances. */
    private static Map<BookLine, BigDecimal> roundEntry(List<BookLine> legs, Map<List<String>, BigDecimal> balances) {
        BookLine first = legs.getFirst();
        BookLine rounding =
                new BookLine(first.date(), first.currency(), first.kind(), Chart.ROUNDING.title, BigDecimal.ZERO);
        Map<BookLine, BigDecimal> rounded = new LinkedHashMap<>();
        BigDecimal remainder = BigDecimal.ZERO;
        for (BookLine leg : legs) {
            BigDecimal balance = balances.merge(List.of(leg.currency(), leg.account()), leg.amount(), BigDecimal::add);
            BigDecimal change = round(balance).subtract(round(balance.subtract(leg.amount())));
            rounded.put(leg, change);
            remainder = remainder.subtract(change);
            if (leg.account().equals(Chart.ROUNDING.title)) {
                rounding = leg;
            }
        }
        if (remainder.signum() != 0) {
            rounded.merge(rounding, remainder, BigDecimal::add);
        }
        return rounded;
    }

    private static BigDecimal round(BigDecimal amount) {
        return amount.setScale(CENT_DIGITS, RoundingMode.HALF_UP);
    }

    private String row(BookLine leg, BigDecimal rounded) {
        List<String> cells = new ArrayList<>(
                List.of(leg.date().toString(), entry(leg), leg.kind(), name(leg.account()), leg.currency()));
        for (BigDecimal amount : List.of(leg.amount(), rounded)) {
            String text = amount.abs().toPlainString();
            cells.addAll(amount.signum() > 0 ? List.of(text, "") : List.of("", text));
        }
        return CsvText.line(cells);
    }

    /** A journal that stands alone: it begins with the balances of the day before, which are no income of the month. */
    public List<String> hledger() {
        List<String> rows = new ArrayList<>(List.of("decimal-mark .", ""));
        rows.add(YearMonth.parse(books.month()).atDay(1).minusDays(1) + " opening balances");
        for (BookBalance balance : books.balances()) {
            if (balance.opening().signum() != 0) {
                rows.add(posting(balance.account(), balance.opening().toPlainString(), balance.currency()));
            }
        }
        String entry = "";
        for (BookLine line : books.journal()) {
            if (!entry.equals(entry(line))) {
                entry = entry(line);
                rows.add("");
                rows.add(line.date() + " (" + entry + ") " + line.kind().replace('_', ' '));
            }
            rows.add(posting(line.account(), line.amount().toPlainString(), line.currency()));
        }
        return rows;
    }

    private String posting(String account, String amount, String currency) {
        return "    %-36s  %16s %s".formatted(name(account), amount, currency);
    }

    private static String entry(BookLine line) {
        return String.join("-", line.date().toString(), line.currency(), line.kind());
    }

    private String name(String account) {
        return names.getOrDefault(account, account);
    }
}
