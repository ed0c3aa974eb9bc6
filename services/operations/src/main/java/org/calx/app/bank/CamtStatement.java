package org.calx.app.bank;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Currency;

/** One statement of a camt.053: booked entries alone count, and one that has several transactions is taken apart. */
final class CamtStatement {
    private static final int DATE_LENGTH = 10;

    private final Path file;
    private final XmlNode statement;
    private final List<BankEntry> entries = new ArrayList<>();
    private String account;
    private Currency currency;

    CamtStatement(Path file, XmlNode statement) {
        this.file = file;
        this.statement = statement;
    }

    BankStatement read() {
        XmlNode opening = balance("OPBD", "PRCD", "ITBD")
                .orElseThrow(() -> refuse(statement, "the statement has no opening balance (OPBD or PRCD)"));
        XmlNode closing = balance("CLBD", "ITBD")
                .orElseThrow(() -> refuse(statement, "the statement has no closing balance (CLBD)"));
        account = Stream.of(statement.text("Acct", "Id", "IBAN"), statement.text("Acct", "Id", "Othr", "Id"))
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
        currency = currency(opening.find("Amt").orElseThrow(() -> refuse(opening, "the balance has no amount")));
        statement.all("Ntry").forEach(this::entry);
        String name = file + ", statement " + statement.text("Id");
        return new BankStatement(name, account, currency, amount(opening), amount(closing), List.copyOf(entries));
    }

    /** The balance of the first of these kinds that is there; of interim ones the last is the closing one. */
    private Optional<XmlNode> balance(String... kinds) {
        for (String kind : kinds) {
            List<XmlNode> found = statement
                    .all("Bal")
                    .filter(node -> node.text("Tp", "CdOrPrtry", "Cd").equals(kind))
                    .toList();
            if (!found.isEmpty()) {
                return Optional.of(kinds[0].equals("CLBD") ? found.getLast() : found.getFirst());
            }
        }
        return Optional.empty();
    }

    private void entry(XmlNode entry) {
        String status = entry.text("Sts", "Cd") + entry.text("Sts");
        if (!"BOOK".equals(status)) {
            System.err.println(
                    "calx: " + file + ", line " + entry.line + ": left out, as the entry is not booked yet: " + status);
            return;
        }
        long micros = amount(entry);
        int day = day(entry);
        List<XmlNode> transactions =
                entry.all("NtryDtls").flatMap(details -> details.all("TxDtls")).toList();
        List<Long> parts = parts(entry, transactions, micros);
        for (int i = 0; i < parts.size(); i++) {
            List<String> texts = new ArrayList<>();
            (parts.size() == 1 ? entry : transactions.get(i)).texts(texts::add);
            String reference = reference(entry, transactions) + (parts.size() == 1 ? "" : "." + (i + 1));
            String key = EntryKeys.of(account, reference, day, parts.get(i), texts, entries);
            entries.add(new BankEntry("line " + entry.line, day, parts.get(i), key, texts));
        }
    }

    /** The bank's own; NtryRef counts within the statement alone. */
    private static String reference(XmlNode entry, List<XmlNode> transactions) {
        String reference = entry.text("AcctSvcrRef");
        return reference.isEmpty() && transactions.size() == 1
                ? transactions.getFirst().text("Refs", "AcctSvcrRef")
                : reference;
    }

    /** The amounts of an entry's transactions, if each has one and they come to the entry's; else the entry's alone. */
    private List<Long> parts(XmlNode entry, List<XmlNode> transactions, long micros) {
        List<Long> parts = new ArrayList<>();
        long sum = 0;
        for (XmlNode transaction : transactions) {
            Optional<XmlNode> amount = transaction.find("Amt").or(() -> transaction.find("AmtDtls", "TxAmt", "Amt"));
            if (amount.isEmpty() || !amount.get().currency.equalsIgnoreCase(currency.name())) {
                return List.of(micros);
            }
            String direction = transaction.text("CdtDbtInd");
            long part = signed(amount.get(), direction.isEmpty() ? entry.text("CdtDbtInd") : direction);
            parts.add(part);
            sum = Math.addExact(sum, part);
        }
        return sum == micros && !parts.isEmpty() ? parts : List.of(micros);
    }

    private long amount(XmlNode owner) {
        XmlNode amount = owner.find("Amt").orElseThrow(() -> refuse(owner, owner.name + " has no amount"));
        if (currency(amount) != currency) {
            throw refuse(amount, "the amount is in " + amount.currency + ", the statement in " + currency);
        }
        return signed(amount, owner.text("CdtDbtInd"));
    }

    private long signed(XmlNode amount, String direction) {
        try {
            long micros = BankStatement.micros(new BigDecimal(amount.text()));
            return switch (direction) {
                case "CRDT" -> micros;
                case "DBIT" -> -micros;
                default -> throw refuse(amount, "CdtDbtInd must be CRDT or DBIT, not '" + direction + "'");
            };
        } catch (ArithmeticException | NumberFormatException e) {
            throw refuse(amount, "'" + amount.text() + "' is no amount");
        }
    }

    private Currency currency(XmlNode amount) {
        try {
            return BankStatement.currency(amount.currency);
        } catch (IllegalArgumentException e) {
            throw refuse(amount, e.getMessage());
        }
    }

    private int day(XmlNode entry) {
        String text = Stream.of("BookgDt", "ValDt")
                .map(date -> entry.text(date, "Dt") + entry.text(date, "DtTm"))
                .filter(date -> !date.isEmpty())
                .findFirst()
                .orElseThrow(() -> refuse(entry, "the entry has no booking date"));
        try {
            return (int) LocalDate.parse(text.substring(0, Math.min(DATE_LENGTH, text.length())))
                    .toEpochDay();
        } catch (DateTimeException e) {
            throw refuse(entry, "'" + text + "' is no date");
        }
    }

    private UserError refuse(XmlNode node, String reason) {
        return new UserError(ExitCode.USAGE, file + ", line " + node.line + ": " + reason);
    }
}
