package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.calx.bench.load.Joiner;
import org.calx.bench.load.LargeVenue;
import org.calx.bench.load.LoadRun;
import org.calx.bench.load.LoadRun.Phase;
import org.calx.bench.neighbour.Program;
import org.calx.bench.roundtrip.Folders;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench load}: the latency of orders at the design load, while the venue does each of its large jobs. */
@Command(
        name = "load",
        mixinStandardHelpOptions = true,
        description = "Order latency through a gateway with a million accounts, during marks, snapshot and settlement.")
final class LoadBench implements Callable<Integer> {
    private static final double NS_PER_MS = 1e6;

    @Option(names = "--accounts", defaultValue = "1000000", description = "Open and funded accounts.")
    private int accounts;

    @Option(names = "--holders", defaultValue = "100000", description = "Accounts with four positions.")
    private int holders;

    @Option(names = "--rate", defaultValue = "2000", description = "Orders per second.")
    private int rate;

    @Option(names = "--warmup", defaultValue = "60", description = "Seconds of orders before the first phase.")
    private int warmupSeconds;

    @Option(names = "--seconds", defaultValue = "10", description = "Length of STEADY, IMAGE and MARKS.")
    private int seconds;

    @Option(names = "--phases", split = ",", description = "Of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Phase> phases = List.of(Phase.values());

    @Option(
            names = "--joiners",
            split = ",",
            description = "Who starts in JOIN, of ${COMPLETION-CANDIDATES} (default: both at once).")
    private List<Joiner> joiners = List.of(Joiner.values());

    @Option(
            names = "--blocking",
            description = "Snapshot, settle and pay interest in one command each, for comparison.")
    private boolean blocking;

    @Option(names = "--state", description = "A folder in which the built venue is kept for later runs.")
    private Path state;

    @Option(names = "--node-jvm", split = " ", description = "The node's JVM options (default: as calx up with 4g).")
    private List<String> nodeJvm =
            List.of("-Xmx4g", "-XX:+UseG1GC", "-XX:MaxGCPauseMillis=15", "-XX:+UseTransparentHugePages");

    @Option(names = "--gateway-jvm", split = " ", description = "The same of the gateway.")
    private List<String> gatewayJvm = List.of("-Xmx4g", "-XX:+UseZGC", "-XX:ZCollectionIntervalMinor=5");

    @Override
    public Integer call() throws IOException {
        if (holders < LargeVenue.TRADERS || holders % 2 != 0 || holders > accounts || rate < 1 || seconds < 1) {
            throw new IllegalArgumentException(
                    "--holders is even and from 200 to --accounts; --rate and --seconds are at least 1");
        }
        Set<Phase> chosen = EnumSet.copyOf(phases);
        if (chosen.contains(Phase.INTEREST) && !chosen.contains(Phase.SETTLEMENT)) {
            throw new IllegalArgumentException("the phase INTEREST needs SETTLEMENT");
        }
        Conditions conditions = Conditions.now();
        Path scratch = Folders.make();
        try {
            Path folder = scratch.resolve("node");
            copy(built(state == null ? scratch : state), folder);
            LoadRun.Settings settings = new LoadRun.Settings(
                    rate,
                    Duration.ofSeconds(warmupSeconds),
                    Duration.ofSeconds(seconds),
                    chosen,
                    EnumSet.copyOf(joiners),
                    blocking,
                    nodeJvm,
                    gatewayJvm);
            print(LoadRun.run(folder, settings, LoadBench::print), conditions);
        } finally {
            Folders.remove(scratch);
        }
        return 0;
    }

    private Path built(Path parent) throws IOException {
        Path folder = parent.resolve(accounts + "-" + holders);
        if (!Files.isDirectory(folder)) {
            Path partial = Files.createTempDirectory(Files.createDirectories(parent), "building");
            try (Program builder =
                    new Program(nodeJvm, LargeVenue.class, partial.toString(), "" + accounts, "" + holders)) {
                builder.line();
            }
            Files.move(partial, folder);
        }
        return folder;
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static void print(LoadRun.Measured phase) {
        Histogram latencies = phase.latenciesNs();
        System.out.println(new JsonLine()
                .put("bench", "load")
                .put("case", phase.phase().name())
                .put("unit", "ms")
                .put("seconds", phase.seconds())
                .put("orders", latencies.getTotalCount())
                .put("errors", phase.errors())
                .put("p50", latencies.getValueAtPercentile(50) / NS_PER_MS)
                .put("p99", latencies.getValueAtPercentile(99) / NS_PER_MS)
                .put("max", latencies.getMaxValue() / NS_PER_MS)
                .put("nodeCores", phase.nodeCores())
                .put("gatewayCores", phase.gatewayCores())
                .put("clientCores", phase.clientCores())
                .put("joinerCores", phase.joinerCores()));
    }

    private void print(LoadRun.Report report, Conditions conditions) {
        System.out.println(new JsonLine()
                .put("bench", "load")
                .put("case", accounts + " accounts, " + holders + " holders, " + rate + " orders a second")
                .put("nodeHeapMiB", report.nodeHeapBytes() >> 20)
                .put("gatewayHeapMiB", report.gatewayHeapBytes() >> 20)
                .put("firstError", report.firstError())
                .put(
                        "conditions",
                        conditions
                                .json()
                                .put("jobs", blocking ? "blocking" : "in steps and in the background")
                                .put("nodeJvm", String.join(" ", nodeJvm))
                                .put("gatewayJvm", String.join(" ", gatewayJvm))
                                .put(
                                        "latency",
                                        "from when an order was due; one node, gateway and clients on one machine")));
    }
}
