package org.calx.app.bank;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.model.Currency;

/**
 * One {@code Stmt} of a camt.053. Only booked entries count. A multi-currency account gives one statement for each currency, and currencies
 * that the exchange does not settle in are skipped with a notice.
 */
final class CamtStatement {
    private final CamtFile file;
    private final XmlNode statement;
    private final String account;

    CamtStatement(CamtFile file, XmlNode statement) {
        this.file = file;
        this.statement = statement;
        account = Stream.of(statement.text("Acct", "Id", "IBAN"), statement.text("Acct", "Id", "Othr", "Id"))
                .filter(id -> !id.isEmpty())
                .findFirst()
                .orElse("");
    }

    List<BankStatement> read() {
        List<XmlNode> booked = statement.all("Ntry").filter(this::isBooked).toList();
        List<BankStatement> statements = new ArrayList<>();
        List<BankEntry> entries = new ArrayList<>();
        for (String code : currencies(booked)) {
            Currency currency;
            try {
                currency = BankStatement.currency(code);
            } catch (IllegalArgumentException e) {
                file.warn(statement, "the statement of account " + account + " is skipped: " + e.getMessage());
                continue;
            }
            int first = entries.size();
            booked.stream()
                    .filter(entry -> file.currency(entry).equals(code))
                    .forEach(entry -> new CamtEntry(file, entry, account).addTo(entries));
            statements.add(balanced(currency, List.copyOf(entries.subList(first, entries.size()))));
        }
        return statements;
    }

    private boolean isBooked(XmlNode entry) {
        String status = entry.text("Sts", "Cd") + entry.text("Sts");
        if (!"BOOK".equals(status)) {
            file.warn(entry, "left out, as the entry is not booked yet: " + status);
        }
        return "BOOK".equals(status);
    }

    /** Balances may be repeated in a reporting currency, so they decide only where the account names none of their currencies. */
    private Collection<String> currencies(List<XmlNode> entries) {
        List<String> ofBalances = statement.all("Bal").map(file::currency).toList();
        Set<String> codes = new LinkedHashSet<>();
        String ofAccount = statement.text("Acct", "Ccy");
        if (ofAccount.isEmpty() || !ofBalances.isEmpty() && !ofBalances.contains(ofAccount)) {
            codes.addAll(ofBalances);
        } else {
            codes.add(ofAccount);
        }
        for (XmlNode entry : entries) {
            String code = file.currency(entry);
            if (!ofBalances.isEmpty() && !ofBalances.contains(code)) {
                throw file.reject(
                        entry.find("Amt").orElse(entry),
                        "the amount is in " + code + ", the statement in " + ofBalances.getFirst());
            }
            codes.add(code);
        }
        return codes;
    }

    private BankStatement balanced(Currency currency, List<BankEntry> entries) {
        long netMicros = entries.stream().map(BankEntry::amountMicros).reduce(0L, Math::addExact);
        List<Long> interim = balances(currency, "ITBD");
        Optional<Long> closing = balances(currency, "CLBD").reversed().stream().findFirst();
        // Without a final balance the last interim one closes the statement, and so cannot also open it.
        List<Long> earlier =
                closing.isPresent() || interim.isEmpty() ? interim : interim.subList(0, interim.size() - 1);
        closing = closing.or(() -> interim.reversed().stream().findFirst()).or(file::takeClosing);
        Optional<Long> opening = Stream.of(balances(currency, "OPBD"), balances(currency, "PRCD"), earlier)
                .flatMap(List::stream)
                .findFirst()
                .or(file::takeOpening);
        if (opening.isEmpty() && closing.isEmpty()) {
            return ofAvailableBalances(currency, entries, netMicros);
        }
        long closingMicros = closing.orElseGet(() -> Math.addExact(opening.orElseThrow(), netMicros));
        long openingMicros = opening.orElse(Math.subtractExact(closingMicros, netMicros));
        if (opening.isEmpty()) {
            warnComputed("opening", openingMicros);
        } else if (closing.isEmpty()) {
            warnComputed("closing", closingMicros);
        }
        return new BankStatement(name(), account, currency, openingMicros, closingMicros, entries);
    }

    /** Available balances include holds and credit lines; they serve only if the booked entries explain their change. */
    private BankStatement ofAvailableBalances(Currency currency, List<BankEntry> entries, long netMicros) {
        List<Long> opening = balances(currency, "OPAV");
        List<Long> closing = balances(currency, "CLAV");
        if (opening.isEmpty() || closing.isEmpty() || closing.getLast() - opening.getFirst() != netMicros) {
            throw file.reject(
                    statement,
                    "the statement has no booked balance (OPBD, PRCD or CLBD) in " + currency
                            + "; give --opening or --closing");
        }
        file.warn(statement, "the statement has no booked balance; its available balances (OPAV, CLAV) are used");
        return new BankStatement(name(), account, currency, opening.getFirst(), closing.getLast(), entries);
    }

    private void warnComputed(String which, long micros) {
        file.warn(
                statement,
                "the statement has no booked " + which + " balance; it was computed from the entries as "
                        + BankStatement.amount(micros) + ". Give --" + which + " to check that no entry is missing");
    }

    private List<Long> balances(Currency currency, String kind) {
        return statement
                .all("Bal")
                .filter(balance -> balance.text("Tp", "CdOrPrtry", "Cd").equals(kind))
                .filter(balance -> file.currency(balance).equals(currency.name()))
                .map(file::micros)
                .toList();
    }

    private String name() {
        return file.path() + ", statement " + statement.text("Id");
    }
}
