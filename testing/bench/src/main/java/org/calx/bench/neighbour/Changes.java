package org.calx.bench.neighbour;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.model.Side;

/** Changes a book at a fixed rate: an order that rests, and its cancellation, by turns. */
final class Changes {
    private static final int ACCOUNT = 1;
    private static final int INSTRUMENT = 1;
    private static final long PRICE_TICKS = 240;

    private final ExchangeClient client;

    /** @param client polled by this alone from now on */
    Changes(ExchangeClient client) {
        this.client = client;
    }

    void start(int perSecond) {
        Thread.ofPlatform().daemon().name("changes").start(() -> run(TimeUnit.SECONDS.toNanos(1) / perSecond));
    }

    private void run(long intervalNs) {
        long dueNs = System.nanoTime();
        long orderId = 0;
        while (true) {
            for (long left = dueNs - System.nanoTime(); left > 0; left = dueNs - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            dueNs += intervalNs;
            if (orderId == 0) {
                orderId = done(client.submitOrder(OrderRequest.limit(ACCOUNT, INSTRUMENT, Side.BUY, PRICE_TICKS, 1)))
                        .reference();
            } else {
                done(client.cancelOrder(ACCOUNT, orderId));
                orderId = 0;
            }
        }
    }

    private CommandOutcome done(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            client.poll();
        }
        if (!command.join().accepted()) {
            throw new IllegalStateException("refused: " + command.join().reason());
        }
        return command.join();
    }
}
