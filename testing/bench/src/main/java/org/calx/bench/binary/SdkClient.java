package org.calx.bench.binary;

import java.time.Duration;
import java.util.function.LongConsumer;
import org.calx.bench.roundtrip.Rig;
import org.calx.sdk.BinaryEndpoint;
import org.calx.sdk.BinaryListener;
import org.calx.sdk.BinaryLogon;
import org.calx.sdk.BinaryOrders;
import org.calx.sdk.Credentials;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.Rejected;
import org.calx.sdk.binary.Side;

/** The SDK's client. Every second order rests and the next trades with it. */
public final class SdkClient implements Rig, BinaryListener {
    static final int MAX_UNANSWERED = 2_048;
    static final long PRICE_TICKS = 250;

    private final BinaryOrders orders;
    private LongConsumer returned;
    private int unanswered;

    public SdkClient(int port) {
        BinaryLogon logon =
                BinaryLogon.of(Credentials.secret(Servers.KEY, Servers.KEY), 1).withHeartbeat(60);
        orders = new BinaryOrders(BinaryEndpoint.of("127.0.0.1:" + port), logon, this);
    }

    @Override
    public void start() {
        while (!orders.isLoggedOn()) {
            orders.poll(Duration.ofSeconds(1));
        }
    }

    @Override
    public boolean send(long number) {
        if (unanswered == MAX_UNANSWERED) {
            return false;
        }
        orders.newOrder()
                .instrumentId(1)
                .side(number % 2 == 0 ? Side.SELL : Side.BUY)
                .priceTicks(PRICE_TICKS)
                .quantityLots(1);
        orders.send();
        unanswered++;
        return true;
    }

    @Override
    public int poll(LongConsumer newReturned) {
        returned = newReturned;
        return orders.poll();
    }

    @Override
    public void onApplied(Applied message) {
        unanswered--;
        returned.accept(message.request() - 1);
    }

    @Override
    public void onRejected(Rejected message) {
        throw new IllegalStateException("an order was rejected: " + message.text());
    }

    @Override
    public void close() {
        orders.abort();
    }
}
