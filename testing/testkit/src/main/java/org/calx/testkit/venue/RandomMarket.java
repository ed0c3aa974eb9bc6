package org.calx.testkit.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.OrderTerms;
import org.calx.api.client.SequencedClient;
import org.calx.model.AccountRating;
import org.calx.model.AccountRisk;
import org.calx.model.ApiKey;
import org.calx.model.AuctionOnly;
import org.calx.model.BlockKind;
import org.calx.model.BlockRules;
import org.calx.model.BlockTerms;
import org.calx.model.Currency;
import org.calx.model.FeeTier;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.MakerDuty;
import org.calx.model.MarketGuards;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.MatchingAlgorithm;
import org.calx.model.MatchingRules;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.OrderType;
import org.calx.model.ParameterPart;
import org.calx.model.PerpetualTerms;
import org.calx.model.Pricing;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.QuoteGroupLimits;
import org.calx.model.Rating;
import org.calx.model.RejectReason;
import org.calx.model.SelfMatch;
import org.calx.model.Side;
import org.calx.model.SpreadTerms;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;

/** A market in which everything happens by chance: orders of every kind, prices, days, an expiry, staged parameters. */
public final class RandomMarket {
    public static final List<String> KEYS = List.of("desk", "robot");

    private static final int OPERATOR = 1;
    private static final int DAY = 20_783;
    private static final int ORDERS_IN_A_CALL = 30;
    private static final int ACCOUNTS = 5;
    private static final int FUTURE = 1;
    private static final int OPTION = 2;
    private static final int SHORT_FUTURE = 3;
    private static final int NEXT_FUTURE = 4;
    private static final int SPREAD = 5;
    private static final int PERPETUAL = 6;
    private static final int[] INSTRUMENTS = {FUTURE, OPTION, SHORT_FUTURE, NEXT_FUTURE, SPREAD, PERPETUAL};

    private final ProductSpec product =
            new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour");
    private final Random random;
    private final ExchangeClient operator;
    private final List<Long> orders = new ArrayList<>();
    private int day = DAY;
    private long version = 1;
    private int done;
    private int protocol = ProtocolVersion.FIRST.number();

    public RandomMarket(ToldExchange exchange, long seed) {
        random = new Random(seed);
        operator = new SequencedClient(OPERATOR, 1, null, exchange, exchange.feed(0));
        open();
    }

    private void open() {
        must(operator.openVenue(new VenueLimits(64, 64, 1 << 13, 4_096, 10_000, 4_096, 1_024)));
        while (protocol < ProtocolVersion.AUCTIONS.number() - 1) {
            must(operator.setProtocolVersion(++protocol));
        }
        must(operator.setVenueClock(1_000_000_000L, 1_785_000_000_000_000_000L, 7, 3));
        must(operator.defineMarket(new MarketSpec(1, "COMPUTE", DAY)));
        must(operator.defineProduct(product));
        must(operator.setProductParameters(
                new ProductParameters(1, -1_000, 3_000, 0, 50, 20, 500, 20_000, 1_000, 10, 10, 3_600_000_000_000L)));
        list(new InstrumentSpec(FUTURE, "H100-31DEC26", 1, DAY + 30, DAY + 60, DAY + 60, 730, 2_500_000));
        list(new InstrumentSpec(
                OPTION,
                "H100-31DEC26-2d50-C",
                1,
                DAY + 30,
                DAY + 60,
                DAY + 28,
                730,
                100_000,
                new OptionTerms(FUTURE, OptionType.CALL, 2_500_000)));
        list(new InstrumentSpec(SHORT_FUTURE, "H100-3DAYS", 1, DAY, DAY + 2, DAY + 2, 730, 2_500_000));
        list(new InstrumentSpec(NEXT_FUTURE, "H100-30JAN27", 1, DAY + 61, DAY + 90, DAY + 90, 730, 2_500_000));
        for (int account = 1; account <= ACCOUNTS; account++) {
            must(operator.openAccount(account, "account " + account));
            must(operator.deposit(account, Currency.USD, 10_000_000_000_000L));
        }
        KEYS.forEach(key -> must(operator.registerApiKey(new ApiKey(key, 1, ApiKey.READ | ApiKey.TRADE))));
        must(operator.setMarketPhase(1, day, MarketPhase.OPEN));
    }

    private void list(InstrumentSpec instrument) {
        must(operator.listInstrument(instrument));
        setArray(instrument.instrumentId());
    }

    private void listSpread() {
        must(operator.listInstrument(new InstrumentSpec(
                SPREAD,
                "H100-31DEC26_30JAN27",
                1,
                DAY + 30,
                DAY + 60,
                DAY + 60,
                730,
                0,
                null,
                null,
                null,
                new SpreadTerms(FUTURE, NEXT_FUTURE))));
    }

    private void setArray(int instrument) {
        long[] losses = new long[16];
        for (int scenario = 0; scenario < losses.length; scenario++) {
            int sign = scenario == 10 || scenario == 11 ? -1 : 1;
            losses[scenario] = sign * (100_000_000L + random.nextInt(1_000_000));
        }
        outcome(operator.setRiskArray(instrument, ++version, losses));
    }

    private void must(CompletableFuture<CommandOutcome> command) {
        assertThat(outcome(command).reason()).isEqualTo(RejectReason.NONE);
    }

    private CommandOutcome outcome(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
        done += command.join().reason() == RejectReason.NONE ? 1 : 0;
        return command.join();
    }

    public CommandOutcome send(Function<ExchangeClient, CompletableFuture<CommandOutcome>> command) {
        return outcome(command.apply(operator));
    }

    /** Commands that were not refused. */
    public int done() {
        return done;
    }

    public void requestImage() {
        must(operator.requestImage());
    }

    /** Goes on to a day on which everything can happen. */
    public void goToNewestVersion() {
        while (protocol < ProtocolVersion.newest().number()) {
            nextDay();
        }
    }

    /** Lets one thing happen; much of it is refused. */
    public void step() {
        int what = random.nextInt(1_000);
        if (what < 600) {
            enter();
        } else if (what < 750) {
            amend();
        } else if (what < 880) {
            outcome(operator.cancelOrder(account(), anyOrder()));
        } else if (what < 890) {
            outcome(operator.massCancel(account(), random.nextBoolean() ? instrument() : 0));
        } else if (what < 930) {
            int instrument = instrument();
            long micros = instrument == OPTION ? 100_000 : 2_500_000;
            outcome(operator.setMark(instrument, micros + 10_000L * (random.nextInt(9) - 4)));
        } else if (what < 950) {
            setArray(instrument());
        } else if (what < 970) {
            long micros = 1_000_000L * (1 + random.nextInt(1_000));
            outcome(
                    random.nextBoolean()
                            ? operator.deposit(account(), Currency.USD, micros)
                            : operator.withdraw(account(), Currency.USD, micros));
        } else if (what < 980) {
            changeRules();
        } else if (what < 990) {
            requestImage();
        } else if (what < 993) {
            nextDay();
        } else {
            enterPair(account());
        }
    }

    private int account() {
        return 1 + random.nextInt(ACCOUNTS);
    }

    private int instrument() {
        return INSTRUMENTS[random.nextInt(INSTRUMENTS.length)];
    }

    private long anyOrder() {
        return orders.isEmpty() ? 1 : orders.reversed().get(random.nextInt(Math.min(orders.size(), 100)));
    }

    private long ticks(int instrument) {
        return (instrument == OPTION ? 10 : instrument == SPREAD ? 0 : 250) + random.nextInt(13) - 6;
    }

    private void enter() {
        int instrument = instrument();
        boolean market = random.nextInt(10) == 0;
        boolean postOnly = !market && random.nextInt(5) == 0;
        boolean immediate = market || !postOnly && random.nextInt(10) == 0;
        OrderRequest order = new OrderRequest(
                account(),
                instrument,
                random.nextBoolean() ? Side.BUY : Side.SELL,
                market ? OrderType.MARKET : OrderType.LIMIT,
                immediate ? TimeInForce.IMMEDIATE_OR_CANCEL : TimeInForce.GOOD_TIL_CANCELLED,
                postOnly,
                market ? 0 : ticks(instrument),
                1 + random.nextInt(20),
                random.nextBoolean() ? "c" + done : "",
                "label ".repeat(random.nextInt(10)));
        boolean isForAuction = protocol >= ProtocolVersion.SPREADS_AND_PROTECTIONS.number() && random.nextInt(8) == 0;
        CommandOutcome outcome = outcome(operator.submitOrder(isForAuction ? forAuction(order) : order.with(terms())));
        if (outcome.reason() == RejectReason.NONE) {
            orders.add(outcome.reference());
        }
    }

    private OrderRequest forAuction(OrderRequest order) {
        return new OrderRequest(
                        order.accountId(),
                        order.instrumentId(),
                        order.side(),
                        order.type(),
                        TimeInForce.GOOD_TIL_CANCELLED,
                        false,
                        order.priceTicks(),
                        order.quantityLots(),
                        order.clientOrderId(),
                        order.label())
                .with(OrderTerms.NONE
                        .withReduceOnly(random.nextInt(10) == 0)
                        .withAuctionOnly(AuctionOnly.of(1 + random.nextInt(3))));
    }

    private OrderTerms terms() {
        boolean isPlain = protocol < ProtocolVersion.QUALIFIED_ORDERS.number() || random.nextInt(3) > 0;
        if (protocol >= ProtocolVersion.SPREADS_AND_PROTECTIONS.number() && random.nextInt(10) == 0) {
            return random.nextBoolean()
                    ? OrderTerms.NONE.withPricing(Pricing.of(1 + random.nextInt(2)))
                    : OrderTerms.NONE.withReduceOnly(true).withStopTicks(random.nextBoolean() ? 243 : 257);
        }
        return isPlain
                ? OrderTerms.NONE
                : OrderTerms.NONE
                        .withSelfMatch(SelfMatch.of(random.nextInt(5)))
                        .withDisplayLots(random.nextInt(4))
                        .withReduceOnly(random.nextBoolean())
                        .withQuoteGroup(random.nextInt(3));
    }

    /** Ends with one of each thing that chance may have taken away again. */
    public void finish() {
        must(operator.setMarketGuards(MarketGuards.none(1)
                .withMaxOrderValue(1_000_000_000_000L)
                .withDailyLimits(1_500, 2_500, 1_000_000_000L)
                .withVolatilityCalls(300, 100, 1_000_000_000L)));
        for (int instrument : INSTRUMENTS) {
            outcome(operator.setMark(instrument, instrument == OPTION ? 100_000 : 2_500_000));
        }
        int linking = account();
        enterPair(linking);
        stageRating(account(), Rating.B);
        must(operator.setQuoteGroup(account(), new QuoteGroupLimits(1, 0, 1, 0, 0, 0), "last"));
        must(operator.setMatchingRules(new MatchingRules(1, MatchingAlgorithm.PRO_RATA, 2, 10)));
        must(operator.setBlockRules(new BlockRules(1, 1, 50, 3_600_000_000_000L)));
        must(operator.proposeBlock(account(), new BlockTerms(FUTURE, BlockKind.BLOCK, Side.BUY, 250, 2), 1, 2));
        must(operator.requestQuote(account(), FUTURE, 0, 9, 3_600_000_000_000L, true));
        must(operator.setMakerDuty(
                new MakerDuty(account(), 1, false, 3, 0, 0, 5, 9, 0, 8_000, 8_000, 1, 0, 0, 0, 0, 2)));
        must(operator.setFeeTier(new FeeTier(1, 2, 0, 1_000_000)));
        must(operator.setAccountFeeTier(account(), 1, 2));
        // Of another account: it would cancel the pair.
        must(operator.setKillSwitch(1 + linking % ACCOUNTS, true));
        must(operator.setAccountRisk(new AccountRisk(account(), Rating.C, false, 0, 0, 0, 0)));
        must(operator.setCancelOnDisconnect(account(), true, 1_000_000_000L));
    }

    /** An order far from the market that gets another price. */
    public void moveOrder() {
        int account = account();
        CommandOutcome buy = outcome(operator.submitOrder(OrderRequest.limit(account, FUTURE, Side.BUY, 230, 3)));
        assertThat(buy.reason()).isEqualTo(RejectReason.NONE);
        must(operator.amendOrder(account, buy.reference(), 231, 3));
    }

    /** Two orders far from the market of which one cancels the other. */
    private void enterPair(int account) {
        CommandOutcome buy = outcome(operator.submitOrder(OrderRequest.limit(account, FUTURE, Side.BUY, 230, 3)));
        if (buy.reason() == RejectReason.NONE) {
            outcome(operator.submitOrder(
                    OrderRequest.limit(account, FUTURE, Side.SELL, 270, 3).linkedWith(buy.reference())));
        }
    }

    private void amend() {
        long ticks = ticks(instrument());
        long lots = 1 + random.nextInt(20);
        outcome(
                random.nextInt(4) == 0
                        ? operator.amendPostOnly(account(), anyOrder(), ticks, lots)
                        : operator.amendOrder(account(), anyOrder(), ticks, lots));
    }

    private void changeRules() {
        int account = account();
        Rating rating = Rating.of(random.nextInt(Rating.count()));
        switch (random.nextInt(5)) {
            case 2 ->
                outcome(operator.setCancelOnDisconnect(
                        account, random.nextBoolean(), 1_000_000_000L * random.nextInt(60)));
            case 0 -> outcome(operator.setAccountRisk(new AccountRisk(account, rating, false, 0, 0, 0, 0)));
            case 1 -> stageRating(account, rating);
            case 3 ->
                outcome(operator.setQuoteGroup(
                        account,
                        new QuoteGroupLimits(60_000_000_000L, 0, 1 + random.nextInt(100), 0, 0, 0),
                        "group " + random.nextInt(3)));
            default -> outcome(operator.cancelParameters(version));
        }
    }

    private void stageRating(int account, Rating rating) {
        outcome(operator.stageParameters(new ParameterPart(
                ++version,
                1,
                day + 1 + random.nextInt(3),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(new AccountRating(account, rating)))));
    }

    /** Closes the market, fixes, settles and expires what is due, and opens it for the next day. */
    public void nextDay() {
        outcome(operator.publishFixing(
                new Fixing(1, day, 2_450_000 + 1_000L * random.nextInt(100), 5, FixingStatus.FINAL)));
        must(operator.setMarketPhase(1, day, MarketPhase.CLOSED));
        for (int instrument : INSTRUMENTS) {
            if (instrument == SHORT_FUTURE && day >= DAY + 2) {
                outcome(operator.expireInstrument(instrument, day));
            } else {
                outcome(operator.settleInstrument(instrument, day));
            }
        }
        if (protocol >= ProtocolVersion.SPREADS_AND_PROTECTIONS.number()) {
            outcome(operator.payFunding(PERPETUAL, day));
        }
        day++;
        if (protocol < ProtocolVersion.newest().number()) {
            must(operator.setProtocolVersion(++protocol));
            if (protocol == ProtocolVersion.SPREADS_AND_PROTECTIONS.number()) {
                listSpread();
                list(InstrumentSpec.perpetual(PERPETUAL, product, 730, 2_500_000, new PerpetualTerms(50)));
            }
            if (protocol == ProtocolVersion.KEPT_PROMISES.number()) {
                // The next version adds no event, so it needs no day of its own.
                must(operator.setProtocolVersion(++protocol));
            }
        }
        must(operator.setMarketPhase(1, day, MarketPhase.AUCTION));
        for (int order = 0; order < ORDERS_IN_A_CALL; order++) {
            enter();
        }
        must(operator.setMarketPhase(1, day, MarketPhase.OPEN));
    }
}
