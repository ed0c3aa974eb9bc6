package org.calx.app;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.calx.api.client.ExchangeClient;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.model.VenueLimits;

/**
 * A gateway that something goes wrong in, run as a process. Its first argument says what: with {@code ends} the event loop
 * ends, with {@code hangs} it stands still and nothing can be closed any more.
 */
final class StuckGateway {
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    private StuckGateway() {}

    public static void main(String[] arguments) {
        CountDownLatch wrong = new CountDownLatch(1);
        InProcessExchange exchange = new InProcessExchange();
        try (GatewayEnd end = new GatewayEnd(Duration.ofSeconds(1));
                ExchangeClient client = exchange.client(2, 1)) {
            client.addReader((sequence, timestampNs, lastOfCommand, event) -> {
                wrong.countDown();
                if (arguments[0].equals("ends")) {
                    throw new IllegalStateException("wrong, as the test wants it");
                }
                waitFor(NEVER);
            });
            try (GatewayServer gateway = GatewayServer.start(GatewayConfig.local(0, new MemoryKeyStore()), client);
                    ExchangeClient operator = exchange.client(1, 1)) {
                operator.openVenue(VenueLimits.defaults());
                operator.poll();
                waitFor(wrong);
                System.out.println("something is wrong");
                await(end, gateway, !arguments[0].equals("ends"));
            }
        } catch (UserError e) {
            System.err.println("calx: " + e.getMessage());
            System.exit(e.exitCode());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void await(GatewayEnd end, GatewayServer gateway, boolean hangs) {
        try {
            end.await(gateway.failure());
        } finally {
            if (hangs) {
                waitFor(NEVER);
            }
        }
    }

    private static void waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
