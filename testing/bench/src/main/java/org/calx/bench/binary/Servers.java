package org.calx.bench.binary;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.agrona.IoUtil;
import org.calx.api.client.AeronExchangeClient;
import org.calx.api.client.ExchangeClient;
import org.calx.bench.neighbour.Program;
import org.calx.bench.neighbour.Venue;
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
    /** The heap and the collector of each server that takes orders. */
    public static final List<String> JVM_OPTIONS = List.of("-Xmx1g", "-Xmn256m", "-XX:+UseSerialGC");

    static final String KEY = Venue.KEY;

    private static final int GATEWAY = 2;
    private static final int ACCOUNT = 1;

    private Servers() {}

    /** Starts one. @param name as for {@link #main} */
    public static Program start(String name, IdleMode idle) throws IOException {
        return new Program(JVM_OPTIONS, Servers.class, name, idle.name());
    }

    /** @param arguments {@code calx} (its binary port), {@code json} (its HTTP port), {@code echo} or {@code parity}, and the node's idle mode */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createTempDirectory("calx-bench-binary");
        ClusterNodeConfig node = ClusterNodeConfig.single(folder).withIdle(IdleMode.valueOf(arguments[1]));
        try {
            System.out.println(
                    switch (arguments[0]) {
                        case "calx" -> calx(node, true);
                        case "json" -> calx(node, false);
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

    private static int calx(ClusterNodeConfig config, boolean isBinary) {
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
        GatewayServer server = GatewayServer.start(
                gateway.withLimits(gateway.limits().withRates(any, any, any)),
                AeronExchangeClient.connect(node.endpoint(), GATEWAY, 1, 0),
                AeronExchangeClient.lastRecordedEvent(node.endpoint(), Duration.ofMinutes(1)),
                binary);
        return isBinary ? binary.address().port() : server.port();
    }
}
