package org.calx.acceptance.sdk;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.calx.acceptance.sdk.FaultyProxy.Fate;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.rate.Rate;
import org.calx.model.Side;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Detail;
import org.calx.view.VenueMirror;

/**
 * A venue on which things go wrong to order. Each action of {@link #act} is also a GET at {@code CONTROL_URL}, so that the SDKs' tests in
 * all three languages tell the same stories.
 */
final class SdkVenue extends SmallVenue {
    private static final int SPREAD = 5;
    private static final Rate UNLIMITED = new Rate(100_000, 100_000);

    private final MemoryKeyStore keys = new MemoryKeyStore().put(KEY, SECRET);
    private final Random flow;
    private final Random network;
    private final List<Long> orderIds = new ArrayList<>();
    private final AtomicBoolean losesNextOrderAnswer = new AtomicBoolean();
    private final AtomicInteger faults = new AtomicInteger();
    private final FaultyProxy proxy;
    private final HttpServer control;
    private volatile boolean isStormy;
    private volatile GatewayServer gateway;
    private ExchangeClient gatewayClient;
    private int epoch;

    SdkVenue() throws IOException {
        long seed = Long.getLong("calx.seed", Long.parseLong(System.getenv().getOrDefault("CALX_SEED", "1")));
        System.out.println("SdkVenue: CALX_SEED=" + seed);
        flow = new Random(seed);
        network = new Random(seed);
        startGateway(UNLIMITED);
        proxy = new FaultyProxy(() -> gateway.port(), this::fate);
        control = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        control.createContext("/", http -> {
            byte[] answer = Long.toString(act(http.getRequestURI().getPath().substring(1)))
                    .getBytes(StandardCharsets.UTF_8);
            http.sendResponseHeaders(200, answer.length);
            http.getResponseBody().write(answer);
            http.close();
        });
        control.start();
    }

    String url() {
        return proxy.url();
    }

    Map<String, String> environment() {
        return Map.of(
                "CALX_URL",
                url(),
                "CLIENT_ID",
                KEY,
                "CLIENT_SECRET",
                SECRET,
                "CONTROL_URL",
                "http://127.0.0.1:" + control.getAddress().getPort());
    }

    /** Does what a story asks for. @return a number that says what happened */
    synchronized long act(String action) {
        switch (action) {
            case "storm" -> storm();
            case "stir" -> cancel(makerOrder(Side.BUY, 230, 1));
            case "sell-while-down" -> restart(UNLIMITED, () -> makerOrder(Side.SELL, 250, 1));
            case "restart" -> restart(UNLIMITED, this::storm);
            case "throttle" -> restart(new Rate(3, 20), () -> {});
            case "unthrottle" -> restart(UNLIMITED, () -> {});
            case "quote-spread" -> {
                listSpread();
                done(operator.submitOrder(OrderRequest.limit(MAKER_ACCOUNT, SPREAD, Side.SELL, 1, 100)));
            }
            case "lose-answer" -> losesNextOrderAnswer.set(true);
            case "digest" -> {
                return digest();
            }
            default -> throw new IllegalArgumentException(action);
        }
        awaitGateway();
        return faults.getAndSet(0);
    }

    @Override
    public void awaitGateway() {
        long last = exchange.lastEventSequence();
        Poll.until("the gateway has caught up", () -> gatewayClient.lastEventSequence() >= last);
    }

    private Fate fate(String message) {
        Fate fate = Fate.PASS;
        if (message.contains("\"result\":{\"order\"") && losesNextOrderAnswer.getAndSet(false)) {
            fate = Fate.CUT;
        } else if (isStormy && message.contains("\"channel\":\"calx.orders.")) {
            int draw = network.nextInt(20);
            fate = draw == 0 ? Fate.DROP : draw < 3 ? Fate.REPEAT : Fate.PASS;
        }
        faults.addAndGet(fate == Fate.PASS ? 0 : 1);
        return fate;
    }

    /** Enters, amends and cancels orders behind the best prices, and takes from them. From now on book messages are unreliable. */
    private void storm() {
        isStormy = true;
        for (int step = 0; step < 300; step++) {
            long orderId = orderIds.isEmpty() ? 0 : orderIds.get(flow.nextInt(orderIds.size()));
            int kind = flow.nextInt(5);
            if (kind == 0) {
                run(operator.cancelOrder(MAKER_ACCOUNT, orderId));
            } else if (kind == 1) {
                run(operator.amendOrder(MAKER_ACCOUNT, orderId, 245 + flow.nextInt(5), 1 + flow.nextInt(9)));
            } else {
                boolean buys = flow.nextBoolean();
                long ticks = buys ? 245 + flow.nextInt(5) : 251 + flow.nextInt(5);
                orderIds.add(makerOrder(buys ? Side.BUY : Side.SELL, ticks, 1 + flow.nextInt(9)));
            }
        }
        for (Side side : Side.values()) {
            run(operator.submitOrder(
                    OrderRequest.limit(TRADER_ACCOUNT, INSTRUMENT, side, side == Side.BUY ? 255 : 245, 3)));
        }
    }

    /** Runs a command that may be rejected. */
    private void run(CompletableFuture<CommandOutcome> command) {
        while (!command.isDone()) {
            operator.poll();
        }
    }

    /** The digest of the book that the exchange's own events describe, without gateway or proxy. */
    private long digest() {
        VenueMirror mirror = new VenueMirror(Detail.HISTORY);
        tell(mirror);
        return mirror.listings().instruments().stream()
                .filter(instrument -> SYMBOL.equals(instrument.spec.symbol()))
                .findFirst()
                .orElseThrow()
                .orders
                .digest();
    }

    private void restart(Rate rate, Runnable meanwhile) {
        gateway.close();
        gatewayClient.close();
        meanwhile.run();
        startGateway(rate);
    }

    private void startGateway(Rate rate) {
        GatewayConfig config = GatewayConfig.local(0, keys);
        gatewayClient = exchange.client(GATEWAY, ++epoch);
        GatewayServer started = GatewayServer.start(
                config.withLimits(config.limits().withRates(rate, rate, rate)),
                gatewayClient,
                exchange.lastEventSequence());
        awaitGateway();
        gateway = started;
    }

    @Override
    public void close() {
        control.stop(0);
        gateway.close();
        gatewayClient.close();
        super.close();
        try {
            proxy.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
