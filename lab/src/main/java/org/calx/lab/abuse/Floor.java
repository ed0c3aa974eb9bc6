package org.calx.lab.abuse;

import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderOrigin;
import org.calx.api.client.OrderRequest;
import org.calx.cluster.InProcessExchange;
import org.calx.model.BlockKind;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.OrderType;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;

/** An exchange in virtual time with two futures, an honest market maker and honest takers, on which abuse is planted. */
public final class Floor {
    /** The first of the four accounts that abusers use. */
    public static final int ABUSER = 21;
    /** The first business date. */
    public static final LocalDate FIRST_DATE = LocalDate.of(2026, 11, 26);

    static final int MAKER = 11;
    static final int TAKER = 12;
    static final int FUTURE = 1;
    static final int NEXT_FUTURE = 2;
    static final long START_TICKS = 250;
    static final int LEVELS = 6;

    private static final int TAKERS = 4;
    private static final int UNITS = 730;
    private static final long TICK_MICROS = 10_000;

    final Random random;
    /** What the maker shows on a level. */
    final int levelLots;

    private final InProcessExchange exchange = new InProcessExchange(() -> this.nowNs);
    private final ExchangeClient operator = exchange.client(1, 1);
    private final BiConsumer<Long, Record> taker;
    private final List<Long> quotes = new ArrayList<>();
    private long nowNs = FIRST_DATE.toEpochDay() * Duration.ofDays(1).toNanos();
    long fairTicks = START_TICKS;

    /** Opens the market. @param taker takes the log time and each event */
    public Floor(Random random, BiConsumer<Long, Record> taker) {
        this.random = random;
        this.taker = taker;
        levelLots = random.nextInt(8, 30);
        operator.addReader((sequence, timestampNs, last, event) -> taker.accept(timestampNs, (Record) event));
        done(operator.openVenue(new VenueLimits(64, 16, 4_096, 1_000, 1_000, 4_096, 64)));
        IntStream.rangeClosed(2, ProtocolVersion.newest().number())
                .forEach(version -> done(operator.setProtocolVersion(version)));
        done(operator.defineMarket(new MarketSpec(1, "COMPUTE", day())));
        done(operator.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, TICK_MICROS, "GPU-hour")));
        done(operator.setProductParameters(new ProductParameters(
                1, 0, 0, 0, 60, 20, 5_000, 5_000, 0, 10, 10, Duration.ofDays(1).toNanos())));
        done(operator.setBlockRules(
                new BlockRules(1, 10, 60, Duration.ofMinutes(5).toNanos())));
        list(FUTURE, "H100-30NOV26", FIRST_DATE.withDayOfMonth(30));
        list(NEXT_FUTURE, "H100-31DEC26", LocalDate.of(2026, 12, 31));
        for (int account = MAKER; account < ABUSER + 4; account++) {
            done(operator.openAccount(account, "account-" + account));
            done(operator.deposit(account, Currency.USD, 100_000_000 * Currency.MICROS));
        }
        phase(MarketPhase.OPEN);
        requote();
    }

    private void list(int id, String symbol, LocalDate last) {
        int end = (int) last.toEpochDay();
        done(operator.listInstrument(new InstrumentSpec(
                id, symbol, 1, end - last.getDayOfMonth() + 1, end, end, UNITS, START_TICKS * TICK_MICROS)));
        done(operator.setMark(id, START_TICKS * TICK_MICROS));
        done(operator.setRiskArray(
                id,
                1,
                IntStream.range(0, 16)
                        .mapToLong(s -> (s % 2 == 0 ? 1 : -1) * 300_000L * UNITS)
                        .toArray()));
    }

    static int day() {
        return (int) FIRST_DATE.toEpochDay();
    }

    /** Honest trading for about so many seconds. */
    public void trade(int seconds) {
        for (int i = 0; i < seconds; i++) {
            pass(random.nextInt(500, 1_500));
            Side side = side();
            take(TAKER + random.nextInt(TAKERS), FUTURE + random.nextInt(2), side, 2, random.nextInt(1, levelLots));
            if (random.nextInt(4) == 0) {
                fairTicks += random.nextInt(3) == 0 ? (fairTicks > START_TICKS ? -1 : 1) : 0;
                requote();
            }
        }
    }

    /** The maker cancels all its quotes and enters new ones, two ticks from the fair price. */
    void requote() {
        quotes.forEach(id -> cancel(MAKER, id));
        quotes.clear();
        done(operator.setMark(FUTURE, fairTicks * TICK_MICROS));
        for (int instrument = FUTURE; instrument <= NEXT_FUTURE; instrument++) {
            for (int level = 0; level < LEVELS; level++) {
                for (Side side : Side.values()) {
                    quotes.add(rest(MAKER, instrument, side, 2 + level, levelLots));
                }
            }
        }
    }

    /** A limit order so many ticks behind the fair price. @return its id */
    long rest(int account, int instrument, Side side, long behindTicks, long lots) {
        return send(operator.submitOrder(
                        OrderRequest.limit(account, instrument, side, fairTicks - side.sign() * behindTicks, lots)))
                .reference();
    }

    /** Takes up to so many ticks beyond the fair price. */
    void take(int account, int instrument, Side side, long beyondTicks, long lots) {
        OrderRequest order = new OrderRequest(
                account,
                instrument,
                side,
                OrderType.LIMIT,
                TimeInForce.IMMEDIATE_OR_CANCEL,
                false,
                fairTicks + side.sign() * beyondTicks,
                lots,
                "",
                "");
        send(operator.submitOrder(order.with(order.terms().withOrigin(OrderOrigin.JSON_RPC.of("key-" + account)))));
    }

    /** Two accounts trade with each other inside the spread. */
    void cross(int buyer, int seller, Side resting, long lots) {
        rest(resting == Side.BUY ? buyer : seller, FUTURE, resting, 0, lots);
        pass(random.nextInt(1, 400));
        rest(resting == Side.BUY ? seller : buyer, FUTURE, resting.opposite(), 0, lots);
    }

    /** A block that is proposed, and confirmed after something else has happened. */
    void block(int proposer, int other, Side side, long priceTicks, long lots, Runnable meanwhile) {
        BlockTerms terms = new BlockTerms(FUTURE, BlockKind.BLOCK, side, priceTicks, lots, 1);
        String nonce = "n" + random.nextInt(1 << 30);
        long id = done(operator.proposeBlock(proposer, terms, ShortText.high(nonce), ShortText.low(nonce)))
                .reference();
        meanwhile.run();
        done(operator.confirmBlock(other, id, terms.opposite(), ShortText.high(nonce), ShortText.low(nonce)));
    }

    void cancel(int account, long orderId) {
        send(operator.cancelOrder(account, orderId));
    }

    void phase(MarketPhase phase) {
        done(operator.setMarketPhase(1, day(), phase));
    }

    void settle() {
        phase(MarketPhase.CLOSED);
        done(operator.settleInstrument(FUTURE, day()));
    }

    void report(Record fact) {
        taker.accept(nowNs, fact);
    }

    void pass(long millis) {
        nowNs += millis * 1_000_000;
    }

    Side side() {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private CommandOutcome send(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            exchange.poll();
            operator.poll();
        }
        return command.join();
    }

    private CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        CommandOutcome outcome = send(command);
        if (!outcome.accepted()) {
            throw new IllegalStateException("the exchange answered " + outcome.reason());
        }
        return outcome;
    }
}
