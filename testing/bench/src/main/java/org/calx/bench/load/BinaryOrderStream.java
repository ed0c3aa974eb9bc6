package org.calx.bench.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.calx.sdk.BinaryEndpoint;
import org.calx.sdk.BinaryListener;
import org.calx.sdk.BinaryLogon;
import org.calx.sdk.BinaryOrders;
import org.calx.sdk.Credentials;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.Rejected;
import org.calx.sdk.binary.Side;

/** Paced orders through the SDK's binary client. A trader reads its answers at its next turn, so they are counted and not timed. */
final class BinaryOrderStream implements PacedOrders, BinaryListener {
    private static final int SESSION = 1;
    private static final int HEARTBEAT_SECONDS = 60;

    private final List<BinaryOrders> traders = new ArrayList<>();
    private final int instrumentId;
    private final long priceTicks;
    private final int batchOrders;
    private final long intervalNs;
    private final long startNs;
    private final Thread sender;
    private final AtomicInteger accepted = new AtomicInteger();
    private int answers;
    private volatile int answered;
    private volatile boolean isClosed;
    private volatile String firstError = "";

    BinaryOrderStream(
            String address, List<Credentials> keys, int instrumentId, long priceTicks, int perSecond, int batchOrders) {
        this.instrumentId = instrumentId;
        this.priceTicks = priceTicks;
        this.batchOrders = batchOrders;
        for (Credentials key : keys) {
            BinaryLogon logon = BinaryLogon.of(key, SESSION).withHeartbeat(HEARTBEAT_SECONDS);
            BinaryOrders trader = new BinaryOrders(BinaryEndpoint.of(address), logon, this);
            traders.add(trader);
            trader.poll();
        }
        for (BinaryOrders trader : traders) {
            while (!trader.isLoggedOn()) {
                trader.poll(Duration.ofSeconds(1));
            }
        }
        intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        startNs = System.nanoTime();
        sender = Thread.ofPlatform()
                .daemon()
                .uncaughtExceptionHandler((_, failure) -> firstError = failure.toString())
                .start(this::send);
    }

    private void send() {
        for (int batch = 0; !isClosed; batch++) {
            PacedOrders.parkUntil(startNs + ((batch + 1L) * batchOrders - 1) * intervalNs);
            BinaryOrders trader = traders.get(batch % traders.size());
            Side side = PacedOrders.buys(batch, traders.size()) ? Side.BUY : Side.SELL;
            for (int order = 0; order < batchOrders; order++) {
                trader.newOrder()
                        .instrumentId(instrumentId)
                        .side(side)
                        .priceTicks(priceTicks)
                        .quantityLots(1);
                trader.send();
            }
            trader.poll();
            answered = answers;
        }
    }

    @Override
    public void onApplied(Applied message) {
        accepted.incrementAndGet();
        answers++;
    }

    @Override
    public void onRejected(Rejected message) {
        answers++;
        if (firstError.isEmpty()) {
            firstError = message.text();
        }
    }

    @Override
    public int due() {
        return (int) ((System.nanoTime() - startNs) / intervalNs);
    }

    @Override
    public boolean isAnswered(int order) {
        return answered >= order;
    }

    @Override
    public int accepted() {
        return accepted.get();
    }

    @Override
    public String firstError() {
        return firstError;
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            sender.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        traders.forEach(BinaryOrders::abort);
    }
}
