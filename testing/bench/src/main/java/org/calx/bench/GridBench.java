package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.calx.grid.client.SimulatedCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench grid}: the compute market's service with a large fleet and many open leases. */
@Command(
        name = "grid",
        mixinStandardHelpOptions = true,
        description =
                "The share of a core that a fleet's reports cost the compute market, and the time of a quote and of a match.")
final class GridBench implements Callable<Integer> {
    private static final int NODES_PER_CLUSTER = 100;
    private static final int NODE_GPUS = 8;
    private static final int MAX_DAYS_AHEAD = 14;
    private static final int HEARTBEAT_S = 10;
    private static final int MINUTE_S = 60;
    private static final int WARMUP_QUOTES = 300;
    private static final double NS_PER_MS = 1e6;

    @Option(names = "--nodes", defaultValue = "10000", description = "Nodes of eight GPUs, in clusters of 100.")
    private int nodes;

    @Option(names = "--leases", defaultValue = "100000", description = "Open leases, each of one node for an hour.")
    private int leases;

    @Option(names = "--quotes", defaultValue = "2000", description = "Timed quotes.")
    private int quotes;

    @Option(
            names = "--orders",
            defaultValue = "100000",
            description = "Resting orders in the lease book; 0 leaves it out.")
    private int orders;

    @Option(names = "--matches", defaultValue = "5000", description = "Timed matches.")
    private int matches;

    @Option(
            names = "--workloads",
            description = "Measure only rentals, as many as --quotes, beside so many renewing jobs of one GPU.")
    private Integer workloads;

    @Option(names = "--book-only", description = "Measure only the lease book.")
    private boolean bookOnly;

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createTempDirectory("calx-bench-grid");
        try {
            if (workloads != null) {
                rentals(folder);
                return 0;
            }
            if (!bookOnly) {
                fleet(folder);
            }
            if (orders > 0) {
                System.out.println(LeaseBookBench.run(folder.resolve("book"), orders, matches));
            }
        } finally {
            IoUtil.delete(folder.toFile(), true);
        }
        return 0;
    }

    private void fleet(Path folder) throws IOException {
        Conditions conditions = Conditions.now();
        try (GridLoad rig = new GridLoad(folder)) {
            List<SimulatedCluster> clusters = IntStream.range(0, Math.ceilDiv(nodes, NODES_PER_CLUSTER))
                    .mapToObj(i -> rig.cluster(i, NODES_PER_CLUSTER))
                    .toList();
            int fleet = clusters.size() * NODES_PER_CLUSTER;
            for (int i = 0; i < leases; i++) {
                rig.rent(i, i % clusters.size(), i / fleet);
            }
            rig.work();
            minute(rig, clusters);
            long busyNs = minute(rig, clusters);
            Histogram quoted = quotes(rig, Math.ceilDiv(leases, fleet));
            System.out.println(
                    new JsonLine()
                            .put("bench", "grid")
                            .put("nodes", fleet)
                            .put("openLeases", rig.openLeases())
                            .put("coreShare", busyNs / (double) TimeUnit.SECONDS.toNanos(MINUTE_S))
                            .put("quoteP50Ms", quoted.getValueAtPercentile(50) / NS_PER_MS)
                            .put("quoteP99Ms", quoted.getValueAtPercentile(99) / NS_PER_MS)
                            .put(
                                    "conditions",
                                    conditions
                                            .json()
                                            .put(
                                                    "load",
                                                    "simulated clusters on a virtual clock; elapsed time of one thread that parses, validates and handles each call,"
                                                            + " with SQLite and without HTTP or a gateway; each node reports every 10 s, each cluster polls every"
                                                            + " second and signs its usage every minute; quotes are random, and many find nothing in any cluster")));
        }
    }

    private void rentals(Path folder) throws IOException {
        Conditions conditions = Conditions.now();
        try (GridLoad rig = new GridLoad(folder)) {
            for (int first = 0; first < nodes; first += NODES_PER_CLUSTER) {
                rig.cluster(first / NODES_PER_CLUSTER, Math.min(NODES_PER_CLUSTER, nodes - first));
            }
            // The cheapest clusters fill first, so a rental has to look past all the workloads.
            for (int i = 0; i < workloads; i++) {
                rig.startWorkload(i, i / (NODES_PER_CLUSTER * NODE_GPUS));
            }
            rig.work();
            SplittableRandom random = new SplittableRandom(1);
            Histogram times = new Histogram(3);
            for (int i = 0; i < WARMUP_QUOTES + quotes; i++) {
                long beforeNs = rig.busyNs();
                rig.rentDay(i, 1 << random.nextInt(4), random.nextInt(MAX_DAYS_AHEAD));
                if (i >= WARMUP_QUOTES) {
                    times.recordValue(rig.busyNs() - beforeNs);
                }
            }
            System.out.println(
                    new JsonLine()
                            .put("bench", "grid-rentals")
                            .put("gpus", nodes * NODE_GPUS)
                            .put("workloads", workloads.intValue())
                            .put("rentalMeanMs", times.getMean() / NS_PER_MS)
                            .put("rentalP50Ms", times.getValueAtPercentile(50) / NS_PER_MS)
                            .put("rentalP99Ms", times.getValueAtPercentile(99) / NS_PER_MS)
                            .put(
                                    "conditions",
                                    conditions
                                            .json()
                                            .put(
                                                    "load",
                                                    "simulated clusters on a virtual clock; elapsed time of one thread from the call to the paid lease,"
                                                            + " with SQLite and the exchange's hold, and without HTTP; 1 to 8 GPUs for a day within two weeks")));
        }
    }

    /** The service's time for a minute of the fleet's calls. */
    private static long minute(GridLoad rig, List<SimulatedCluster> clusters) {
        long beforeNs = rig.busyNs();
        for (int second = 0; second < MINUTE_S; second++) {
            rig.passSecond();
            for (SimulatedCluster cluster : clusters) {
                if (second == 0) {
                    cluster.tick();
                    continue;
                }
                cluster.poll();
                if (second % HEARTBEAT_S == 0) {
                    cluster.heartbeat();
                }
            }
        }
        return rig.busyNs() - beforeNs;
    }

    private Histogram quotes(GridLoad rig, int bookedHours) {
        SplittableRandom random = new SplittableRandom(1);
        Histogram times = new Histogram(3);
        for (int i = -WARMUP_QUOTES; i < quotes; i++) {
            long beforeNs = rig.busyNs();
            rig.quote(1 << random.nextInt(8), 1 + random.nextInt(24), random.nextInt(2 * bookedHours + 1));
            if (i >= 0) {
                times.recordValue(rig.busyNs() - beforeNs);
            }
        }
        return times;
    }
}
