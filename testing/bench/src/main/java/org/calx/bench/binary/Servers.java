package org.calx.bench.binary;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.ExchangeClient;
import org.calx.bench.roundtrip.OrderFlow;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.ClusterNodeConfig;
import org.calx.cluster.IdleMode;
import org.calx.gateway.GatewayConfig;
import org.calx.gateway.GatewayServer;
import org.calx.gateway.auth.MemoryKeyStore;
import org.calx.gateway.internal.binary.BinaryServer;
import org.calx.gateway.internal.binary.BinarySettings;
import org.calx.gateway.rate.Rate;
import org.calx.model.ApiKey;
import org.calx.model.ProtocolVersion;
import org.calx.model.SenderRole;

/** One server as a process. It prints its port, answers each line of its input with its threads' CPU times, and ends with its input. */
public final class Servers {
    static final String KEY = "bench";

    private static final int GATEWAY = 2;
    private static final int ACCOUNT = 1;

    private Servers() {}

    /** @param arguments {@code calx}, {@code echo} or {@code parity}, and the node's idle mode */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createTempDirectory("calx-bench-binary");
        ClusterNodeConfig node = ClusterNodeConfig.single(folder).withIdle(IdleMode.valueOf(arguments[1]));
        try {
            System.out.println(
                    switch (arguments[0]) {
                        case "calx" -> calx(node);
                        case "echo" -> LogEcho.start(node);
                        default -> Parity.serve();
                    });
            BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            while (input.readLine() != null) {
                System.out.println(cpuTimes());
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        System.exit(0);
    }

    private static String cpuTimes() {
        java.lang.management.ThreadMXBean threads = java.lang.management.ManagementFactory.getThreadMXBean();
        return Thread.getAllStackTraces().keySet().stream()
                .map(thread -> thread.getName().replaceAll("[^A-Za-z-].*", "") + "="
                        + threads.getThreadCpuTime(thread.threadId()))
                .collect(Collectors.joining(" "));
    }

    private static int calx(ClusterNodeConfig config) {
        ClusterNode node = ClusterNode.start(config);
        try (ExchangeClient operator = AeronExchangeClient.connect(node.endpoint(), OrderFlow.OPERATOR, 1, 0)) {
            new OrderFlow(operator);
            for (int version = 2; version <= ProtocolVersion.newest().number(); version++) {
                operator.setProtocolVersion(version);
            }
            operator.registerSender(GATEWAY, SenderRole.GATEWAY, 0);
            operator.registerApiKey(new ApiKey(KEY, ACCOUNT, ApiKey.READ | ApiKey.TRADE));
            while (operator.unanswered() > 0) {
                operator.poll();
                Thread.yield();
            }
        }
        GatewayConfig gateway = GatewayConfig.local(0, new MemoryKeyStore().put(KEY, KEY));
        Rate any = new Rate(1_000_000, 10_000_000);
        BinaryServer binary = BinaryServer.open(BinarySettings.local(0));
        GatewayServer.start(
                gateway.withLimits(gateway.limits().withRates(any, any, any)),
                AeronExchangeClient.connect(node.endpoint(), GATEWAY, 1, 0),
                AeronExchangeClient.lastRecordedEvent(node.endpoint(), Duration.ofMinutes(1)),
                binary);
        return binary.address().port();
    }
}
