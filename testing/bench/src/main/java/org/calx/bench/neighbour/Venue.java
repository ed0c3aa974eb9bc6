package org.calx.bench.neighbour;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.bench.roundtrip.OrderFlow;
import org.calx.cluster.InProcessExchange;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.rate.Rate;
import org.calx.model.ApiKey;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;

/** An exchange with a thousand trades behind it and a gateway in front. */
public final class Venue {
    /** The trader's key, and its secret. */
    public static final String KEY = "trader";

    private static final int GATEWAY = 2;
    private static final int ORDERS = 4_000;
    private static final int MOST_CONNECTIONS = 8_192;

    private Venue() {}

    /**
     * Runs one until its standard input ends, and prints the gateways' ports first. Its argument is the number of gateways, 1 or
     * 2, which then take more connections and requests than a gateway does by itself.
     */
    public static void main(String[] args) throws IOException {
        InProcessExchange exchange = new InProcessExchange();
        ExchangeClient operator = exchange.client(OrderFlow.OPERATOR, 1);
        OrderFlow flow = new OrderFlow(operator);
        for (long number = 0; number < ORDERS; ) {
            if (flow.send(number)) {
                number++;
            }
            flow.poll(returned -> {});
        }
        while (flow.unanswered() > 0) {
            flow.poll(returned -> {});
        }
        List<CompletableFuture<CommandOutcome>> commands = new ArrayList<>();
        for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
            commands.add(operator.setProtocolVersion(version));
        }
        commands.add(operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0));
        commands.add(operator.registerSender(GATEWAY + 1, SenderRole.GATEWAY, 0));
        commands.add(operator.registerApiKey(new ApiKey(KEY, 1, ApiKey.READ | ApiKey.TRADE)));
        while (!commands.stream().allMatch(CompletableFuture::isDone)) {
            operator.poll();
        }
        List<AutoCloseable> open = new ArrayList<>();
        int gateways = args.length == 0 ? 1 : Integer.parseInt(args[0]);
        for (int i = 0; i < gateways; i++) {
            ExchangeClient client = exchange.client(GATEWAY + i, 1);
            GatewayServer gateway = GatewayServer.start(
                    config(args.length > 0), client, commands.getLast().join().eventSequence());
            open.add(gateway);
            open.add(client);
            while (!gateway.isReady()) {
                Thread.yield();
            }
            System.out.print((i == 0 ? "" : " ") + gateway.port());
        }
        System.out.println();
        obey(new Changes(operator));
        CloseHelper.quietCloseAll(open);
    }

    /** @param isWide whether it takes more connections and requests than a gateway does by itself */
    private static GatewayConfig config(boolean isWide) {
        GatewayConfig config = GatewayConfig.local(0, new MemoryKeyStore().put(KEY, KEY));
        Rate any = new Rate(1_000_000, 1_000_000);
        return isWide
                ? config.withLimits(
                        config.limits().withMaxConnections(MOST_CONNECTIONS).withRates(any, any, any))
                : config;
    }

    /** Does what standard input says until it ends: {@code heap} tells the heap that is held, {@code change N} begins changes. */
    private static void obey(Changes changes) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            if ("heap".equals(line)) {
                System.gc();
                System.out.println(
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
            } else {
                changes.start(Integer.parseInt(line.substring("change ".length())));
            }
        }
    }
}
