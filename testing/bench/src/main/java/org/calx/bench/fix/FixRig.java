package org.calx.bench.fix;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.bench.roundtrip.OrderFlow;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.IdleMode;
import org.calx.fix.FixAcceptor;
import org.calx.fix.FixSettings;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.loop.ExchangeLoop;
import org.calx.gateway.rate.Rate;
import org.calx.model.ApiKey;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;
import org.calx.model.Side;

/** One node with a gateway that accepts FIX, and a client of the log beside it. */
public final class FixRig implements AutoCloseable {
    private static final int GATEWAY = 2;
    private static final int ACCOUNT = 1;
    /** As long as the gateway's loop naps while it expects a result. */
    private static final long NAP_NS = 20_000;

    private final ClusterNode node;
    private final ExchangeClient operator;
    private final ExchangeClient gatewayClient;
    private final FixAcceptor acceptor;
    private final GatewayServer gateway;

    /** Starts everything in a folder. */
    public FixRig(Path folder, IdleMode idle) {
        node = ClusterNode.start(
                ClusterNodeConfig.single(folder.resolve("node")).withIdle(idle));
        operator = AeronExchangeClient.connect(node.endpoint(), OrderFlow.OPERATOR, 1, 0);
        OrderFlow flow = new OrderFlow(operator);
        while (flow.unanswered() > 0) {
            flow.poll(_ -> {});
        }
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            await(operator.setProtocolVersion(version));
        }
        await(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        await(operator.registerApiKey(new ApiKey(RawClient.NAME, ACCOUNT, ApiKey.READ | ApiKey.TRADE)));
        GatewayConfig config = GatewayConfig.local(0, new MemoryKeyStore().put(RawClient.NAME, RawClient.NAME));
        Rate any = new Rate(1_000_000, 1_000_000);
        gatewayClient = AeronExchangeClient.connect(node.endpoint(), GATEWAY, 1, 0);
        acceptor = FixAcceptor.open(FixSettings.local(0, folder.resolve("fix")));
        gateway = GatewayServer.start(
                config.withLimits(config.limits().withRates(any, any, any)),
                gatewayClient,
                operator.lastEventSequence(),
                acceptor);
    }

    public int port() {
        return acceptor.address().port();
    }

    /** Enters an order straight into the log, and cancels it. @return nanoseconds from the order to its result */
    public long timeOrderNs() {
        while (operator.poll() > 0) {
            Thread.onSpinWait();
        }
        long startNs = System.nanoTime();
        long orderId = await(operator.submitOrder(OrderRequest.limit(ACCOUNT + 1, 1, Side.BUY, 240, 1)))
                .reference();
        long latencyNs = System.nanoTime() - startNs;
        await(operator.cancelOrder(ACCOUNT + 1, orderId));
        return latencyNs;
    }

    /** Waits as the gateway's loop does after a FIX request. */
    private CommandOutcome await(CompletableFuture<CommandOutcome> command) {
        long startNs = System.nanoTime();
        while (!command.isDone()) {
            if (operator.poll() > 0) {
                continue;
            }
            if (System.nanoTime() - startNs < ExchangeLoop.AWAKE_NS) {
                Thread.yield();
            } else {
                LockSupport.parkNanos(NAP_NS);
            }
        }
        if (!command.join().accepted()) {
            throw new IllegalStateException(
                    "a command was rejected: " + command.join().reason());
        }
        return command.join();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(gateway, gatewayClient, operator, node);
    }
}
