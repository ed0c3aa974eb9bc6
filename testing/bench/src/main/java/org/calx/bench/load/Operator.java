package org.calx.bench.load;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.cluster.ClientDriver;

/** The operator's client of the log. Every command must be accepted. */
final class Operator implements AutoCloseable {
    private static final int IN_FLIGHT = 1_000;
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ClientDriver driver = ClientDriver.start(Servers.IDLE);
    private final ExchangeClient client;
    private final ArrayDeque<CompletableFuture<CommandOutcome>> sent = new ArrayDeque<>();

    Operator(int port, int epoch) {
        AeronEndpoint endpoint = Servers.endpoint(driver, port);
        long last = AeronExchangeClient.lastRecordedEvent(endpoint, Duration.ofMinutes(1));
        client = AeronExchangeClient.connect(endpoint, LargeVenue.OPERATOR, epoch, last);
    }

    ExchangeClient client() {
        return client;
    }

    /** Notes a command, and waits only if many have no result yet. */
    void send(CompletableFuture<CommandOutcome> command) {
        sent.add(command);
        if (sent.size() > IN_FLIGHT) {
            await(sent.remove());
        }
    }

    void awaitAll() {
        while (!sent.isEmpty()) {
            await(sent.remove());
        }
    }

    void await(CompletableFuture<CommandOutcome> command) {
        pollUntil(command::isDone);
        if (!command.join().accepted()) {
            throw new IllegalStateException(
                    "a command was rejected: " + command.join().reason());
        }
    }

    void pollFor(Duration duration) {
        long endNs = System.nanoTime() + duration.toNanos();
        pollUntil(() -> System.nanoTime() - endNs >= 0);
    }

    void pollUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (client.poll() == 0) {
                LockSupport.parkNanos(IDLE_NS);
            }
        }
    }

    @Override
    public void close() {
        client.close();
        driver.close();
    }
}
