package org.calx.bench;

import java.util.ArrayDeque;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.EventFeed;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SequencedClient;
import org.calx.api.event.EventReader;
import org.calx.api.wire.EventDecoder;
import org.calx.cluster.ReplicatedExchange;
import org.calx.margin.ScenarioArray;
import org.calx.model.Currency;
import org.calx.model.InstrumentSpec;
import org.calx.model.MarketPhase;
import org.calx.model.MarketSpec;
import org.calx.model.ProductClass;
import org.calx.model.ProductParameters;
import org.calx.model.ProductSpec;
import org.calx.model.ProtocolVersion;
import org.calx.model.RejectReason;
import org.calx.model.Side;
import org.calx.model.VenueLimits;

/** A simulated day on the real exchange, which keeps no event. Of every ten orders eight rest and are cancelled, and two trade. */
final class RecordsDay implements EventFeed {
    static final int ACCOUNTS = 1_000;
    static final int ORDERS_PER_ROUND = 10;

    private static final int INSTRUMENTS = 12;
    private static final int DAY = 20_800;
    private static final int RESTING = 2_000;
    private static final long STEP_NS = 4_000_000;

    private final ArrayDeque<byte[]> unread = new ArrayDeque<>();
    private final EventDecoder decoder = new EventDecoder();
    private final ReplicatedExchange exchange = new ReplicatedExchange(this::onBatch);
    private final ExchangeClient client = new SequencedClient(1, 1, null, this::offer, this);
    private final ArrayDeque<long[]> resting = new ArrayDeque<>();
    private final Random random = new Random(1);
    private long nowNs = DAY * 86_400_000_000_000L;

    /** Opens the venue. @param reader takes every event */
    RecordsDay(EventReader reader) {
        client.addReader(reader);
        done(client.openVenue(new VenueLimits(2_048, 64, 1 << 16, 4_096, 10_000, 1 << 16, 1_024)));
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            done(client.setProtocolVersion(version));
        }
        done(client.defineMarket(new MarketSpec(1, "COMPUTE", DAY)));
        done(client.defineProduct(
                new ProductSpec(1, "H100", ProductClass.COMPUTE, 1, Currency.USD, 10_000, "GPU-hour")));
        done(client.setProductParameters(
                new ProductParameters(1, 750_000, 1_500_000, 0, 50, 20, 500, 20_000, 0, 10, 10, 3_600_000_000_000L)));
        for (int id = 1; id <= INSTRUMENTS; id++) {
            int last = DAY + 31 * id + 30;
            done(client.listInstrument(
                    new InstrumentSpec(id, "H100-M" + id, 1, last - 30, last, last, 730, 2_500_000)));
            done(client.setMark(id, 2_500_000));
            done(client.setRiskArray(id, 1, ScenarioArray.ofFuture(300_000L * 730)));
        }
        for (int account = 1; account <= ACCOUNTS; account++) {
            done(client.openAccount(account, "account " + account));
            done(client.deposit(account, Currency.USD, 100_000_000_000_000L));
        }
        done(client.setMarketPhase(1, DAY, MarketPhase.OPEN));
    }

    /** Enters {@value #ORDERS_PER_ROUND} orders. */
    void round() {
        for (int i = 0; i < ORDERS_PER_ROUND - 2; i++) {
            int account = account();
            boolean buys = random.nextBoolean();
            long ticks = 250 + (buys ? -1 : 1) * (3 + random.nextInt(10));
            resting.add(new long[] {account, enter(account, instrument(), buys ? Side.BUY : Side.SELL, ticks)});
            if (resting.size() > RESTING) {
                long[] oldest = resting.remove();
                done(client.cancelOrder((int) oldest[0], oldest[1]));
            }
        }
        trade();
    }

    /** Enters {@value #ORDERS_PER_ROUND} orders that all trade. */
    void tradingRound() {
        for (int i = 0; i < ORDERS_PER_ROUND; i += 2) {
            trade();
        }
    }

    private void trade() {
        int seller = account();
        int instrument = instrument();
        long ticks = 248 + random.nextInt(5);
        enter(seller, instrument, Side.SELL, ticks);
        enter(1 + (seller + random.nextInt(ACCOUNTS - 1)) % ACCOUNTS, instrument, Side.BUY, ticks);
    }

    int account() {
        return 1 + random.nextInt(ACCOUNTS);
    }

    /** A time of the day so far, in milliseconds since 1970-01-01. */
    long anyTimeMs() {
        return random.nextLong(DAY * 86_400_000L, nowNs / 1_000_000);
    }

    private int instrument() {
        return 1 + random.nextInt(INSTRUMENTS);
    }

    private long enter(int account, int instrument, Side side, long ticks) {
        return done(client.submitOrder(OrderRequest.limit(account, instrument, side, ticks, 1)))
                .reference();
    }

    private CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            client.poll();
        }
        if (command.join().reason() != RejectReason.NONE) {
            throw new IllegalStateException(
                    "the exchange rejected a command: " + command.join().reason());
        }
        return command.join();
    }

    private boolean offer(DirectBuffer buffer, int offset, int length) {
        nowNs += STEP_NS;
        exchange.onMessage(nowNs, buffer, offset, length);
        return true;
    }

    private void onBatch(DirectBuffer buffer, int length, long firstSequence, long lastSequence) {
        byte[] batch = new byte[length];
        buffer.getBytes(0, batch);
        unread.add(batch);
    }

    @Override
    public int poll(EventReader reader, int limit) {
        int taken = 0;
        for (; taken < limit && !unread.isEmpty(); taken++) {
            byte[] batch = unread.remove();
            decoder.decode(new UnsafeBuffer(batch), 0, batch.length, 0, reader);
        }
        return taken;
    }

    @Override
    public void close() {
        unread.clear();
    }
}
