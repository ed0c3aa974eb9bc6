package org.calx.gateway.internal.binary;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.calx.api.client.CommandLog;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.app.config.BinaryOptions;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayExtension;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.rate.Rate;
import org.calx.gateway.rpc.Dispatcher;
import org.calx.gateway.rpc.RpcContext;
import org.calx.sdk.BinaryEndpoint;
import org.calx.sdk.BinaryListener;
import org.calx.sdk.BinaryOrders;
import org.calx.sdk.binary.Applied;
import org.calx.sdk.binary.Rejected;
import org.calx.sdk.binary.Side;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Changes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Counts all that the port and the SDK's client allocate over a real socket. The event decoder and the view are not counted. */
class AllocationTest extends SmallVenue {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int BURST = 200;
    private static final int ORDERS = 2_000;

    /** The first rounds fill the journals and the window of commands. */
    private static final int MAX_ROUNDS = 20;

    private static final int SMALLEST_OBJECT_BYTES = 16;

    private final AtomicLong bytes = new AtomicLong();
    private long enteredBytes;
    private int unanswered;

    @Test
    @Timeout(120)
    void anOrderWithItsReportsAndItsFeedAllocatesNothing() {
        BinaryServer port = BinaryServer.open(new BinarySettings(
                BinarySettings.local(0).address(), Optional.empty(), new BinaryOptions(1, Optional.empty())));
        GatewayConfig config = GatewayConfig.local(0, new MemoryKeyStore().put(KEY, SECRET));
        Rate any = BinaryVenue.ANY_RATE;
        try (SmallVenue _ = this;
                ExchangeClient client = new SequencedClient(GATEWAY, 1, uncounted(exchange), exchange.feed(0));
                GatewayServer _ = GatewayServer.start(
                        config.withLimits(config.limits().withRates(any, any, any)),
                        client,
                        exchange.lastEventSequence(),
                        new Counted(port));
                BinaryOrders orders = new BinaryOrders(
                        BinaryEndpoint.of(port.address().toString()), Trader.logon(1), new Answers())) {
            Poll.until("logged on", () -> orders.poll() >= 0 && orders.isLoggedOn());
            long bytesPerOrder = Long.MAX_VALUE;
            for (int round = 0; round < MAX_ROUNDS && bytesPerOrder >= SMALLEST_OBJECT_BYTES / 2; round++) {
                bytesPerOrder = trade(orders) / ORDERS;
            }
            assertThat(bytesPerOrder).isLessThan(SMALLEST_OBJECT_BYTES / 2);
        }
    }

    /** @return the bytes that both ends allocated */
    private long trade(BinaryOrders orders) {
        Duration timeout = Duration.ofSeconds(1);
        long before = bytes.get() + THREADS.getCurrentThreadAllocatedBytes();
        for (int sent = 1; sent <= ORDERS; sent++) {
            orders.newOrder()
                    .instrumentId(1)
                    .side(sent % 2 == 0 ? Side.BUY : Side.SELL)
                    .priceTicks(250)
                    .quantityLots(1);
            orders.send();
            unanswered++;
            while (sent % BURST == 0
                    && unanswered > 0
                    && !Thread.currentThread().isInterrupted()) {
                orders.poll(timeout);
            }
        }
        return bytes.get() + THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    /** The exchange of this test runs on its caller's thread, and keeps its events on the heap. */
    private CommandLog uncounted(CommandLog log) {
        return (buffer, offset, length) -> {
            long before = THREADS.getCurrentThreadAllocatedBytes();
            boolean isTaken = log.offer(buffer, offset, length);
            enteredBytes += THREADS.getCurrentThreadAllocatedBytes() - before;
            return isTaken;
        };
    }

    private void enter() {
        enteredBytes = THREADS.getCurrentThreadAllocatedBytes();
    }

    private void leave() {
        bytes.addAndGet(THREADS.getCurrentThreadAllocatedBytes() - enteredBytes);
    }

    private final class Answers implements BinaryListener {
        @Override
        public void onApplied(Applied message) {
            unanswered--;
        }

        @Override
        public void onRejected(Rejected message) {
            throw new AssertionError(message.text());
        }
    }

    private final class Counted implements GatewayExtension {
        private final BinaryServer port;

        Counted(BinaryServer port) {
            this.port = port;
        }

        @Override
        public void attach(RpcContext context, Dispatcher dispatcher, BooleanSupplier isReady) {
            context.client().addReader((_, _, _, _) -> enter());
            port.attach(context, dispatcher, isReady);
            context.client().addReader((_, _, _, _) -> leave());
        }

        @Override
        public void onChanges(Changes changes) {
            enter();
            port.onChanges(changes);
            leave();
        }

        @Override
        public void tick() {
            enter();
            port.tick();
            leave();
        }

        @Override
        public void close() {
            port.close();
        }
    }
}
