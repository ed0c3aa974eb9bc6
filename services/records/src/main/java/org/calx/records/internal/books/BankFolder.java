package org.calx.records.internal.books;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.bank.BankEntry;
import org.calx.app.bank.BankStatement;
import org.calx.app.bank.TreasuryItems;
import org.calx.model.Currency;
import org.calx.operations.internal.BookItems;
import org.calx.records.internal.books.Journal.Leg;
import org.calx.records.internal.books.Journal.Source;
import org.calx.table.TableFault;

/**
 * Takes the bank statements of a folder into the books. What a closing balance has beyond the books goes to suspense; nothing is guessed.
 *
 * @param limitMicros the largest unexplained difference with which the end of day goes on
 */
record BankFolder(Path folder, long limitMicros) {
    private static final int DATE_LENGTH = "2027-01-31".length();
    private static final String DATED_NAME = "\\d{4}-\\d\\d-\\d\\d.*";

    /** Hidden files and office programs' lock files are no statements. */
    private static final String STATEMENT_NAME = "(?i)[^.~].*\\.(xml|csv|xlsx)(\\.gz)?";

    /** A Friday's statement may have the weekend, and the bank's clock may be ahead. */
    private static final int MAX_LATER_DAYS = 3;

    /** @param name empty for a table, which does not say it */
    private record BankAccount(Currency currency, String name) {}

    private record Closing(long day, String account, long micros, long treasuryMicros) {}

    boolean exists() {
        return Files.isDirectory(folder);
    }

    /**
     * Reads each date up to today whose files have changed. An open date has the balances of the files that are there, so removing a wrong
     * file undoes it.
     *
     * @return why files cannot be used
     */
    List<String> read(Journal journal, long today) {
        if (!exists()) {
            return List.of();
        }
        List<String> faults = new ArrayList<>();
        Map<String, Map<String, String>> known = new TreeMap<>();
        journal.sql()
                .query("SELECT name, version FROM book_file", row -> Map.entry(row.getString(1), row.getString(2)))
                .forEach(file -> versionsOfDate(known, file.getKey()).put(file.getKey(), file.getValue()));
        Map<String, Map<String, String>> found = new TreeMap<>();
        known.keySet().forEach(date -> found.put(date, new TreeMap<>()));
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.matches(DATED_NAME)) {
                    versionsOfDate(found, name).put(name, Files.size(file) + " " + Files.getLastModifiedTime(file));
                } else if (name.matches(STATEMENT_NAME)) {
                    faults.add("the bank statement " + name
                            + " is not in the books: its name must begin with the business date, such as 2027-01-29");
                }
            }
        } catch (IOException e) {
            return List.of("the folder " + folder + " cannot be read: " + e);
        }
        found.forEach((date, versions) -> {
            try {
                if (!versions.equals(known.get(date)) && LocalDate.parse(date).toEpochDay() <= today) {
                    take(journal, LocalDate.parse(date), versions);
                }
            } catch (UserError | TableFault | DateTimeParseException e) {
                faults.add("the bank statements of " + date + " are not in the books: " + e.getMessage());
            }
        });
        return faults;
    }

    private static Map<String, String> versionsOfDate(Map<String, Map<String, String>> byDate, String name) {
        return byDate.computeIfAbsent(name.substring(0, DATE_LENGTH), _ -> new TreeMap<>());
    }

    /** @param versions of all files of this date, by name */
    private void take(Journal journal, LocalDate date, Map<String, String> versions) {
        List<BankStatement> statements = versions.keySet().stream()
                .flatMap(name -> BankStatement.read(folder.resolve(name), "", null, null, null).stream())
                .toList();
        statements.forEach(statement -> checkDates(statement, date));
        long firstDay = Math.max(
                journal.firstOpenDay(),
                journal.sql().number("SELECT MIN(day) FROM book_leg WHERE kind = ?", Journal.OPENING));
        if (date.toEpochDay() >= firstDay) {
            replaceClosings(journal, date.toEpochDay(), statements);
        }
        for (BankStatement statement : statements) {
            statement.entries().forEach(entry -> new Sweeps(journal).onBankEntry(statement.currency(), entry));
        }
        journal.sql().update("DELETE FROM book_file WHERE name LIKE ?", date + "%");
        versions.forEach((name, version) -> journal.sql().update("INSERT INTO book_file VALUES (?, ?)", name, version));
    }

    /** Under its first date, a month's statement would count the month's payments twice. */
    private static void checkDates(BankStatement statement, LocalDate date) {
        long lastDay = statement.entries().stream()
                .mapToLong(BankEntry::bookingDay)
                .max()
                .orElse(0);
        if (lastDay > date.toEpochDay() + MAX_LATER_DAYS) {
            throw new UserError(
                    ExitCode.USAGE,
                    statement.name() + " has entries up to " + LocalDate.ofEpochDay(lastDay)
                            + ", so the file's name must begin with that date");
        }
    }

    /** Of several statements of one bank account the last one counts. An unchanged balance keeps the treasury's items of its time. */
    private void replaceClosings(Journal journal, long day, List<BankStatement> statements) {
        Map<BankAccount, Long> closingMicros = new HashMap<>();
        statements.forEach(statement -> closingMicros.put(
                new BankAccount(statement.currency(), statement.account()), statement.closingMicros()));
        List<BankAccount> stored = journal.sql()
                .query(
                        "SELECT currency, account FROM book_bank WHERE day = ?",
                        row -> new BankAccount(Currency.valueOf(row.getString(1)), row.getString(2)),
                        day);
        closingMicros.forEach((account, micros) -> journal.sql()
                .update(
                        "INSERT INTO book_bank VALUES (?, ?, ?, ?, ?) ON CONFLICT (currency, day, account)"
                                + " DO UPDATE SET micros = excluded.micros, treasury_micros = excluded.treasury_micros"
                                + " WHERE book_bank.micros <> excluded.micros",
                        account.currency.name(),
                        day,
                        account.name,
                        micros,
                        TreasuryItems.micros(folder, account.currency)));
        stored.stream().filter(account -> !closingMicros.containsKey(account)).forEach(account -> journal.sql()
                .update(
                        "DELETE FROM book_bank WHERE currency = ? AND day = ? AND account = ?",
                        account.currency.name(),
                        day,
                        account.name));
    }

    /** Brings the bank account to the closing balances of each open date that has a statement. */
    static void reconcile(Journal journal, Currency currency) {
        long openDay = journal.firstOpenDay();
        journal.sql()
                .update(
                        "DELETE FROM book_leg WHERE day >= ? AND currency = ? AND source = ?",
                        openDay,
                        currency.name(),
                        Source.STATEMENT.name());
        List<Closing> closings = journal.sql()
                .query(
                        "SELECT day, account, micros, treasury_micros FROM book_bank WHERE currency = ? ORDER BY day, account",
                        row -> new Closing(row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4)),
                        currency.name());
        Map<String, Long> bankMicros = new HashMap<>();
        Map<Chart, Long> balances = new EnumMap<>(Chart.class);
        long summedDay = -1;
        for (int index = 0; index < closings.size(); index++) {
            Closing closing = closings.get(index);
            if (index == 0 || closings.get(index - 1).day != closing.day) {
                // A table names no account, and sorts first. It may be of any account, so no balance is carried to or
                // from its date.
                bankMicros.keySet().removeIf(account -> account.isEmpty() || closing.account.isEmpty());
            }
            bankMicros.put(closing.account, closing.micros);
            if (closing.day < openDay || index + 1 < closings.size() && closings.get(index + 1).day == closing.day) {
                continue;
            }
            journal.sums(currency, "day > ? AND day <= ?", summedDay, closing.day)
                    .forEach((account, micros) -> balances.merge(account, micros, Math::addExact));
            summedDay = closing.day;
            long closingMicros = bankMicros.values().stream().reduce(0L, Math::addExact);
            long treasuryMicros = closing.treasuryMicros + balances.getOrDefault(Chart.TREASURY, 0L);
            long unexplainedMicros = closingMicros - balances.getOrDefault(Chart.BANK, 0L) - treasuryMicros;
            Leg bank = new Leg(closing.day, currency, Source.STATEMENT, "bank_statement", Chart.BANK);
            journal.post(bank, Chart.TREASURY, treasuryMicros);
            journal.post(bank, Chart.SUSPENSE, unexplainedMicros);
            balances.put(Chart.BANK, closingMicros);
            balances.put(Chart.TREASURY, -closing.treasuryMicros);
        }
    }

    /** Leaves for the end of day what the books explain of the banks' difference from the ledger. */
    void writeItems(Journal journal) throws IOException {
        Map<Currency, Long> explainedMicros = new EnumMap<>(Currency.class);
        for (Currency currency : Currency.values()) {
            explainedMicros.put(
                    currency,
                    journal.sums(currency, "source = ?", Source.HOUSE.name()).getOrDefault(Chart.SUSPENSE, 0L));
        }
        BookItems items = new BookItems(explainedMicros, limitMicros);
        if (exists()) {
            items.write(folder);
        }
    }
}
