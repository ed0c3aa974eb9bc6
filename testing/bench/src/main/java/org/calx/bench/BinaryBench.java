package org.calx.bench;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.calx.bench.binary.ParityClient;
import org.calx.bench.binary.SdkClient;
import org.calx.bench.binary.Servers;
import org.calx.bench.neighbour.JsonClient;
import org.calx.bench.neighbour.Program;
import org.calx.bench.roundtrip.OpenLoop;
import org.calx.bench.roundtrip.Rig;
import org.calx.cluster.IdleMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench binary}: orders over the binary protocol, beside JSON, an echo through the same sockets and log, and Parity. */
@Command(
        name = "binary",
        mixinStandardHelpOptions = true,
        description = "Binary orders a second and their round trip, beside JSON, an echo through the log and Parity.")
final class BinaryBench implements Callable<Integer> {
    private static final double NS_PER_US = 1_000;

    @Option(names = "--seconds", defaultValue = "4", description = "Timed seconds of each figure.")
    private int seconds;

    @Option(names = "--warmup", defaultValue = "12", description = "Warm-up seconds of Calx; the others get a third.")
    private int warmupSeconds;

    @Option(names = "--rate", defaultValue = "10000", description = "Orders a second of the round trip.")
    private int rate;

    @Option(
            names = "--idle",
            defaultValue = "BACKOFF",
            description = "What the node's idle threads do: ${COMPLETION-CANDIDATES}.")
    private IdleMode idle;

    @Option(names = "--servers", split = ",", defaultValue = "calx,json,echo,parity", description = "Which to run.")
    private List<String> servers;

    @Override
    public Integer call() throws Exception {
        if (!List.of("calx", "json", "echo", "parity").containsAll(servers)) {
            throw new IllegalArgumentException("--servers takes calx, json, echo and parity");
        }
        JsonLine conditions = Conditions.now()
                .json()
                .put("seconds", seconds)
                .put("idle", idle.name())
                .put("rate", rate)
                .put(
                        "load",
                        "one connection from another process; every second order trades; round trip open loop, from the intended send time; throughput with up to 2,048 unanswered (Parity 256, JSON 64); one node, without fsync, in the gateway's process; Parity has no log, replication or margin");
        JsonLine line = new JsonLine().put("bench", "binary");
        for (String name : servers) {
            try (Program server = Servers.start(name, idle)) {
                int port = Integer.parseInt(server.line());
                try (Rig client = connect(name, port)) {
                    client.start();
                    boolean isPeer = List.of("echo", "parity").contains(name);
                    line.put(name, measure(server, client, isPeer ? warmupSeconds / 3 : warmupSeconds));
                }
                server.endInput();
            }
        }
        System.out.println(line.put("conditions", conditions));
        return 0;
    }

    private static Rig connect(String server, int port) throws IOException {
        return switch (server) {
            case "parity" -> new ParityClient(port);
            case "json" -> JsonClient.trading(port);
            default -> new SdkClient(port);
        };
    }

    private JsonLine measure(Program server, Rig client, int warmup) throws IOException, InterruptedException {
        OpenLoop loop = new OpenLoop(client);
        loop.saturate(1);
        loop.run(rate, 1);
        loop.warmUp(warmup);
        Map<String, Long> before = cpuTimes(server);
        long startNs = System.nanoTime();
        long orders = loop.saturate(seconds);
        long perSecond = orders * TimeUnit.SECONDS.toNanos(1) / (System.nanoTime() - startNs);
        JsonLine cpu = new JsonLine();
        cpuTimes(server).forEach((thread, totalNs) -> {
            long eachNs = (totalNs - before.getOrDefault(thread, 0L)) / orders;
            if (eachNs > 0) {
                cpu.put(thread, eachNs);
            }
        });
        loop.run(rate, 1);
        Histogram latencies = loop.run(rate, seconds);
        return new JsonLine()
                .put("ordersPerSecond", perSecond)
                .put("p50Us", latencies.getValueAtPercentile(50) / NS_PER_US)
                .put("p99Us", latencies.getValueAtPercentile(99) / NS_PER_US)
                .put("cpuNsPerOrder", cpu);
    }

    private static Map<String, Long> cpuTimes(Program server) throws IOException {
        server.tell("cpu");
        Map<String, Long> times = new TreeMap<>();
        for (String thread : server.line().split(" ")) {
            String[] parts = thread.split("=");
            times.merge(parts[0].isEmpty() ? "other" : parts[0], Long.valueOf(parts[1]), Long::sum);
        }
        return times;
    }
}
