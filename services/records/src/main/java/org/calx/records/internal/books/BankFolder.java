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
import java.util.Set;
import java.util.stream.Stream;
import org.calx.app.UserError;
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

    private record Closing(long day, String account, long micros, long treasuryMicros) {}

    boolean exists() {
        return Files.isDirectory(folder);
    }

    /**
     * Reads new and changed files up to today's.
     *
     * @return why files cannot be used
     */
    List<String> read(Journal journal, long today) {
        List<String> faults = new ArrayList<>();
        Set<String> known = Set.copyOf(
                journal.sql().query("SELECT name, version FROM book_file", row -> row.getString(1) + row.getString(2)));
        try (Stream<Path> files = exists() ? Files.list(folder) : Stream.empty()) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                String version = Files.size(file) + " " + Files.getLastModifiedTime(file);
                try {
                    if (name.matches("\\d{4}-\\d\\d-\\d\\d.*")
                            && !known.contains(name + version)
                            && dayOf(name) <= today) {
                        take(journal, file, version);
                    }
                } catch (UserError | TableFault | DateTimeParseException e) {
                    faults.add("the bank statement " + name + " is not in the books: " + e.getMessage());
                }
            }
        } catch (IOException e) {
            faults.add("the folder " + folder + " cannot be read: " + e);
        }
        return faults;
    }

    private static long dayOf(String name) {
        return LocalDate.parse(name.substring(0, DATE_LENGTH)).toEpochDay();
    }

    private void take(Journal journal, Path file, String version) {
        String name = file.getFileName().toString();
        long day = dayOf(name);
        long firstDay = Math.max(
                journal.firstOpenDay(),
                journal.sql().number("SELECT MIN(day) FROM book_leg WHERE kind = ?", Journal.OPENING));
        for (BankStatement statement : BankStatement.read(file, "", null, null, null)) {
            statement.entries().forEach(entry -> new Sweeps(journal).onBankEntry(statement.currency(), entry));
            if (day >= firstDay) {
                journal.sql()
                        .update(
                                "INSERT INTO book_bank VALUES (?, ?, ?, ?, ?) ON CONFLICT (currency, day, account)"
                                        + " DO UPDATE SET micros = excluded.micros, treasury_micros = excluded.treasury_micros",
                                statement.currency().name(),
                                day,
                                statement.account(),
                                statement.closingMicros(),
                                TreasuryItems.micros(folder, statement.currency()));
            }
        }
        journal.sql()
                .update(
                        "INSERT INTO book_file VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET version = excluded.version",
                        name,
                        version);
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
