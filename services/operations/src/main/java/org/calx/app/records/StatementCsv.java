package org.calx.app.records;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.calx.app.CsvText;
import org.calx.model.Currency;
import org.calx.view.Transaction;
import org.calx.view.internal.HeldCash;
import org.calx.view.internal.HeldMoney;
import org.calx.view.records.CashStatement;
import org.calx.view.records.HeldPosition;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementLine;

/** A statement as one table: of each currency the opening balance, the lines and the closing balance, then the positions. */
public final class StatementCsv {
    private static final List<String> HEADER = List.of(
            "date",
            "account_id",
            "account",
            "currency",
            "kind",
            "time",
            "journal_id",
            "instrument",
            "lots",
            "price",
            "amount",
            "balance",
            "amount_micros",
            "balance_micros",
            "trade_id",
            "order_id");

    private final Statement statement;
    private final HeldWords words;
    private final Consumer<String> out;

    /** Only a statement with legs has the last column, so that an earlier one keeps the digest that was confirmed. */
    private final boolean hasDescriptions;

    private final LineTimes times = new LineTimes();
    private final StringBuilder text = new StringBuilder();
    private final Map<String, String> symbolCells = new HashMap<>();

    /** The date and the account, with which every row begins. */
    private final String firstCells;

    private StatementCsv(Statement statement, HeldMoney held, Consumer<String> out) {
        words = new HeldWords(held, false);
        hasDescriptions = words.hasLegs();
        this.statement = statement;
        this.out = out;
        firstCells = CsvText.line(List.of(
                Words.date(statement.day()),
                Integer.toString(statement.account().accountId),
                statement.account().name,
                ""));
    }

    public static void lines(Statement statement, Consumer<String> out) {
        lines(statement, HeldMoney.NONE, out);
    }

    /** The same with the account's money outside its cash. */
    public static void lines(Statement statement, HeldMoney held, Consumer<String> out) {
        new StatementCsv(statement, held, out).write();
    }

    private void held(HeldCash held) {
        String place = held.place().name().toLowerCase(Locale.ROOT);
        String name = held.place() == HeldCash.Place.ESCROWED ? "delivery " + held.name() : held.name();
        balance(held.currency(), "opening_" + place, name, held.openingMicros());
        long balanceMicros = held.openingMicros();
        for (HeldCash.Line line : held.lines()) {
            long beforeCents = StatementLine.cents(balanceMicros);
            balanceMicros += line.amountMicros();
            long cents = StatementLine.cents(balanceMicros);
            String row = cells(
                    held.currency(),
                    place + "_" + Words.kind(line),
                    Instant.EPOCH.plusNanos(line.timestampNs()),
                    line.journalId() == 0 ? "" : line.journalId(),
                    name + words.shortSubject(held, line),
                    "",
                    "",
                    Words.cents(cents - beforeCents),
                    Words.cents(cents),
                    line.amountMicros(),
                    balanceMicros,
                    "",
                    "");
            emit(row, words.describe(line.journalId(), LegWords::forPayer).orElse(""));
        }
        balance(held.currency(), "closing_" + place, name, held.closingMicros());
    }

    private void write() {
        emit(CsvText.line(HEADER), "description");
        List<Conversion> conversions = new ArrayList<>();
        for (CashStatement cash : statement.cash()) {
            balance(cash.currency(), "opening_balance", cash.openingMicros());
            for (StatementLine line : cash.lines()) {
                line(cash.currency(), Words.kind(line), line);
                Conversion.collect(line, conversions);
            }
            balance(cash.currency(), "closing_balance", cash.closingMicros());
        }
        words.money().parts().forEach(this::held);
        for (CashStatement part : statement.defaultFund()) {
            balance(part.currency(), "opening_default_fund", part.openingMicros());
            part.lines().forEach(line -> line(part.currency(), "default_fund_" + Words.kind(line), line));
            balance(part.currency(), "closing_default_fund", part.closingMicros());
        }
        conversions.forEach(this::conversion);
        for (HeldPosition held : statement.positions()) {
            row(
                    held.instrument().product.spec.currency(),
                    "position",
                    "",
                    "",
                    held.instrument().spec.symbol(),
                    held.lots(),
                    Words.price(held.entryPriceMicros()),
                    "",
                    "",
                    "",
                    "",
                    "",
                    "");
        }
    }

    private void conversion(Conversion conversion) {
        Transaction trade = conversion.trade();
        String price = conversion.allInPrice().orElse(conversion.rentPrice()).toPlainString();
        row(
                trade.currency,
                "conversion",
                Words.time(trade),
                "",
                Words.symbol(trade),
                trade.lots(),
                price,
                "",
                "",
                "",
                "",
                trade.tradeId(),
                "");
    }

    private void balance(Currency currency, String kind, long micros) {
        balance(currency, kind, "", micros);
    }

    private void balance(Currency currency, String kind, String name, long micros) {
        String cents = Words.cents(StatementLine.cents(micros));
        row(currency, kind, "", "", name, "", "", "", cents, "", micros, "", "");
    }

    /** There may be millions of these, so only their one cell of free text is escaped. */
    private void line(Currency currency, String kind, StatementLine line) {
        Transaction cause = line.cause();
        text.setLength(0);
        text.append(firstCells).append(currency.name()).append(',').append(kind).append(',');
        times.instant(text, cause.timestampNs);
        number(line.journalId() != 0, line.journalId());
        text.append(',')
                .append(words.purpose(line.journalId())
                        .map(StatementCsv::cell)
                        .orElse(symbolCells.computeIfAbsent(Words.symbol(cause), StatementCsv::cell)));
        number(cause.instrument != null, cause.lots());
        text.append(',');
        if (cause.instrument != null) {
            Words.price(text, cause.priceMicros());
        }
        Words.cents(text.append(','), line.amountCents());
        Words.cents(text.append(','), line.balanceCents());
        text.append(',').append(line.amountMicros()).append(',').append(line.balanceMicros());
        number(cause.tradeId() != 0, cause.tradeId());
        number(cause.trade() != null, cause.orderId());
        emit(
                text.toString(),
                words.describe(line.journalId(), LegWords::forPayee).orElse(""));
    }

    private void number(boolean isPresent, long value) {
        text.append(',');
        if (isPresent) {
            text.append(value);
        }
    }

    private static String cell(String content) {
        return CsvText.line(List.of(content));
    }

    private void emit(String row, String description) {
        out.accept(hasDescriptions ? row + "," + (description.isEmpty() ? "" : cell(description)) : row);
    }

    private void row(Currency currency, Object... cells) {
        emit(cells(currency, cells), "");
    }

    private String cells(Currency currency, Object... cells) {
        List<String> row = new ArrayList<>(HEADER.size());

        row.add(currency.name());
        for (Object cell : cells) {
            row.add(cell.toString());
        }
        return firstCells + CsvText.line(row);
    }
}
