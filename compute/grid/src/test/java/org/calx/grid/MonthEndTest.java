package org.calx.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.HOUR;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;
import static org.calx.grid.Market.h100;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.app.bank.BankGate;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.client.SimulatedCluster;
import org.calx.grid.protocol.Usage.Complete;
import org.calx.grid.protocol.Usage.Interval;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.PaymentReference;
import org.calx.model.ProductParameters;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.records.RecordsProvider;
import org.calx.records.internal.books.BookExport;
import org.calx.records.internal.books.BookShapes.ClientMoney;
import org.calx.records.internal.books.BookShapes.MonthBooks;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.venue.ClockedVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The month of docs/operating/books.md, with the real exchange, compute market and records. The bank's statements are written by hand. */
class MonthEndTest extends MarketTestBase {
    private static final int RECORDS = 30;
    private static final int FUTURE = 1;
    private static final long USD = Currency.MICROS;
    private static final LocalDate FIRST = LocalDate.of(2027, 1, 15);
    private static final LocalDate LAST = LocalDate.of(2027, 1, 29);
    private static final LocalDate NEXT = LocalDate.of(2027, 2, 1);

    private HostedService records;
    private ExchangeClient operator;
    private LocalDate today = FIRST;

    @Override
    String config() {
        return "commission.percent = 2.5";
    }

    @BeforeEach
    void playJanuary() throws IOException {
        operator = market.venue.operator;
        Files.createDirectory(folder.resolve("bank"));
        market.venue.done(operator.registerSender(RECORDS, SenderRole.SERVICE, 0));
        market.venue.done(operator.setHouseCapital(Currency.USD, 60_000 * USD));
        records = records(folder).restart();
        rentAndRefund();
        tradeAndDefault();
        market.venue.done(operator.withdraw(RIVAL, Currency.USD, 1_000 * USD));
        bank(
                LAST,
                "460000.00,460000.00,deposits and capital",
                "-1000.00,459000.00,paid out",
                "-25.00,458975.00,account fee",
                "10.00,458985.00,interest");
    }

    @AfterEach
    void stopRecords() {
        records.close();
    }

    private HostedService records(Path home) throws IOException {
        Path config = Files.writeString(
                Files.createDirectories(home).resolve("records.conf"),
                "statements = statements, export = off, bank = bank, suspense-limit = 100");
        return new HostedService(market.venue.exchange, new RecordsProvider(), RECORDS, config);
    }

    /** 8 GPUs for 2 hours at 3.60 cost 57.60, of which 6,000 GPU-seconds are refunded. Another 28.80 are still held. */
    private void rentAndRefund() {
        SimulatedCluster cluster = market.cluster(SELLER, 1, "3.60", 0);
        long startS = market.rent(BOB, h100(8, 2, Tier.STANDARD)).startS();
        market.settle();
        market.settle();
        cluster.report(
                List.of(new Interval(1, "n1", startS, startS + 1_000, 2, Optional.empty())),
                List.of(new Complete(1, market.nowS)));
        market.pass(HOUR);
        market.rent(BOB, h100(8, 1, Tier.STANDARD));
    }

    /** Alice loses 140,000 and 600 in fees, and has 100,000. */
    private void tradeAndDefault() {
        int day = (int) FIRST.toEpochDay();
        market.venue.done(operator.setProductParameters(new ProductParameters(
                ClockedVenue.PRODUCT, 750_000, 1_500_000, 0, 50, 10, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
        market.venue.done(operator.listInstrument(new InstrumentSpec(
                FUTURE, "MAR", ClockedVenue.PRODUCT, day + 45, day + 75, day + 75, 1_000, 2_500_000)));
        market.venue.done(operator.setRiskArray(FUTURE, 1, new long[16]));
        market.venue.done(operator.setMarketPhase(ClockedVenue.MARKET, day, MarketPhase.OPEN));
        market.venue.done(operator.submitOrder(OrderRequest.limit(RIVAL, FUTURE, Side.SELL, 250, 200)));
        market.venue.done(operator.submitOrder(OrderRequest.limit(ALICE, FUTURE, Side.BUY, 250, 200)));
        market.venue.done(operator.setMark(FUTURE, 1_800_000));
        market.venue.done(operator.submitOrder(OrderRequest.limit(RIVAL, FUTURE, Side.BUY, 180, 200)));
        market.venue.done(operator.liquidateAccount(ALICE));
        goTo(LAST);
        market.venue.done(operator.closeDefault(ALICE, Currency.USD, 0));
    }

    private void goTo(LocalDate date) {
        market.venue.done(operator.setMarketPhase(ClockedVenue.MARKET, (int) today.toEpochDay(), MarketPhase.CLOSED));
        market.venue.done(operator.settleInstrument(FUTURE, (int) today.toEpochDay()));
        market.venue.done(operator.setMarketPhase(ClockedVenue.MARKET, (int) date.toEpochDay(), MarketPhase.OPEN));
        today = date;
    }

    private void bank(LocalDate date, String... rows) throws IOException {
        Files.write(
                folder.resolve("bank/" + date + ".csv"),
                Stream.concat(
                                Stream.of("date,currency,amount,balance,reference"),
                                Stream.of(rows).map(row -> date + ",USD," + row))
                        .toList());
    }

    private JsonNode call(int operatorId, String method, Map<String, ?> params) {
        for (int cycle = 0; cycle < 50; cycle++) {
            records.cycle(Duration.ofMillis(20));
        }
        return records.call(
                "private/records." + method,
                Caller.operator(operatorId, "operator"),
                ApiJson.MAPPER.valueToTree(params));
    }

    private MonthBooks books(String month) {
        return ApiJson.MAPPER.treeToValue(call(1, "get_books", Map.of("month", month)), MonthBooks.class);
    }

    private ClientMoney clientMoney(LocalDate date) {
        return ApiJson.MAPPER.treeToValue(
                call(1, "get_client_money", Map.of("date", date.toString())).get(0), ClientMoney.class);
    }

    private void explain(String kind, int amount, String reference) {
        call(
                1,
                "explain_bank_item",
                Map.of(
                        "kind",
                        kind,
                        "amount",
                        amount,
                        "currency",
                        "USD",
                        "date",
                        LAST.toString(),
                        "reference",
                        reference));
    }

    /** Books a deposit of January's last date in February. */
    private void bookLate(long amount) {
        market.venue.pass(Duration.ofDays(NEXT.toEpochDay() - FIRST.toEpochDay()));
        market.venue.done(operator.bookDeposit(BOB, Currency.USD, amount * USD, (int) LAST.toEpochDay(), "late"));
    }

    private void explainBoth() {
        explain("charge", 25, "fee");
        explain("interest", 10, "interest");
    }

    private void passBankGate() {
        market.work();
        new BankGate(market.books, folder.resolve("bank"))
                .pass(market.books.listings().markets().iterator().next(), operator)
                .join();
    }

    private static Map<String, Double> income(MonthBooks books) {
        Map<String, Double> income = new TreeMap<>();
        books.income().forEach(row -> income.put(row.account(), row.amount().doubleValue()));
        return income;
    }

    @Test
    void theBooksAgreeWithTheBankToTheCent() {
        assertThat(clientMoney(LAST).suspense()).isEqualByComparingTo("-15.00");
        assertThat(records.runtime.problems().toString()).contains("-15.00 USD at the bank is unexplained");
        passBankGate();

        explainBoth();
        explain("charge", 25, "fee");
        records.restart();

        assertThat(income(books("2027-01")))
                .isEqualTo(Map.of(
                        "Income:ExchangeFees", 900.0,
                        "Income:Commissions", 1.44,
                        "Income:BankInterest", 10.0,
                        "Expenses:BankCharges", -25.0,
                        "Expenses:DefaultLosses", -40_600.0));
        ClientMoney report = clientMoney(LAST);
        assertThat(report.bank()).isEqualByComparingTo("458985.00");
        assertThat(report.suspense()).isZero();
        assertThat(report.owed())
                .isEqualByComparingTo(Stream.of(ALICE, BOB, SELLER, RIVAL)
                        .map(id -> market.gain(id).add(Market.DEPOSIT).add(market.held(id)))
                        .reduce(BigDecimal.ZERO, BigDecimal::add))
                .isEqualByComparingTo("438698.56");
        assertThat(report.sweepable()).isEqualByComparingTo("886.44");
        assertThat(records.runtime.problems()).isEmpty();
        assertThat(clientMoney(FIRST).owed())
                .as("Alice's debt does not reduce it")
                .isEqualByComparingTo("439698.56");
    }

    @Test
    void aLargeDifferenceKeepsTheMarketShutUntilItIsExplained() throws IOException {
        bank(LAST, "459000.00,459000.00,all payments", "-100.01,458899.99,account fee");
        clientMoney(LAST);
        assertThatThrownBy(this::passBankGate).hasMessageContaining("the bank says 458899.99");

        explain("charge", 100, "fee");
        passBankGate();
    }

    @Test
    void aClosedMonthNeverChanges() throws IOException {
        Map<String, String> january = Map.of("month", "2027-01");
        assertThatThrownBy(() -> call(1, "close_books", january)).hasMessageContaining("has not ended");
        goTo(NEXT);
        call(1, "close_books", january);
        MonthBooks closed = books("2027-01");
        ClientMoney report = clientMoney(LAST);

        explainBoth();
        bank(LAST, "1.00,1.00,a wrong file");
        bookLate(7);

        assertThat(books("2027-01")).isEqualTo(closed);
        assertThat(clientMoney(LAST)).isEqualTo(report);
        assertThat(income(books("2027-02")))
                .isEqualTo(Map.of("Income:BankInterest", 10.0, "Expenses:BankCharges", -25.0));
    }

    @Test
    void aDepositIsInSuspenseUntilItIsBooked() throws IOException {
        explainBoth();
        bank(LAST, "458985.00,458985.00,all else", "500.00,459485.00," + PaymentReference.ofDeposit(BOB));
        goTo(NEXT);
        bookLate(500);

        assertThat(clientMoney(LAST).suspense()).isEqualByComparingTo("500");
        assertThat(clientMoney(NEXT).suspense()).isZero();
        assertThat(clientMoney(NEXT).bank()).isEqualByComparingTo("459485");
        assertThat(clientMoney(NEXT).owed())
                .isEqualByComparingTo(clientMoney(LAST).owed());
    }

    @Test
    void aSweepNeedsTwoOperatorsAndLeavesClientMoney() throws IOException {
        explainBoth();
        assertThatThrownBy(() -> call(1, "propose_sweep", Map.of("currency", "USD", "amount", 886.45)))
                .hasMessageContaining("886.44");
        call(1, "propose_sweep", Map.of("currency", "USD", "amount", 800));
        call(1, "propose_sweep", Map.of("currency", "USD", "amount", 800));
        assertThatThrownBy(() -> call(1, "approve_sweep", Map.of("sweep_id", 1)))
                .hasMessageContaining("another operator");
        String reference =
                call(2, "approve_sweep", Map.of("sweep_id", 1)).get("reference").asString();
        assertThatThrownBy(() -> call(2, "approve_sweep", Map.of("sweep_id", 2)))
                .hasMessageContaining("86.44");

        goTo(NEXT);
        bank(NEXT, "-800.00,458185.00," + reference);

        assertThat(clientMoney(NEXT).suspense()).isZero();
        assertThat(clientMoney(NEXT).sweepable()).isEqualByComparingTo("86.44");
        assertThat(call(1, "get_sweeps", Map.of()).findValuesAsString("state")).containsExactly("proposed", "paid");
        passBankGate();
    }

    @Test
    void booksThatBeginLaterOpenWithTheLedgersBalances() throws IOException {
        Files.delete(folder.resolve("bank/" + LAST + ".csv"));
        ClientMoney whole = clientMoney(LAST);
        records.close();
        records = records(folder.resolve("later"))
                .prunedThrough(market.venue.exchange.lastEventSequence())
                .start();
        for (int cycle = 0; cycle < 100; cycle++) {
            records.cycle(Duration.ofMillis(50));
            market.venue.done(operator.heartbeat());
        }

        assertThat(clientMoney(LAST)).isEqualTo(whole);
        assertThat(books("2027-01").income()).isEmpty();
    }

    @Test
    void hledgerFindsTheSameBalances() throws IOException, InterruptedException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/hledger")), "hledger is not installed");
        goTo(NEXT);
        call(1, "close_books", Map.of("month", "2027-01"));
        explainBoth();
        Map<String, String> names = BookExport.readNames(
                Files.writeString(folder.resolve("map.csv"), "account,name\nAssets:Bank,1200 Bank\n"));
        for (String month : List.of("2027-01", "2027-02")) {
            MonthBooks books = books(month);
            Path journal = Files.write(folder.resolve("month.journal"), new BookExport(books, names).hledger());
            Process hledger = new ProcessBuilder(
                            "/usr/bin/hledger", "-f", journal.toString(), "balance", "-N", "-O", "csv")
                    .redirectErrorStream(true)
                    .start();
            String output = new String(hledger.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(hledger.waitFor()).as(output).isZero();
            assertThat(output.replace("\"", "").lines().skip(1))
                    .containsExactlyInAnyOrderElementsOf(books.balances().stream()
                            .filter(row -> row.closing().signum() != 0)
                            .map(row -> names.getOrDefault(row.account(), row.account()) + ","
                                    + row.closing().setScale(2) + " USD")
                            .toList());
        }
    }
}
