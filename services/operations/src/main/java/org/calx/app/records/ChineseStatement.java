package org.calx.app.records;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.model.JournalKind;
import org.calx.support.internal.statement.ChineseLayout;
import org.calx.view.Transaction;
import org.calx.view.internal.HeldMoney;
import org.calx.view.records.CashStatement;
import org.calx.view.records.ClearingDetails;
import org.calx.view.records.ClosedLots;
import org.calx.view.records.HeldPosition;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementLine;

/** A statement in the mark-to-market layout of Chinese futures firms: funds, payments, trades, closed lots and positions. */
public final class ChineseStatement {
    private final Statement statement;
    private final ClearingDetails details;
    private final CashStatement cash;
    private final Consumer<String> out;
    private final List<Transaction> transactions;
    private final List<ClosedLots> closed;

    private ChineseStatement(Statement statement, ClearingDetails details, CashStatement cash, Consumer<String> out) {
        this.statement = statement;
        this.details = details;
        this.cash = cash;
        this.out = out;
        transactions =
                cash.lines().stream().map(StatementLine::cause).distinct().toList();
        closed = ClosedLots.of(transactions, details);
    }

    /** Emits the statement line by line, one currency after another, and then the account's money outside its cash. */
    public static void lines(Statement statement, ClearingDetails details, HeldMoney held, Consumer<String> out) {
        lines(statement, details, out);
        HeldWords words = new HeldWords(held, true);
        held.parts().forEach(part -> StatementText.table(StatementText.held(part, words), 3, out));
    }

    /** The same with cash alone. */
    public static void lines(Statement statement, ClearingDetails details, Consumer<String> out) {
        ChineseLayout.heading(
                        statement.hasEnded(),
                        Integer.toString(statement.account().accountId),
                        statement.account().name,
                        Words.date(statement.day()))
                .forEach(out);
        Stream.concat(
                        statement.cash().stream().map(CashStatement::currency),
                        statement.positions().stream()
                                .map(held -> held.instrument().product.spec.currency()))
                .distinct()
                .map(currency -> statement.cash().stream()
                        .filter(cash -> cash.currency() == currency)
                        .findFirst()
                        .orElseGet(() -> new CashStatement(currency, 0, List.of(), 0)))
                .forEach(cash -> new ChineseStatement(statement, details, cash, out).write());
    }

    private void write() {
        List<CashStatement> fund = statement.defaultFund().stream()
                .filter(part -> part.currency() == cash.currency())
                .toList();
        table(
                List.of("资金状况", cash.currency().name()),
                1,
                funds().stream().filter(row -> !fund.isEmpty() || !row.contains(ChineseLayout.FUND_PAYMENTS)));
        table(List.of("违约基金", cash.currency().name()), 1, fund.stream().flatMap(ChineseStatement::defaultFund));
        table(
                ChineseLayout.PAYMENTS,
                1,
                cash.lines().stream().filter(ChineseStatement::isPayment).map(ChineseStatement::payment));
        Map<Transaction, List<ClosedLots>> byTrade = closed.stream().collect(Collectors.groupingBy(ClosedLots::by));
        table(
                ChineseLayout.TRADES,
                3,
                transactions.stream()
                        .filter(ClosedLots::isTrade)
                        .map(each -> trade(each, byTrade.getOrDefault(each, List.of()))));
        table(ChineseLayout.CLOSED, 3, closed.stream().map(ChineseStatement::closing));
        table(
                List.of("期转现", "租赁", "手数", "数量", "指数", "基差", "租价", "套保价", "综合单价", "综合总额"),
                2,
                Conversion.of(cash).stream().map(each -> each.row(each.rents() ? "租入" : "租出")));
        table(
                List.of("持仓汇总", "买持", "卖持", "开仓均价", "今结算", "浮动盈亏", "保证金占用"),
                1,
                statement.positions().stream()
                        .filter(held -> held.instrument().product.spec.currency() == cash.currency())
                        .map(this::position));
    }

    /** Each figure is a sum of printed cents, so they add up from one balance to the other. */
    private List<List<String>> funds() {
        long openingCents = StatementLine.cents(cash.openingMicros());
        long closingCents = StatementLine.cents(cash.closingMicros());
        long paidCents = cents(ChineseStatement::isPayment);
        long variationCents =
                cents(line -> line.kind() == JournalKind.VARIATION || line.kind() == JournalKind.FINAL_SETTLEMENT);
        // Until an instrument is settled, nothing of its closed lots is in the balance.
        long closedCents = StatementLine.cents(closed.stream()
                .filter(each -> each.by().instrument.settledDay() >= statement.day())
                .mapToLong(ClosedLots::gainMicros)
                .sum());
        long premiumCents = cents(line -> line.kind() == JournalKind.PREMIUM);
        long feeCents =
                cents(line -> line.kind() == JournalKind.TRADING_FEE || line.kind() == JournalKind.SETTLEMENT_FEE);
        long collateralCents = StatementLine.cents(details.collateralMicros().getOrDefault(cash.currency(), 0L));
        long marginCents = StatementLine.cents(details.marginMicros().getOrDefault(cash.currency(), 0L));
        long fundCents = cents(line -> line.kind() == JournalKind.FUND_CONTRIBUTION);
        return ChineseLayout.funds(
                new ChineseLayout.Cash(
                        openingCents,
                        paidCents,
                        closedCents,
                        variationCents,
                        premiumCents,
                        feeCents,
                        fundCents,
                        closingCents),
                "质押金",
                collateralCents,
                marginCents,
                0);
    }

    private static Stream<List<String>> defaultFund(CashStatement part) {
        long openingCents = StatementLine.cents(part.openingMicros());
        long closingCents = StatementLine.cents(part.closingMicros());
        long paidCents = part.lines().stream()
                .filter(line -> line.kind() == JournalKind.FUND_CONTRIBUTION)
                .mapToLong(StatementLine::amountCents)
                .sum();
        return Stream.of(
                figure("上日余额", openingCents),
                figure("缴存及退还", paidCents),
                figure("违约损失分摊", closingCents - openingCents - paidCents),
                figure("当日余额", closingCents));
    }

    private long cents(Predicate<StatementLine> counts) {
        return cash.lines().stream()
                .filter(counts)
                .mapToLong(StatementLine::amountCents)
                .sum();
    }

    private static boolean isPayment(StatementLine line) {
        return line.kind() == JournalKind.DEPOSIT || line.kind() == JournalKind.WITHDRAWAL;
    }

    private static List<String> figure(String name, long cents) {
        return List.of(name, Words.cents(cents));
    }

    private static List<String> payment(StatementLine line) {
        return List.of(
                "流水号 " + line.journalId(),
                Words.cents(Math.max(0, line.amountCents())),
                Words.cents(Math.max(0, -line.amountCents())));
    }

    private static List<String> trade(Transaction trade, List<ClosedLots> closes) {
        long lots = Math.abs(trade.lots());
        boolean opens = closes.stream().mapToLong(ClosedLots::lots).sum() < lots;
        return List.of(
                Words.symbol(trade),
                side(trade),
                Stream.concat(closes.stream().map(ChineseStatement::effect), opens ? Stream.of("开仓") : Stream.empty())
                        .distinct()
                        .collect(Collectors.joining("+")),
                Words.price(trade.priceMicros()),
                Long.toString(lots),
                money(Math.multiplyExact(lots * trade.instrument.spec.unitsPerLot(), trade.priceMicros())),
                money(trade.feeMicros()),
                money(closes.stream().mapToLong(ClosedLots::gainMicros).sum()),
                tradeId(trade));
    }

    private static List<String> closing(ClosedLots lots) {
        return List.of(
                Words.symbol(lots.by()),
                side(lots.by()),
                effect(lots),
                Words.price(lots.by().priceMicros()),
                Long.toString(lots.lots()),
                Words.price(lots.costMicros()),
                money(lots.gainMicros()),
                tradeId(lots.by()));
    }

    private List<String> position(HeldPosition held) {
        return List.of(
                held.instrument().spec.symbol(),
                Long.toString(Math.max(0, held.lots())),
                Long.toString(Math.max(0, -held.lots())),
                Words.price(held.entryPriceMicros()),
                Words.price(held.priceMicros()),
                money(held.sinceEntryMicros()),
                money(isNetSide(held) ? details.positionMarginMicros().get(held.instrument()) : 0));
    }

    /** Margin is on the net position, so it is shown with the larger side. */
    private boolean isNetSide(HeldPosition held) {
        return statement.positions().stream()
                .noneMatch(other ->
                        other.instrument() == held.instrument() && Math.abs(other.lots()) > Math.abs(held.lots()));
    }

    private static String side(Transaction trade) {
        return trade.lots() > 0 ? "买" : "卖";
    }

    private static String effect(ClosedLots lots) {
        return lots.isOfToday() ? "平今" : "平昨";
    }

    private static String tradeId(Transaction trade) {
        return trade.tradeId() == 0 ? "" : Long.toString(trade.tradeId());
    }

    private static String money(long micros) {
        return Words.cents(StatementLine.cents(micros));
    }

    private void table(List<String> header, int texts, Stream<List<String>> body) {
        ChineseLayout.table(header, texts, body, out);
    }
}
