package org.calx.app.bank;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.calx.app.CsvTable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Currency;
import org.calx.table.TimeForm;

/** Reads a bank statement that is a table, with the names that banks give its columns in English, German and Chinese. */
public final class StatementTable {
    private static final List<String> DATE =
            List.of("booking date", "date", "transaction date", "Buchungstag", "Buchungsdatum", "交易日期", "记账日期");
    private static final List<String> AMOUNT = List.of("amount", "Betrag", "Umsatz", "交易金额", "金额");
    private static final List<String> CREDIT =
            List.of("credit", "credit amount", "paid in", "money in", "Haben", "收入", "贷方金额");
    private static final List<String> DEBIT =
            List.of("debit", "debit amount", "paid out", "money out", "Soll", "支出", "借方金额");
    private static final List<String> BALANCE =
            List.of("balance", "running balance", "Saldo", "Saldo nach Buchung", "余额");
    private static final List<String> CURRENCY = List.of("currency", "Währung", "币种");
    private static final List<String> REFERENCE =
            List.of("bank reference", "transaction id", "reference", "id", "Bankreferenz", "流水号", "交易流水号");
    private static final int NONE = -1;

    private final Path file;
    private final CsvTable table;
    private final String currencyCode;
    private final int amount;
    private final int credit;
    private final int debit;
    private final int balance;

    private StatementTable(Path file, String currencyCode) {
        this.file = file;
        this.currencyCode = currencyCode;
        table = CsvTable.read(file);
        amount = place(AMOUNT);
        credit = place(CREDIT);
        debit = place(DEBIT);
        balance = place(BALANCE);
        if (amount == NONE && (credit == NONE || debit == NONE)) {
            throw table.headerFault("has no column amount, nor credit and debit");
        }
    }

    /**
     * Reads a file.
     *
     * @param account the bank account that it is of
     * @param currencyCode used where the table has no column for it; null for none
     * @param opening balance before the first entry, null if the table has a column of balances
     * @param closing balance after the last one, null likewise
     */
    public static BankStatement read(
            Path file, String account, String currencyCode, BigDecimal opening, BigDecimal closing) {
        return new StatementTable(file, currencyCode).read(account, opening, closing);
    }

    private int place(List<String> names) {
        return names.stream()
                .mapToInt(table::place)
                .filter(place -> place != NONE)
                .findFirst()
                .orElse(NONE);
    }

    private BankStatement read(String account, BigDecimal opening, BigDecimal closing) {
        if (balance == NONE && (opening == null || closing == null)) {
            throw table.headerFault("has no column balance: say --opening and --closing");
        }
        List<Integer> rows = new ArrayList<>();
        for (int row = 0; row < table.size(); row++) {
            rows.add(row);
        }
        if (balance != NONE && !isContinued(rows)) {
            Collections.reverse(rows);
            checkContinued(rows);
        }
        Currency currency = currency();
        List<BankEntry> entries = entries(account, rows);
        long first =
                opening != null ? micros(opening, "--opening") : balance(rows.getFirst()) - amount(rows.getFirst());
        long last = closing != null ? micros(closing, "--closing") : balance(rows.getLast());
        return new BankStatement(file.toString(), account, currency, first, last, entries);
    }

    private boolean isContinued(List<Integer> rows) {
        return firstGap(rows) == NONE;
    }

    /** The first row whose balance is not the one before and its amount. */
    private int firstGap(List<Integer> rows) {
        for (int i = 1; i < rows.size(); i++) {
            if (balance(rows.get(i)) != balance(rows.get(i - 1)) + amount(rows.get(i))) {
                return rows.get(i);
            }
        }
        return NONE;
    }

    /** Banks write the newest entry first or last. */
    private void checkContinued(List<Integer> newestLast) {
        int gap = firstGap(newestLast);
        if (gap != NONE) {
            throw table.refuseRow(
                    gap,
                    "does not add up: the balance " + BankStatement.amount(balance(gap)) + " is not the one before and "
                            + BankStatement.amount(amount(gap)));
        }
    }

    private List<BankEntry> entries(String account, List<Integer> rows) {
        int date = place(DATE);
        if (date == NONE) {
            throw table.headerFault("has no column date");
        }
        int reference = place(REFERENCE);
        TimeForm form = TimeForm.of(table.texts(date));
        List<BankEntry> entries = new ArrayList<>();
        for (int row : rows) {
            List<String> texts = new ArrayList<>();
            for (int column = 0; column < table.header().size(); column++) {
                texts.add(table.text(row, column));
            }
            String own = reference == NONE ? "" : table.text(row, reference);
            int day = day(row, date, form);
            long micros = amount(row);
            String key = EntryKeys.of(account, own, day, micros, texts, entries);
            entries.add(new BankEntry("row " + (row + 1), day, micros, key, texts));
        }
        return entries;
    }

    private int day(int row, int date, TimeForm form) {
        try {
            return (int) form.read(table.text(row, date)).day().toEpochDay();
        } catch (IllegalArgumentException e) {
            throw table.refuseRow(row, table.header().get(date) + " " + e.getMessage());
        }
    }

    private long amount(int row) {
        if (amount != NONE) {
            return micros(row, amount);
        }
        long in = table.text(row, credit).isEmpty() ? 0 : micros(row, credit);
        long out = table.text(row, debit).isEmpty() ? 0 : micros(row, debit);
        return in - Math.abs(out);
    }

    private long balance(int row) {
        return micros(row, balance);
    }

    private long micros(int row, int column) {
        String name = table.header().get(column);
        try {
            return BankStatement.micros(table.decimal(row, name));
        } catch (ArithmeticException e) {
            throw table.refuseRow(row, name + " '" + table.text(row, column) + "' is no amount of money");
        }
    }

    private static long micros(BigDecimal amount, String option) {
        try {
            return BankStatement.micros(amount);
        } catch (ArithmeticException e) {
            throw new UserError(ExitCode.USAGE, option + " " + amount + " is no amount of money");
        }
    }

    private Currency currency() {
        int column = place(CURRENCY);
        if (column == NONE && currencyCode == null) {
            throw table.headerFault("has no column currency: say --currency");
        }
        String code = column == NONE ? currencyCode : table.text(0, column);
        for (int row = 0; column != NONE && row < table.size(); row++) {
            if (!table.text(row, column).equalsIgnoreCase(code)) {
                throw table.refuseRow(row, "is in another currency than the first row, " + code);
            }
        }
        try {
            return BankStatement.currency(code);
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, file + ": " + e.getMessage());
        }
    }
}
