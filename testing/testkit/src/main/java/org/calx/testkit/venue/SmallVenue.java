package org.calx.testkit.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.calx.api.client.CommandLog;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.EventReader;
import org.calx.cluster.InProcessExchange;
import org.calx.margin.ScenarioArray;
import org.calx.model.ApiKey;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.CalendarSpread;
import org.calx.model.CommoditySpread;
import org.calx.model.CommoditySpreads;
import org.calx.model.Currency;
import org.calx.model.DeliveryCharge;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentNames;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarginCharges;
import org.calx.model.MarginPolicy;
import org.calx.model.MarketGuards;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.MatchingRules;
import org.calx.model.Months;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.ShortOptionMethod;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.model.SpreadSide;
import org.calx.model.SpreadTerms;
import org.calx.model.Tier;
import org.calx.model.VenueLimits;

/** An exchange in this process with one product, two contracts, a maker's quotes and a trader. */
public class SmallVenue implements AutoCloseable {
    public static final String SYMBOL = "H100-31DEC26";
    public static final String KEY = "trader-key";
    public static final String SECRET = "trader-secret";
    public static final String READER_KEY = "reader-key";
    public static final String READER_SECRET = "reader-secret";

    private static final int OPERATOR = 1;
    protected static final int GATEWAY = 2;
    protected static final int LATE_GATEWAY = 3;
    private static final int PARTICIPANT = 4;
    public static final int MAKER_ACCOUNT = 11;
    public static final int TRADER_ACCOUNT = 12;
    protected static final int INSTRUMENT = 1;
    private static final int UNITS = 730;
    public static final int FIRST_DAY = (int) LocalDate.of(2026, 11, 26).toEpochDay();

    protected final InProcessExchange exchange;

    public final ExchangeClient operator;

    public SmallVenue() {
        this(ProtocolVersion.newest());
    }

    /** One that has not gone further than to this protocol version. */
    public SmallVenue(ProtocolVersion version) {
        this(version, new InProcessExchange());
    }

    /** One on a new exchange that has, for example, a clock of its own. */
    protected SmallVenue(ProtocolVersion version, InProcessExchange exchange) {
        this.exchange = exchange;
        operator = exchange.client(OPERATOR, 1);
        define(version);
        openAccounts(version);
        quote();
    }

    private void define(ProtocolVersion newest) {
        done(operator.openVenue(new VenueLimits(16, 16, 4_096, 1_000, 1_000, 4_096, 64)));
        for (int version = 2; version <= newest.number(); version++) {
            done(operator.setProtocolVersion(version));
        }
        done(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        done(operator.defineMarket(new MarketSpec(1, "COMPUTE", FIRST_DAY)));
        done(operator.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        done(operator.setProductParameters(new ProductParameters(
                1, 750_000, 1_500_000, 400_000, 50, 20, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
        list(INSTRUMENT, SYMBOL, LocalDate.of(2026, 12, 31));
        list(2, "H100-29JAN27", LocalDate.of(2027, 1, 29));
        done(operator.publishFixing(new Fixing(1, FIRST_DAY - 1, 2_490_000, 5, FixingStatus.FINAL)));
        done(operator.setMarketPhase(1, FIRST_DAY, MarketPhase.OPEN));
    }

    /** Lists B200 with one contract; H100 gets charges by tiers and deliveries, and both a credit against each other. */
    public void listSecondProduct() {
        done(operator.defineProduct(
                new ProductSpec(2, "B200", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        done(operator.setProductParameters(new ProductParameters(
                2, 750_000, 1_500_000, 400_000, 50, 20, 500, 1_000, 0, 10, 10, 3_600_000_000_000L)));
        list(3, 2, "B200-31DEC26", LocalDate.of(2026, 12, 31));
        for (int id = 1; id <= 3; id++) {
            done(operator.setRiskArray(id, 2, ScenarioArray.ofFuture(300_000L * UNITS)));
        }
        int december = Months.number(YearMonth.of(2026, 12));
        CalendarSpread.Leg near = new CalendarSpread.Leg(1, SpreadSide.A, 1);
        CalendarSpread.Leg far = new CalendarSpread.Leg(2, SpreadSide.B, 2);
        done(operator.setMarginCharges(new MarginCharges(
                1,
                0,
                List.of(new Tier(1, december, december), new Tier(2, december + 1, december + 3)),
                List.of(new CalendarSpread(1, List.of(near, far), 40_000_001)),
                List.of(new DeliveryCharge(december, 5_000_000, 20_000_000)))));
        done(operator.setCommoditySpreads(new CommoditySpreads(List.of(new CommoditySpread(
                1,
                List.of(
                        new CommoditySpread.Leg(1, SpreadSide.A, 1, 6_001),
                        new CommoditySpread.Leg(2, SpreadSide.B, 2, 5_000)))))));
    }

    /** A sender of the trader's own, whose ways to the exchange and back can be others. */
    public ExchangeClient participant(UnaryOperator<CommandLog> to, UnaryOperator<EventFeed> from) {
        done(operator.registerSender(PARTICIPANT, SenderRole.PARTICIPANT, TRADER_ACCOUNT));
        return new SequencedClient(PARTICIPANT, 1, to.apply(exchange), from.apply(exchange.feed(0)));
    }

    /** Another process of the sender of {@link #participant}. */
    public ExchangeClient sameParticipant() {
        return exchange.client(PARTICIPANT, 1);
    }

    /** Changes how orders at a price share what comes in. */
    public void setMatching(MatchingRules rules) {
        done(operator.setMatchingRules(rules));
        awaitGateway();
    }

    /** Lets blocks of ten lots or more be cleared. */
    public void offerBlocks() {
        done(operator.setBlockRules(new BlockRules(1, 10, 10, 60_000_000_000L)));
    }

    /** The maker confirms a block of the trader. */
    public void confirmBlock(long blockId, BlockTerms terms, String nonce) {
        done(operator.confirmBlock(
                MAKER_ACCOUNT, blockId, terms.opposite(), ShortText.high(nonce), ShortText.low(nonce)));
    }

    private void list(int id, String symbol, LocalDate last) {
        list(id, 1, symbol, last);
    }

    private void list(int id, int productId, String symbol, LocalDate last) {
        int first = (int) last.withDayOfMonth(1).toEpochDay();
        int lastOfMonth = (int) last.withDayOfMonth(last.lengthOfMonth()).toEpochDay();
        done(operator.listInstrument(new InstrumentSpec(
                id, symbol, productId, first, lastOfMonth, (int) last.toEpochDay(), UNITS, 2_500_000)));
        mark(id, 2_500_000);
        long[] losses = new long[16];
        for (int scenario = 0; scenario < losses.length; scenario++) {
            losses[scenario] = (scenario % 2 == 0 ? 1 : -1) * 300_000L * UNITS;
        }
        done(operator.setRiskArray(id, 1, losses));
    }

    /** Lists a call (id 3) and a put (id 4) on DEC at a strike of 2.50 and a premium of 0.20. */
    public void listOptions() {
        option(3, OptionType.CALL);
        option(4, OptionType.PUT);
        done(operator.setMarginPolicy(MarginPolicy.span(1, 10_000_000, ShortOptionMethod.MAX)));
    }

    /** Lists the spread of DEC less JAN (id 5), and waits until the gateway knows. */
    public void listSpread() {
        LocalDate last = LocalDate.of(2026, 12, 31);
        int first = (int) last.withDayOfMonth(1).toEpochDay();
        int end = (int) last.toEpochDay();
        SpreadTerms terms = new SpreadTerms(INSTRUMENT, 2);
        done(operator.listInstrument(
                new InstrumentSpec(5, "H100-31DEC26_29JAN27", 1, first, end, end, UNITS, 0, null, null, null, terms)));
        awaitGateway();
    }

    /** Lists December's power (id 7), 744 MWh at 50.00, and ten lots of DEC against one of it (id 8), and waits until the gateway knows. */
    public void listAgainstPower() {
        int end = (int) LocalDate.of(2026, 12, 31).toEpochDay();
        done(operator.defineProduct(new ProductSpec(2, "BASE", ProductClass.POWER, 1, Currency.USD, 10_000, "MWh")));
        done(operator.setProductParameters(new ProductParameters(
                2, 750_000, 1_500_000, 400_000, 500, 100, 50, 100, 0, 10, 10, 3_600_000_000_000L)));
        done(operator.listInstrument(new InstrumentSpec(7, "BASE-31DEC26", 2, end - 30, end, end, 744, 50_000_000)));
        mark(7, 50_000_000);
        done(operator.setRiskArray(7, 1, ScenarioArray.ofFuture(10_000_000L * 744)));
        SpreadTerms terms = new SpreadTerms(INSTRUMENT, 7, 10, 1);
        done(operator.listInstrument(
                new InstrumentSpec(8, "H100_BASE-31DEC26", 1, end - 30, end, end, UNITS, 0, null, null, null, terms)));
        awaitGateway();
    }

    /** Lists a future on the rest of December from the 14th on (id 6), and waits until the gateway knows. */
    public void listRestOfMonth() {
        LocalDate last = LocalDate.of(2026, 12, 31);
        int end = (int) last.toEpochDay();
        done(operator.listInstrument(
                new InstrumentSpec(6, "H100.14DEC-31DEC26", 1, end - 17, end, end, 444, 2_500_000)));
        awaitGateway();
    }

    private void option(int id, OptionType type) {
        LocalDate last = LocalDate.of(2026, 12, 31);
        int first = (int) last.withDayOfMonth(1).toEpochDay();
        int end = (int) last.toEpochDay();
        String symbol = InstrumentNames.option("H100-31DEC26", 2_500_000, type);
        done(operator.listInstrument(new InstrumentSpec(
                id, symbol, 1, first, end, end, UNITS, 200_000, new OptionTerms(INSTRUMENT, type, 2_500_000))));
        mark(id, 200_000);
        long[] losses = new long[16];
        for (int scenario = 0; scenario < losses.length; scenario++) {
            boolean up = scenario % 2 == 0 == (type == OptionType.CALL);
            losses[scenario] = (up ? 100_000L : -250_000L) * UNITS;
        }
        done(operator.setRiskArray(id, 1, losses));
    }

    public final void mark(int instrumentId, long micros) {
        done(operator.setMark(instrumentId, micros));
    }

    /** Sets how a product's market is protected, and waits until the gateway knows. */
    public void setGuards(MarketGuards guards) {
        done(operator.setMarketGuards(guards));
        awaitGateway();
    }

    private void openAccounts(ProtocolVersion version) {
        done(operator.openAccount(MAKER_ACCOUNT, "maker"));
        done(operator.openAccount(TRADER_ACCOUNT, "trader"));
        done(operator.deposit(MAKER_ACCOUNT, Currency.USD, 1_000_000_000_000L));
        done(operator.deposit(TRADER_ACCOUNT, Currency.USD, 100_000_000_000L));
        int withdraws = version == ProtocolVersion.newest() ? ApiKey.WITHDRAW : 0;
        done(operator.registerApiKey(new ApiKey(KEY, TRADER_ACCOUNT, ApiKey.READ | ApiKey.TRADE | withdraws)));
        done(operator.registerApiKey(new ApiKey(READER_KEY, TRADER_ACCOUNT, ApiKey.READ)));
        done(operator.registerSender(LATE_GATEWAY, SenderRole.GATEWAY, 0));
    }

    private void quote() {
        for (int level = 0; level < 5; level++) {
            makerOrder(Side.BUY, 249 - level, 10 + level);
            makerOrder(Side.SELL, 251 + level, 10 + level);
        }
    }

    /** Enters an order of the maker. @return its id */
    public final long makerOrder(Side side, long ticks, long lots) {
        return done(operator.submitOrder(OrderRequest.limit(MAKER_ACCOUNT, INSTRUMENT, side, ticks, lots)))
                .reference();
    }

    public final CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
        CommandOutcome outcome = command.join();
        assertThat(outcome.reason()).isEqualTo(RejectReason.NONE);
        return outcome;
    }

    public void cancel(long orderId) {
        done(operator.cancelOrder(MAKER_ACCOUNT, orderId));
    }

    /** The market goes to another phase of its first day. */
    public void phase(MarketPhase phase) {
        done(operator.setMarketPhase(1, FIRST_DAY, phase));
        awaitGateway();
    }

    public void halt() {
        done(operator.setMarketPhase(1, FIRST_DAY, MarketPhase.HALTED));
    }

    public void endDay() {
        done(operator.setMarketPhase(1, FIRST_DAY, MarketPhase.CLOSING));
        done(operator.setMarketPhase(1, FIRST_DAY, MarketPhase.CLOSED));
    }

    /** Settles December for the first day, after {@link #endDay}. */
    public void settle() {
        done(operator.settleInstrument(1, FIRST_DAY));
        awaitGateway();
    }

    public void fix(long priceMicros) {
        done(operator.publishFixing(new Fixing(1, FIRST_DAY, priceMicros, 5, FixingStatus.PRELIMINARY)));
    }

    /** Returns when the gateway has read every event; a subclass that starts a gateway waits for it here. */
    public void awaitGateway() {
        // No gateway, nothing to wait for.
    }

    /** Tells all that the exchange has told. */
    public void tell(EventReader reader) {
        try (EventFeed feed = exchange.feed(0)) {
            while (feed.poll(reader, 100) > 0) {
                // Until nothing is left.
            }
        }
    }

    /** Number of the exchange's last event. */
    public long lastEventSequence() {
        return exchange.lastEventSequence();
    }

    @Override
    public void close() {
        operator.close();
    }
}
