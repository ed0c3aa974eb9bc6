package org.calx.bench.load;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.Retention;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.OrderType;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.model.VenueLimits;

/**
 * The venue under load. Each holder has four of the first market's eight futures. The traders are holders too, and trade the future of a
 * second market, which stays open while the first is settled.
 *
 * @param holders accounts with positions, an even number, at least {@value #TRADERS}
 */
public record LargeVenue(int accounts, int holders) {
    /** Accounts that send orders, each on its own connection. */
    public static final int TRADERS = 200;

    static final int OPERATOR = 1;
    static final int GATEWAY = 2;
    static final int DAY = 20_788;
    static final int HELD_MARKET = 1;
    static final int HELD_FUTURES = 8;
    static final String TRADED_SYMBOL = "B200-9";
    static final long MARK_MICROS = 2_500_000;

    private static final int OPEN_MARKET = 2;
    private static final int POSITIONS = 4;
    private static final long TICK_MICROS = 10_000;
    private static final long DEPOSIT_MICROS = 100_000_000_000L;
    private static final int INTEREST_MILLIONTHS = 40_000;

    /** The id of a trader's key, and its secret. */
    static String key(int trader) {
        return "trader-" + trader;
    }

    /** Builds it through a node's log. @param args the node's folder, the accounts and the holders */
    public static void main(String[] args) {
        int port = Servers.freePort();
        ClusterNode node = Servers.startNode(Path.of(args[0]), port);
        try {
            try (Operator operator = new Operator(port, 1)) {
                new LargeVenue(Integer.parseInt(args[1]), Integer.parseInt(args[2])).build(operator);
            }
            node.takeSnapshot();
            node.prune(new Retention(1, 0));
        } finally {
            node.closeNow();
        }
        System.out.println("built");
    }

    private void build(Operator operator) {
        ExchangeClient client = operator.client();
        VenueLimits usual = VenueLimits.defaults();
        operator.await(client.openVenue(usual));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            operator.send(client.setProtocolVersion(version));
        }
        operator.send(client.raiseLimits(
                Math.max(accounts, usual.maxAccounts()),
                16_384,
                1 << 20,
                usual.maxOrdersPerAccount(),
                usual.maxFillsPerCommand()));
        operator.send(client.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        operator.send(client.setInterestRate(Currency.USD, INTEREST_MILLIONTHS));
        operator.send(client.setMarginCallTime(Duration.ofHours(1).toNanos()));
        define(client, operator::send, HELD_MARKET, "H100", 1, HELD_FUTURES);
        define(client, operator::send, OPEN_MARKET, "B200", HELD_FUTURES + 1, HELD_FUTURES + 1);
        for (int id = 1; id <= accounts; id++) {
            operator.send(client.openAccount(id, "account " + id));
            operator.send(client.deposit(id, Currency.USD, DEPOSIT_MICROS));
        }
        for (int holder = 0; holder < holders; holder++) {
            // Orders cross as soon as their pair is there, so the books stay small.
            for (int position = 0; position < POSITIONS; position++) {
                operator.send(client.submitOrder(order(holder, 1 + (holder / 2 + position) % HELD_FUTURES)));
            }
        }
        for (int trader = 0; trader < TRADERS; trader++) {
            int accountId = accountOf(trader * (holders / TRADERS));
            operator.send(client.registerApiKey(new ApiKey(key(trader), accountId, ApiKey.READ | ApiKey.TRADE)));
        }
        operator.awaitAll();
    }

    private OrderRequest order(int holder, int instrumentId) {
        return new OrderRequest(
                accountOf(holder),
                instrumentId,
                holder % 2 == 0 ? Side.BUY : Side.SELL,
                OrderType.LIMIT,
                TimeInForce.GOOD_TIL_CANCELLED,
                false,
                MARK_MICROS / TICK_MICROS,
                1,
                "",
                "");
    }

    /** Holders are spread over all ids. */
    private int accountOf(int holder) {
        return 1 + (int) ((long) holder * accounts / holders);
    }

    /** A market with one product of the same id, and its futures. */
    static void define(
            ExchangeClient client,
            Consumer<CompletableFuture<CommandOutcome>> sent,
            int id,
            String code,
            int firstFuture,
            int lastFuture) {
        sent.accept(client.defineMarket(new MarketSpec(id, code, DAY)));
        sent.accept(client.defineProduct(
                new ProductSpec(id, code, ProductClass.COMPUTE, id, Currency.USD, TICK_MICROS, "GPU-hour")));
        sent.accept(client.setProductParameters(new ProductParameters(
                id, 750_000, 1_500_000, 400_000, 20, 5, 1_000, 25_000, 10_000_000, 10, 10, 1L << 60)));
        long[] losses = new long[16];
        for (int scenario = 0; scenario < losses.length; scenario++) {
            losses[scenario] = (scenario - 8) * 27_375_000L;
        }
        for (int future = firstFuture; future <= lastFuture; future++) {
            int firstDay = DAY + 30 * future;
            sent.accept(client.listInstrument(new InstrumentSpec(
                    future, code + "-" + future, id, firstDay, firstDay + 29, DAY + 999, 730, MARK_MICROS)));
            sent.accept(client.setMark(future, MARK_MICROS));
            sent.accept(client.setRiskArray(future, 1, losses));
        }
        sent.accept(client.setMarketPhase(id, DAY, MarketPhase.OPEN));
    }
}
