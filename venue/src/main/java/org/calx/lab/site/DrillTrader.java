package org.calx.lab.site;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.calx.api.client.AeronEndpoint;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.cluster.ClientDriver;
import org.calx.cluster.IdleMode;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand;
import org.calx.model.OrderType;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.model.TimeInForce;
import org.calx.operations.manual.OperatorClient;
import org.calx.venue.Deployment;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.VenueMirror;

/** Sends orders straight to a site's log, and remembers which were acknowledged. Of ten orders, two make a trade and eight expire at once. */
final class DrillTrader implements AutoCloseable {
    /** The sender at the first site. The next one is for the promoted site. */
    static final int SENDER = 200;

    static final String PRICE = "2.50";
    private static final long PRICE_TICKS = 250;
    private static final long CAPITAL_MICROS = 100_000_000L * Currency.MICROS;
    private static final int CYCLE = 10;
    private static final int MAX_UNANSWERED = 2_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long IDLE_NS = Duration.ofMillis(2).toNanos();

    private final ClientDriver driver = ClientDriver.start(IdleMode.SPARING);
    private final Set<Long> acknowledged = ConcurrentHashMap.newKeySet();
    private int instrumentId;
    private Thread flow;
    private volatile boolean isFlowing;

    /** Opens two funded accounts, and waits for an instrument that can be traded. */
    void prepare(VenueFolder folder) {
        AeronEndpoint endpoint = endpoint(folder);
        try (ExchangeClient client = AeronExchangeClient.connect(
                endpoint, VenueSender.OPERATOR.id(), VenueSender.OPERATOR.key(folder), lastEvent(endpoint))) {
            OperatorClient operator = OperatorClient.open(client, new VenueMirror(Detail.LISTINGS));
            for (int account = 1; account <= 2; account++) {
                operator.send(
                        "account", client.order(new OperatorCommand.OpenAccount(account, "simulated-" + account)));
                operator.send(
                        "deposit", client.order(new OperatorCommand.Deposit(account, Currency.USD, CAPITAL_MICROS)));
                operator.send(
                        "sender",
                        client.order(new OperatorCommand.RegisterSender(SENDER + account - 1, SenderRole.GATEWAY, 0)));
            }
            operator.finish();
            operator.await(() -> tradable(operator).isPresent(), TIMEOUT);
            instrumentId = tradable(operator).orElseThrow().spec.instrumentId();
        }
    }

    private static Optional<InstrumentView> tradable(OperatorClient operator) {
        // The curve's slope takes later months' price bands away from the fixing. The drill starts weeks before this
        // one expires.
        return operator.venue().listings().live().stream()
                .filter(instrument -> instrument.lossMicrosPerLot() != null
                        && !instrument.spec.kind().hasLegs())
                .findFirst();
    }

    /** Starts to send, and goes on until {@link #stop}. */
    void start(VenueFolder folder, int ordersPerSecond) {
        ExchangeClient client = connect(folder, SENDER);
        isFlowing = true;
        flow = Thread.ofPlatform().daemon().start(() -> {
            try (client) {
                long startNs = System.nanoTime();
                for (long sent = 0; isFlowing; LockSupport.parkNanos(IDLE_NS)) {
                    long due = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) * ordersPerSecond / 1_000;
                    for (; sent < due && client.unanswered() < MAX_UNANSWERED; sent++) {
                        client.submitOrder(order(sent)).thenAccept(outcome -> acknowledged.add(outcome.sequence()));
                    }
                    while (client.poll() > 0 && isFlowing) {
                        Thread.onSpinWait();
                    }
                }
            }
        });
    }

    private OrderRequest order(long number) {
        Side side = number / CYCLE % 2 == 0 ? Side.BUY : Side.SELL;
        long step = number % CYCLE;
        if (step < 2) {
            return OrderRequest.limit(1 + (int) step, instrumentId, step == 0 ? side : side.opposite(), PRICE_TICKS, 1);
        }
        return new OrderRequest(
                1,
                instrumentId,
                Side.BUY,
                OrderType.LIMIT,
                TimeInForce.IMMEDIATE_OR_CANCEL,
                false,
                PRICE_TICKS - 1,
                1,
                "",
                "");
    }

    void stop() {
        isFlowing = false;
        DrillSite.await("the orders to stop", () -> flow == null || !flow.isAlive());
    }

    /** The command numbers of the orders that the first site has answered. */
    Set<Long> acknowledged() {
        return acknowledged;
    }

    /** Sends one order to another site. */
    CommandOutcome orderAt(VenueFolder folder) {
        try (ExchangeClient client = connect(folder, SENDER + 1)) {
            CompletableFuture<CommandOutcome> outcome = client.submitOrder(order(2));
            DrillSite.await("an answer from " + folder.path(), () -> {
                while (client.poll() > 0) {
                    Thread.onSpinWait();
                }
                return outcome.isDone();
            });
            return outcome.join();
        }
    }

    private ExchangeClient connect(VenueFolder folder, int sender) {
        AeronEndpoint endpoint = endpoint(folder);
        return AeronExchangeClient.connect(endpoint, sender, AeronExchangeClient.epochFromClock(), lastEvent(endpoint));
    }

    private AeronEndpoint endpoint(VenueFolder folder) {
        Deployment deployment = Deployment.inForce(folder);
        return driver.endpoint(deployment.nodes(), deployment.clientHost());
    }

    private static long lastEvent(AeronEndpoint endpoint) {
        return AeronExchangeClient.lastRecordedEvent(endpoint, TIMEOUT);
    }

    @Override
    public void close() {
        stop();
        CloseHelper.quietClose(driver);
    }
}
