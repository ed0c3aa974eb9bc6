package org.calx.app.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.cluster.InProcessExchange;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.OrderType;
import org.calx.model.PositionEffect;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;
import org.calx.view.internal.HeldMoney;
import org.calx.view.records.Statement;
import org.calx.view.records.StatementReader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The worked example of the page on statements, carried out by the exchange. */
class StatementPageTest {
    private static final Path PAGE = Path.of("..", "..", "docs", "account", "statements.md");
    private static final int FIRST_DAY = day("2026-12-30");
    private static final int LAST_DAY = day("2026-12-31");
    private static final int FUTURE = 1;
    private static final int CALL = 2;
    private static final int FORWARD = 3;
    private static final int JANUARY = 4;
    private static final int GATEWAY = 2;
    private static final int LAB = 1;
    private static final int CLOUD = 2;
    private static final int UNITS = 730;

    private long nowNs;
    private final InProcessExchange exchange = new InProcessExchange(() -> nowNs);
    private final ExchangeClient client = exchange.client(1, 1);

    @BeforeEach
    void trade() {
        at("2026-12-30T08:00:00Z");
        list();
        at("2026-12-30T09:00:00Z");
        done(client.deposit(LAB, Currency.USD, 10_000_000_000L));
        at("2026-12-30T10:00:00Z");
        trade(FUTURE, Side.BUY, 260, 2);
        at("2026-12-30T11:00:00Z");
        trade(CALL, Side.BUY, 20, 1);
        at("2026-12-30T17:00:00Z");
        done(client.setMark(FUTURE, 2_650_000));
        close(FIRST_DAY, 2_640_000);
        done(client.settleInstrument(FUTURE, FIRST_DAY));
        done(client.settleInstrument(CALL, FIRST_DAY));
        at("2026-12-31T08:00:00Z");
        done(client.setMarketPhase(1, LAST_DAY, MarketPhase.OPEN));
        at("2026-12-31T10:00:00Z");
        trade(FUTURE, Side.SELL, 270, 1);
        at("2026-12-31T17:00:00Z");
        close(LAST_DAY, 2_680_000);
        done(client.expireInstrument(FUTURE, LAST_DAY));
        done(client.expireInstrument(CALL, LAST_DAY));
        done(client.setMarketPhase(1, day("2027-01-04"), MarketPhase.OPEN));
    }

    @Test
    void thePageShowsWhatIsPrinted() throws IOException {
        String page = Files.readString(PAGE);
        for (int day : new int[] {FIRST_DAY, LAST_DAY}) {
            List<String> lines = new ArrayList<>();
            StatementText.lines(statement("ai-lab", day), lines::add);
            assertThat(page).contains(String.join("\n", lines));
        }
    }

    /**
     * Cash on the 30th: 10,000 − 2 × 1.255 − 0.20 × 730 − 1.255 + 2 × 0.05 × 730. On the 31st one lot goes at 2.70; the other one expires at
     * (2.64 + 2.68) / 2 = 2.66 and the call at 0.16: 0.05 × 730 + 0.01 × 730 + 0.16 × 730, less 1.255 and 2 × 0.40.
     */
    @Test
    void linesSumFromOpeningToClosingBalanceToTheMicro() {
        Statement first = statement("1", FIRST_DAY);
        assertThat(first.cash()).hasSize(1);
        assertThat(first.cash().getFirst().openingMicros()).isZero();
        assertThat(first.cash().getFirst().closingMicros()).isEqualTo(9_923_235_000L);
        assertThat(first.positions()).extracting(held -> held.lots()).containsExactly(2L, 1L);
        Statement last = statement("1", LAST_DAY);
        assertThat(last.cash().getFirst().openingMicros()).isEqualTo(9_923_235_000L);
        assertThat(last.cash().getFirst().closingMicros())
                .isEqualTo(9_923_235_000L + 36_500_000 + 7_300_000 + 116_800_000 - 1_255_000 - 800_000);
        assertThat(last.positions()).isEmpty();
        for (Statement statement : List.of(first, last)) {
            var cash = statement.cash().getFirst();
            assertThat(cash.openingMicros()
                            + cash.lines().stream()
                                    .mapToLong(line -> line.amountMicros())
                                    .sum())
                    .isEqualTo(cash.closingMicros());
            assertThat(cash.lines())
                    .allSatisfy(line -> assertThat(line.journalId()).isPositive());
        }
    }

    /** The page's figures are worked out beside its example. */
    @Test
    void thePageShowsTheChineseStatement() throws IOException {
        assertThat(Files.readString(PAGE).replaceAll(" +", " ")).contains(chinese(LAST_DAY));
    }

    @Test
    void theChineseStatementHasALineAndABalanceForTheDefaultFund() {
        at("2027-01-04T10:00:00Z");
        done(client.setFundContribution(LAB, Currency.USD, 1_400 * Currency.MICROS));

        assertThat(chinese(day("2027-01-04")))
                .contains("违约基金收支 -1400.00", "其他收支 0.00", "缴存及退还 1400.00", "当日余额 1400.00");
    }

    /** Five lots of 730 hours at 2.50, with a stress of 35 % and a scan range of 0.30. */
    @Test
    void theChineseStatementShowsBothMargins() {
        int monday = day("2027-01-04");
        at("2027-01-04T10:00:00Z");
        done(client.listInstrument(
                new InstrumentSpec(JANUARY, "JAN", 1, monday, monday + 27, monday + 25, UNITS, 2_500_000)));
        done(client.setRiskArray(JANUARY, 1, ScenarioArray.ofFuture(300_000L * UNITS)));
        trade(JANUARY, Side.BUY, 250, 5);
        done(client.setMark(JANUARY, 2_500_000));
        done(client.setStressMargin(1, 3_500, 3_500, 0));

        StatementReader reader = read("ai-lab", monday, 0);
        Statement statement = reader.finish();
        List<String> lines = new ArrayList<>();
        ChineseStatement.lines(statement, reader.details(statement), reader.heldMoney(statement), lines::add);
        assertThat(String.join("\n", lines).replaceAll(" +", " "))
                .contains("保证金占用 3193.75", "维持保证金 1095.00", "应追加资金 0.00");
    }

    /** The forward is that of docs/rulebook/delivery.md: 480 of prepayment, and two bonds of 96. */
    @Test
    void moneyOutsideCashIsCarriedFromDayToDay() throws IOException {
        int monday = day("2027-01-04");
        done(client.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        ExchangeClient gateway = exchange.client(GATEWAY, 1);
        at("2027-01-04T09:00:00Z");
        for (long amount : new long[] {2_000, 500}) {
            done(gateway, gateway.requestWithdrawal(LAB, Currency.USD, amount * Currency.MICROS, "DE02"));
        }
        done(gateway, gateway.cancelWithdrawal(LAB, 2));
        at("2027-01-04T10:00:00Z");
        done(client.setCollateralKind(
                1, Currency.USD, false, Currency.USD, 50, 10_000, 86_400_000_000_000L, "US-BILL"));
        done(client.depositCollateral(LAB, 1, 5_000 * Currency.MICROS));
        done(client.listForward(FORWARD, 1, monday + 1, monday + 1, monday, 24, 2_500_000, 2_000, 2_000, 0, 1, "DAY"));
        done(client.setRiskArray(FORWARD, 1, ScenarioArray.ofFuture(300_000L * 24)));
        trade(FORWARD, Side.BUY, 250, 8);
        at("2027-01-04T17:00:00Z");
        close(monday, 2_500_000);
        done(client.settleInstrument(FORWARD, monday));
        done(client.expireInstrument(FORWARD, monday));
        done(client.setMarketPhase(1, monday + 1, MarketPhase.OPEN));
        long imageAfter = exchange.lastEventSequence();
        done(client.requestImage());
        done(client.settleWithdrawal(LAB, 1, true, monday, "paid"));
        done(client.setMarketPhase(1, monday + 1, MarketPhase.CLOSED));
        done(client.setMarketPhase(1, monday + 2, MarketPhase.OPEN));

        String first = outsideCash(monday, 0);
        assertThat(Files.readString(PAGE).replaceAll(" +", " ")).contains(first);
        assertThat(outsideCash(monday + 1, 0))
                .contains("opening balance 2000.00", "payment withdrawal 1 -2000.00 0.00")
                .contains("US-BILL amount balance\n opening balance 5000.00\n closing balance 5000.00");
        assertThat(outsideCash(monday + 2, imageAfter))
                .as("from a state image")
                .isEqualTo(outsideCash(monday + 2, 0))
                .contains("delivery 1 amount balance\n opening balance 672.00\n closing balance 672.00")
                .doesNotContain("pending");
    }

    private String outsideCash(int day, long afterEvent) {
        StatementReader reader = read("ai-lab", day, afterEvent);
        HeldMoney held = reader.heldMoney(reader.finish());
        List<String> lines = new ArrayList<>();
        held.parts()
                .forEach(part ->
                        StatementText.table(StatementText.held(part, new HeldWords(held, false)), 3, lines::add));
        return String.join("\n", lines).replaceAll(" +", " ");
    }

    /**
     * On the 4th the lab opens 2 long at 2.60 and 2 short at 2.62, and settles at 2.61. On the 5th it opens 1 long at 2.63, closes that
     * at 2.66 for 730 × 0.03, and closes 1 short at 2.60 for 730 × 0.01.
     */
    @Test
    void longAndShortLotsAreListedApart() {
        int monday = day("2027-01-04");
        int last = day("2027-01-29");
        done(client.listInstrument(
                new InstrumentSpec(JANUARY, "H100-29JAN27", 1, monday, last, last, UNITS, 2_610_000)));
        done(client.setRiskArray(JANUARY, 1, ScenarioArray.ofFuture(300_000L * UNITS)));
        done(client.setMark(JANUARY, 2_610_000));
        done(client.setPositionMode(LAB, true));
        tradeJanuary(Side.BUY, 260, 2, PositionEffect.OPEN);
        tradeJanuary(Side.SELL, 262, 2, PositionEffect.OPEN);
        long imageAfter = exchange.lastEventSequence();
        done(client.requestImage());
        close(monday, 2_610_000);
        done(client.settleInstrument(JANUARY, monday));
        done(client.setMarketPhase(1, monday + 1, MarketPhase.OPEN));
        tradeJanuary(Side.BUY, 263, 1, PositionEffect.OPEN);
        tradeJanuary(Side.SELL, 266, 1, PositionEffect.CLOSE_TODAY);
        tradeJanuary(Side.BUY, 260, 1, PositionEffect.CLOSE_YESTERDAY);
        close(monday + 1, 2_610_000);
        done(client.settleInstrument(JANUARY, monday + 1));

        assertThat(chinese(monday))
                .contains("买 开仓 2.60 2", "卖 开仓 2.62 2", "H100-29JAN27 2 0 2.60 2.61 14.60 0.00")
                .contains("H100-29JAN27 0 2 2.62 2.61 14.60 0.00", "持仓盯市盈亏 29.20")
                .doesNotContain("平仓明细");
        // The long side's average stays (2 × 2.60 + 2.63) / 3 = 2.61 after a close.
        assertThat(chinese(monday + 1))
                .contains("卖 平今 2.66 1 2.63 21.90", "买 平昨 2.60 1 2.61 7.30", "平仓盈亏 29.20", "持仓盯市盈亏 0.00")
                .contains("H100-29JAN27 2 0 2.61 2.61 0.00 219.00", "H100-29JAN27 0 1 2.62 2.61 7.30 0.00");
        assertThat(chinese(monday + 1, imageAfter)).as("from a state image").isEqualTo(chinese(monday + 1));
    }

    private void tradeJanuary(Side side, long ticks, long lots, PositionEffect effect) {
        done(client.submitOrder(OrderRequest.limit(CLOUD, JANUARY, side.opposite(), ticks, lots)));
        OrderRequest order =
                new OrderRequest(LAB, JANUARY, side, OrderType.LIMIT, TimeInForce.DAY, false, ticks, lots, "", "");
        done(client.submitOrder(order.with(order.terms().withReduceOnly(effect.closes())), effect));
    }

    private String chinese(int day) {
        return chinese(day, 0);
    }

    private String chinese(int day, long afterEvent) {
        StatementReader reader = read("ai-lab", day, afterEvent);
        Statement statement = reader.finish();
        List<String> lines = new ArrayList<>();
        ChineseStatement.lines(statement, reader.details(statement), lines::add);
        return String.join("\n", lines).replaceAll(" +", " ");
    }

    @Test
    void spreadsheetsShowTextsAsText() {
        List<String> lines = new ArrayList<>();
        StatementCsv.lines(statement("2", FIRST_DAY), lines::add);
        assertThat(lines.getFirst()).startsWith("date,account_id,account,currency,kind,");
        assertThat(lines.get(1)).isEqualTo("2026-12-30,2,'=cloud(1),USD,opening_balance,,,,,,,0.00,,0,,");
        assertThat(lines.getLast())
                .isEqualTo("2026-12-30,2,'=cloud(1),USD,position,,,H100-31DEC26-2d50-C,-1,0.20,,,,,,");
    }

    private Statement statement(String account, int day) {
        return read(account, day, 0).finish();
    }

    private StatementReader read(String account, int day, long afterEvent) {
        StatementReader reader = new StatementReader(account, day);
        try (EventFeed feed = exchange.feed(afterEvent)) {
            while (feed.poll(reader, 100) > 0) {
                // Until nothing is left.
            }
        }
        return reader;
    }

    private void list() {
        done(client.openVenue(new VenueLimits(16, 16, 1_024, 100, 100, 64, 16)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            done(client.setProtocolVersion(version));
        }
        done(client.defineMarket(new MarketSpec(1, "COMPUTE", FIRST_DAY)));
        done(client.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        done(client.setProductParameters(new ProductParameters(
                1, 755_000, 1_255_000, 400_000, 50, 20, 500, 1_000, 0, 10, 10, 86_400_000_000_000L)));
        done(client.listInstrument(
                new InstrumentSpec(FUTURE, "H100-31DEC26", 1, FIRST_DAY, LAST_DAY, LAST_DAY, UNITS, 2_600_000)));
        done(client.listInstrument(new InstrumentSpec(
                CALL,
                "H100-31DEC26-2d50-C",
                1,
                FIRST_DAY,
                LAST_DAY,
                LAST_DAY,
                UNITS,
                200_000,
                new OptionTerms(FUTURE, OptionType.CALL, 2_500_000))));
        done(client.setRiskArray(FUTURE, 1, ScenarioArray.ofFuture(300_000L * UNITS)));
        done(client.setRiskArray(CALL, 1, ScenarioArray.ofFuture(100_000L * UNITS)));
        done(client.setMark(FUTURE, 2_600_000));
        done(client.setMark(CALL, 200_000));
        done(client.openAccount(LAB, "ai-lab"));
        done(client.openAccount(CLOUD, "=cloud(1)"));
        done(client.deposit(CLOUD, Currency.USD, 1_000_000_000_000L));
        done(client.setMarketPhase(1, FIRST_DAY, MarketPhase.OPEN));
    }

    /** The lab trades with what the cloud has in the book. */
    private void trade(int instrument, Side side, long ticks, long lots) {
        done(client.submitOrder(OrderRequest.limit(CLOUD, instrument, side.opposite(), ticks, lots)));
        done(client.submitOrder(OrderRequest.limit(LAB, instrument, side, ticks, lots)));
    }

    private void close(int day, long fixingMicros) {
        done(client.setMarketPhase(1, day, MarketPhase.CLOSING));
        done(client.setMarketPhase(1, day, MarketPhase.CLOSED));
        done(client.publishFixing(new Fixing(1, day, fixingMicros, 5, FixingStatus.FINAL)));
    }

    private void done(CompletableFuture<CommandOutcome> command) {
        done(client, command);
    }

    private static void done(ExchangeClient sender, CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            sender.poll();
        }
        assertThat(command.join().accepted()).as("%s", command.join()).isTrue();
    }

    private void at(String time) {
        nowNs = Instant.parse(time).getEpochSecond() * 1_000_000_000L;
    }

    private static int day(String date) {
        return (int) LocalDate.parse(date).toEpochDay();
    }
}
