package org.calx.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.calx.bench.fix.EchoAcceptor;
import org.calx.bench.fix.FixRig;
import org.calx.bench.fix.RawClient;
import org.calx.cluster.IdleMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench fix}: an order over FIX, beside the two things that it cannot avoid. */
@Command(
        name = "fix",
        mixinStandardHelpOptions = true,
        description = "FIX order to execution report, beside a bare QuickFIX/J echo and the cluster's own round trip.")
final class FixBench implements Callable<Integer> {
    private static final int TURN_ORDERS = 100;
    private static final double NS_PER_US = 1_000;
    private static final double ECHO_ALLOWANCE = 1.3;

    @Option(names = "--seconds", defaultValue = "20", description = "Timed seconds.")
    private int seconds;

    @Option(names = "--warmup", defaultValue = "20", description = "Warm-up seconds.")
    private int warmupSeconds;

    @Option(
            names = "--idle",
            defaultValue = "BACKOFF",
            description = "What the node's idle threads do: ${COMPLETION-CANDIDATES}.")
    private IdleMode idle;

    @Override
    public Integer call() throws Exception {
        Conditions conditions = Conditions.now();
        Path folder = Files.createTempDirectory("calx-bench-fix");
        try (FixRig rig = new FixRig(folder.resolve("venue"), idle);
                EchoAcceptor echo = new EchoAcceptor(folder.resolve("echo"));
                RawClient toCalx = new RawClient(rig.port());
                RawClient toEcho = new RawClient(echo.port())) {
            List<Callable<Long>> cases = List.of(toCalx::timeOrderNs, toEcho::timeOrderNs, rig::timeOrderNs);
            measure(cases, warmupSeconds);
            List<Histogram> timed = measure(cases, seconds);
            JsonLine line = new JsonLine()
                    .put("bench", "fix")
                    .put("unit", "us")
                    .put("orders", timed.getFirst().getTotalCount());
            List<String> names = List.of("fix", "echo", "cluster");
            for (int i = 0; i < names.size(); i++) {
                line.put(names.get(i) + "P50", micros(timed.get(i), 50))
                        .put(names.get(i) + "P99", micros(timed.get(i), 99));
            }
            double target = ECHO_ALLOWANCE * micros(timed.get(1), 50) + micros(timed.get(2), 50);
            System.out.println(
                    line.put("targetP50", target)
                            .put("ratioToTarget", micros(timed.getFirst(), 50) / target)
                            .put(
                                    "conditions",
                                    conditions
                                            .json()
                                            .put("seconds", seconds)
                                            .put("idle", idle.name())
                                            .put(
                                                    "load",
                                                    "one resting order at a time, to its first report, then cancelled untimed; by turns; FIX 4.4 from a raw socket; one node, gateway, echo and clients in one process; target = 1.3 x echo + cluster")));
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private static double micros(Histogram latencies, double percentile) {
        return latencies.getValueAtPercentile(percentile) / NS_PER_US;
    }

    private static List<Histogram> measure(List<Callable<Long>> cases, int seconds) throws Exception {
        List<Histogram> latencies = cases.stream().map(_ -> new Histogram(3)).toList();
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        do {
            for (int i = 0; i < cases.size(); i++) {
                for (int order = 0; order < TURN_ORDERS; order++) {
                    latencies.get(i).recordValue(cases.get(i).call());
                }
            }
        } while (System.nanoTime() - endNs < 0);
        return latencies;
    }
}
