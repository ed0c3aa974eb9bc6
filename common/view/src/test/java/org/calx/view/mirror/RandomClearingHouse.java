package org.calx.view.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.OrderTerms;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.ExchangeEvent.DeliveryChanged;
import org.calx.api.event.ExchangeEvent.GiveUpChanged;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.ExerciseStyle;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketGuards;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.OptionType;
import org.calx.model.PositionEffect;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Segregation;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.TransferPurpose;
import org.calx.model.VenueLimits;
import org.calx.testkit.venue.ToldExchange;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/** Thinly funded members and clients in a market that jumps. Each day lists a forward and an option on the future, which end on it. */
final class RandomClearingHouse {
    static final int ACCOUNTS = 8;
    static final int FORWARD_HOURS = 48;
    static final long DAILY_FEE_MICROS = 200_000_000;

    private static final long HOUR_NS = 3_600_000_000_000L;
    private static final long USD = Currency.MICROS;
    private static final int FUTURE = 1;
    private static final int STEPS_AN_HOUR = 20;

    /** The first event of each settlement that its payer has ordered itself. */
    final Set<Long> ownSettlements = new HashSet<>();

    final ToldExchange exchange = new ToldExchange();
    final VenueMirror mirror = new VenueMirror(Detail.HISTORY);
    private final EventFeed feed = exchange.feed(0);
    private final ExchangeClient operator = new SequencedClient(1, 1, null, exchange, exchange.feed(0));
    private final ExchangeClient gateway = new SequencedClient(2, 1, null, exchange, exchange.feed(0));
    private final Random random;
    private int day = (int) (exchange.nowNs() / (24 * HOUR_NS));

    private int forward;

    /** Account 1 is the member of 2, its own, and of its clients 3 to 6. */
    RandomClearingHouse(long seed) {
        random = new Random(seed);
        must(operator.openVenue(new VenueLimits(ACCOUNTS, 32, 1_024, 64, 100, 64, 16)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            must(operator.setProtocolVersion(version));
        }
        must(operator.registerSender(2, SenderRole.GATEWAY, 0));
        must(operator.defineMarket(new MarketSpec(1, "COMPUTE", day)));
        must(operator.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        must(operator.setProductParameters(
                new ProductParameters(1, 1_000, 3_000, 500, 100, 20, 500, 300, 1_000, 10, 10, HOUR_NS)));
        must(operator.setMarketGuards(MarketGuards.none(1).withDailyLimits(2_000, 0, 0)));
        must(operator.listInstrument(
                new InstrumentSpec(FUTURE, "FUTURE", 1, day + 30, day + 60, day + 60, 730, 2_500_000)));
        scan(FUTURE, 60);
        for (int account = 1; account <= ACCOUNTS; account++) {
            must(operator.openAccount(account, "account " + account));
            must(operator.deposit(account, Currency.USD, 5_000 * USD));
        }
        int[] kinds = {0, 1, 2, 2, 3};
        for (int i = 0; i < kinds.length; i++) {
            must(operator.assignAccount(2 + i, 1, Segregation.of(kinds[i]), DAILY_FEE_MICROS));
        }
    }

    private void scan(int instrumentId, long scanDollars) {
        must(operator.setRiskArray(instrumentId, 1, ScenarioArray.ofFuture(scanDollars * USD)));
    }

    /** A business date. @param hourly what is done after each of its hours */
    void runDay(Runnable hourly) {
        must(operator.setMarketPhase(1, day, MarketPhase.OPEN));
        forward += 2;
        must(operator.listForward(
                forward,
                1,
                day + 1,
                day + 2,
                day,
                FORWARD_HOURS,
                2_500_000,
                random.nextInt(3_000),
                1_999,
                random.nextInt(4),
                random.nextInt(3),
                "FORWARD" + day));
        must(operator.listFutureOption(
                forward + 1,
                FUTURE,
                OptionType.of(random.nextInt(2)),
                10_000 * ticks(FUTURE),
                ExerciseStyle.of(random.nextInt(2)),
                day,
                100_000,
                "OPTION" + day));
        scan(forward, 5);
        scan(forward + 1, 30);
        for (int hour = 0; hour < 24; hour++) {
            for (int step = 0; step < STEPS_AN_HOUR; step++) {
                outcome(any());
            }
            exchange.pass(HOUR_NS);
            for (DeliveryChanged each :
                    List.copyOf(mirror.obligations().deliveries().values())) {
                long hours =
                        random.nextBoolean() ? each.gpus() : random.nextLong(each.gpus() + each.shortGpuHours() + 1);
                outcome(operator.meterDelivery(each.deliveryId(), each.meteredHours(), hours));
            }
            hourly.run();
        }
        close();
    }

    private void close() {
        long lowestTicks = Math.ceilDiv(mirror.listings().instrument(FUTURE).lastSettlementMicros() * 8, 100_000);
        for (int account = 1; account <= ACCOUNTS; account++) {
            must(gateway.massCancel(account, FUTURE));
        }
        for (int account = 1; account <= ACCOUNTS; account++) {
            outcome(gateway.submitOrder(OrderRequest.limit(account, FUTURE, Side.SELL, lowestTicks, 2)));
        }
        must(operator.publishFixing(new Fixing(1, day, random.nextLong(2 * USD, 3 * USD), 5, FixingStatus.FINAL)));
        must(operator.setMarketPhase(1, day, MarketPhase.CLOSED));
        outcome(operator.forceReduction(FUTURE, 500));
        must(operator.setSettlementPrice(FUTURE, day, 10_000 * ticks(FUTURE)));
        List.of(FUTURE, forward, forward + 1).forEach(id -> must(operator.settleInstrument(id, day)));
        List.of(forward, forward + 1).forEach(id -> must(operator.expireInstrument(id, day)));
        day++;
    }

    private CompletableFuture<CommandOutcome> transfer(int actorId, int fromId, int toId, long micros) {
        TransferPurpose purpose = TransferPurpose.of(random.nextInt(4));
        if (actorId == fromId && purpose == TransferPurpose.SETTLEMENT) {
            ownSettlements.add(exchange.events() + 1L);
        }
        return gateway.transferCash(actorId, fromId, toId, micros, Currency.USD, purpose);
    }

    private CompletableFuture<CommandOutcome> any() {
        int account = 1 + random.nextInt(ACCOUNTS);
        int other = 1 + random.nextInt(ACCOUNTS);
        int id = List.of(FUTURE, forward, forward + 1).get(random.nextInt(3));
        long lots = 1 + random.nextInt(12);
        return switch (random.nextInt(32)) {
            case 0, 1, 2 -> transfer(random.nextBoolean() ? 1 : account, account, other, 25 * lots * USD);
            case 3 -> gateway.giveUp(account, id, lots, other);
            case 4, 5 ->
                gateway.takeUp(
                        account,
                        mirror.obligations().giveUps(account).stream()
                                .mapToLong(GiveUpChanged::giveUpId)
                                .max()
                                .orElse(0),
                        lots > 2);
            case 6 -> gateway.exerciseOption(account, id, lots);
            case 7 -> gateway.instructExercise(account, id, lots - 3);
            case 8 -> gateway.setBackstop(account, 1, lots - 1, random.nextInt(500));
            case 9 -> operator.callBackstops(account, id, 400);
            case 10, 11 -> operator.tearUp(account, id);
            case 12, 13 -> operator.closeDefault(account, Currency.USD, 100);
            case 14 -> operator.certifyCapacity(account, 1, lots - 1);
            case 15 -> operator.endDelivery(random.nextInt(40), account);
            case 16 -> operator.setMark(FUTURE, random.nextLong(2_100_000, 2_900_000));
            case 19 -> operator.setPaymentTerm(1, random.nextInt(3));
            case 17, 18 -> gateway.massCancel(account, 0);
            default ->
                submit(OrderRequest.limit(account, id, Side.of(random.nextInt(2)), ticks(id), lots)
                        .with(OrderTerms.NONE.withReduceOnly(other == 1)));
        };
    }

    /** Orders of odd sizes state an effect. */
    private CompletableFuture<CommandOutcome> submit(OrderRequest order) {
        if (order.quantityLots() % 2 == 0
                || mirror.venue().protocolVersion() < ProtocolVersion.DEFAULTER_PAYS_FIRST.number()) {
            return gateway.submitOrder(order);
        }
        return order.terms().reduceOnly()
                ? gateway.submitOrder(
                        new OrderRequest(
                                        order.accountId(),
                                        order.instrumentId(),
                                        order.side(),
                                        order.type(),
                                        TimeInForce.DAY,
                                        false,
                                        order.priceTicks(),
                                        1,
                                        "",
                                        "")
                                .with(order.terms()),
                        PositionEffect.CLOSE_TODAY)
                : gateway.submitOrder(order, PositionEffect.OPEN);
    }

    private long ticks(int instrumentId) {
        return mirror.listings().instrument(instrumentId).markMicros() / 10_000 + random.nextInt(-3, 4);
    }

    void requestImage() {
        must(operator.requestImage());
    }

    private void must(CompletableFuture<CommandOutcome> command) {
        assertThat(outcome(command).reason()).isEqualTo(RejectReason.NONE);
    }

    private CommandOutcome outcome(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
            gateway.poll();
        }
        feed.poll(mirror, Integer.MAX_VALUE);
        return command.join();
    }
}
