package org.calx.risk.daily;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.event.EventReader;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.Currency;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.PrivilegeSet;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.VenueLimits;
import org.calx.risk.publish.PublishSettings;
import org.calx.risk.publish.Publisher;
import org.calx.service.Problem;
import org.calx.service.method.ApiJson;
import org.calx.service.method.Caller;
import org.calx.support.Money;
import org.calx.testkit.service.HostedService;
import org.calx.testkit.venue.ClockedVenue;
import org.calx.view.AccountView;
import org.calx.view.Detail;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import tools.jackson.databind.JsonNode;

/** The real core, publisher and risk service on one thread. A lot is 1,000 GPU-hours at 2.00, so at the floor of 10 % it needs 200. */
final class RiskVenue extends ClockedVenue implements AutoCloseable {
    static final int NEAR = 1;
    static final int FAR = 2;
    static final int RISK = 20;
    static final Caller OPERATOR = Caller.operator(1, "operator");

    private static final int PUBLISHER = 21;
    private static final int GATEWAY = 22;
    private static final LocalDate FIRST = LocalDate.of(2027, 1, 4);

    final VenueMirror mirror = new VenueMirror(Detail.ORDERS);
    final ExchangeClient gateway = exchange.client(GATEWAY, 1);
    final HostedService hosted;

    private final EventFeed feed = exchange.feed(0);
    private final Publisher publisher;
    private LocalDate date = FIRST;

    /** Open at noon on its first date. @param cash of the accounts 1, 2 and so on */
    RiskVenue(Path folder, String config, long... cash) throws IOException {
        this(ProtocolVersion.newest().number(), folder, config, cash);
    }

    RiskVenue(int protocol, Path folder, String config, long... cash) throws IOException {
        super(FIRST.atTime(12, 0).toInstant(ZoneOffset.UTC), FIRST, VenueLimits.defaults(), protocol);
        done(operator.registerSender(RISK, SenderRole.SERVICE, 0));
        done(operator.registerSender(PUBLISHER, SenderRole.PUBLISHER, 0));
        done(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        done(operator.setPrivileges(
                RISK,
                PrivilegeSet.of(new RiskProvider()
                        .privileges().stream()
                                .filter(each -> each.existsIn(protocol))
                                .toList())));
        done(operator.setMarginCallTime(Duration.ofHours(2).toNanos()));
        list(NEAR, "H100-30JUN27", YearMonth.of(2027, 6));
        list(FAR, "H100-31JUL27", YearMonth.of(2027, 7));
        for (int account = 1; account <= cash.length; account++) {
            done(operator.openAccount(account, "member " + account));
            done(operator.deposit(account, Currency.USD, cash[account - 1] * Currency.MICROS));
        }
        publisher = new Publisher(
                exchange.client(PUBLISHER, 1),
                new PublishSettings(1, 40, 100, 167, 600, 1_000_000_000L, 3_000_000_000L, 256, Map.of()),
                () -> nowNs() / 1_000_000_000L,
                true);
        hosted = new HostedService(
                        exchange,
                        new RiskProvider(),
                        RISK,
                        Files.writeString(folder.resolve("risk.conf"), "floors.H100 = 0.10\n" + config))
                .restart();
        done(operator.setMarketPhase(MARKET, day(), MarketPhase.OPEN));
        settleDown();
    }

    private void list(int id, String symbol, YearMonth month) {
        int last = (int) month.atEndOfMonth().toEpochDay();
        done(operator.listInstrument(new InstrumentSpec(
                id, symbol, PRODUCT, (int) month.atDay(1).toEpochDay(), last, last, 1_000, 2_000_000)));
    }

    private int day() {
        return (int) date.toEpochDay();
    }

    /** A command of the gateway, which must be accepted. */
    long accepted(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            gateway.poll();
        }
        assertThat(command.join().reason()).isEqualTo(RejectReason.NONE);
        return command.join().reference();
    }

    void trade(int buyer, int seller, long lots) {
        trade(buyer, seller, lots, 200);
    }

    void trade(int buyer, int seller, long lots, long ticks) {
        accepted(gateway.submitOrder(OrderRequest.limit(seller, NEAR, Side.SELL, ticks, lots)));
        accepted(gateway.submitOrder(OrderRequest.limit(buyer, NEAR, Side.BUY, ticks, lots)));
    }

    /** Fixes the index, settles the date at the futures' unchanged price, and opens the next one 24 hours later. */
    void endDay(String index) {
        settle(index);
        settleDown();
        openNextDay();
    }

    /** Neither the service nor the publisher has seen it yet. */
    void settle(String index) {
        done(operator.publishFixing(
                new Fixing(PRODUCT, day(), Money.exact(new BigDecimal(index)).micros(), 5, FixingStatus.FINAL)));
        holdMarks();
        done(operator.setMarketPhase(MARKET, day(), MarketPhase.CLOSED));
        done(operator.settleInstrument(NEAR, day()));
        done(operator.settleInstrument(FAR, day()));
    }

    private void openNextDay() {
        pass(Duration.ofDays(1));
        date = date.plusDays(1);
        done(operator.setMarketPhase(MARKET, day(), MarketPhase.CLOSED));
        done(operator.setMarketPhase(MARKET, day(), MarketPhase.OPEN));
        holdMarks();
        settleDown();
    }

    /** Confirms the marks before the curve moves them with the index, so that margin changes only with its rate. */
    private void holdMarks() {
        feed.poll(mirror, Integer.MAX_VALUE);
        for (int id : new int[] {NEAR, FAR}) {
            done(operator.setMark(id, mirror.listings().instrument(id).markMicros()));
        }
    }

    void endDays(int count, String index) {
        IntStream.range(0, count).forEach(_ -> endDay(index));
    }

    /** Lets minutes of trading pass, each of which the service sees. */
    void passMinutes(int count) {
        for (int minute = 0; minute < count; minute++) {
            pass(Duration.ofMinutes(1));
            done(operator.setMark(NEAR, 2_000_000));
            settleDown();
        }
    }

    /** Runs until nobody has work, through four of the service's looks. */
    void settleDown() {
        for (int look = 0; look < 4; look++) {
            int work = 1 + hosted.cycle(Duration.ofSeconds(1));
            while (work > 0) {
                work = hosted.cycle() + publisher.doWork(nowNs()) + feed.poll(mirror, 1_000);
            }
        }
    }

    /** @param params JSON with single quotes, as a format for the arguments */
    JsonNode call(Caller caller, String method, String params, Object... arguments) {
        return hosted.call(
                "private/risk." + method,
                caller,
                ApiJson.MAPPER.readTree(params.replace('\'', '"').formatted(arguments)));
    }

    void stress(int bps) {
        done(operator.setStressMargin(PRODUCT, bps, bps, 0));
        settleDown();
    }

    void deposit(int accountId, BigDecimal amount) {
        done(operator.deposit(accountId, Currency.USD, Money.exact(amount).micros()));
    }

    /** Moves the index and both months to a price, and ends the day there. */
    void moveTo(long cents) {
        for (int month : new int[] {NEAR, FAR}) {
            done(operator.setMark(month, cents * 10_000));
        }
        settleDown();
        endDay(BigDecimal.valueOf(cents, 2).toString());
    }

    /** Whether the account has ever had a margin call, however briefly. */
    boolean wasCalled(int accountId) {
        List<Integer> called = new ArrayList<>();
        EventReader reader = (_, _, _, event) -> {
            if (event instanceof ExchangeEvent.MarginCallChanged call) {
                called.add(call.accountId());
            }
        };
        try (EventFeed all = exchange.feed(0)) {
            while (all.poll(reader, 1_000) > 0) {
                // Until nothing is left.
            }
        }
        return called.contains(accountId);
    }

    JsonNode report() {
        return call(OPERATOR, "get_report", "{}");
    }

    JsonNode notices(int accountId) {
        return call(Caller.account(accountId, "key"), "get_notices", "{}");
    }

    void decide(boolean isApproved) {
        call(OPERATOR, "decide", "{'change_id': %s, 'approve': %s}", report().at("/proposals/0/change_id"), isApproved);
    }

    AccountView account(int accountId) {
        return mirror.accounts().get(accountId);
    }

    BigDecimal margin(int accountId) {
        return new Money(account(accountId).requirementMicros(Currency.USD)).decimal();
    }

    BigDecimal contribution(int accountId) {
        return new Money(account(accountId).fundPartMicros(Currency.USD)).decimal();
    }

    ProductView h100() {
        return mirror.listings().product(PRODUCT);
    }

    List<Problem.Kind> problems() {
        return hosted.runtime.problems().stream().map(Problem::kind).toList();
    }

    @Override
    public void close() {
        hosted.close();
        publisher.close();
    }
}
