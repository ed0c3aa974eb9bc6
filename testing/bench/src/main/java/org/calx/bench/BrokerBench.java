package org.calx.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.calx.broker.money.Amounts;
import org.calx.broker.routing.Ladder;
import org.calx.broker.sim.FaultRun;
import org.calx.broker.sim.Trials;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench broker}. */
@Command(
        name = "broker",
        mixinStandardHelpOptions = true,
        description = "The broker: routing speed, order latency against a bare relay, shortfall, sniping and faults.")
final class BrokerBench implements Callable<Integer> {
    private static final int BATCH = 20_000;
    private static final int BATCHES = 100;
    private static final int SEEDS = 10;
    private static final int LADDERS = 64;
    private static final int VENUES = 5;
    private static final int LEVELS = 3;
    private static final Map<String, String> IMPACT = Map.of(
            "duration",
            "60s",
            "slices",
            "12",
            "volatility",
            "3.3",
            "temporary_impact",
            "0.04",
            "risk_aversion",
            "0.0002");

    private static volatile long sink;

    @Option(names = "--runs", defaultValue = "10000", description = "Seeded runs with faults; 0 skips them.")
    private int runs;

    @Option(
            names = "--orders",
            defaultValue = "20000",
            description = "Orders through the broker and the relay; 0 skips them.")
    private int orders;

    @Option(names = "--timing-only", description = "Skip the simulations.")
    private boolean timingOnly;

    @Option(names = "--seed", defaultValue = "1", description = "The first seed.")
    private long seed;

    @Override
    public Integer call() throws IOException {
        routing();
        if (orders > 0) {
            BrokerLatency.compare(orders, false);
            BrokerLatency.compare(Math.max(1, orders / 20), true);
        }
        if (timingOnly) {
            return 0;
        }
        shortfall();
        for (int sniperMs : new int[] {10, 1}) {
            System.out.printf(
                    Locale.ROOT,
                    "sniper after %d ms: defence off %s; on %s%n",
                    sniperMs,
                    sniped(false, sniperMs),
                    sniped(true, sniperMs));
        }
        LongStream.range(seed, seed + runs)
                .mapToObj(FaultRun::run)
                .reduce(FaultRun.Tally::plus)
                .ifPresent(tally -> System.out.printf(
                        Locale.ROOT,
                        "%,d runs with faults: %,d orders, %,d fills, %,d crashes; no overfill, no lost fill, money exact%n",
                        runs,
                        tally.orders(),
                        tally.fills(),
                        tally.crashes()));
        return 0;
    }

    /** Each call sees another ladder, so that its branches are not all predicted. */
    private void routing() {
        SplittableRandom random = new SplittableRandom(seed);
        long[][] costs = new long[LADDERS][];
        Ladder[] ladders = new Ladder[LADDERS];
        for (int i = 0; i < LADDERS; i++) {
            costs[i] = random.longs(VENUES, 1_825_000_000, 1_840_000_000).toArray();
            ladders[i] = new Ladder();
            load(ladders[i], costs[i]);
        }
        time("choose among 5 venues, 20 lots", i -> ladders[i].cheapestVenue(20));
        time("choose among 5 venues, 90 lots", i -> ladders[i].cheapestVenue(90));
        time("sweep 15 levels", i -> ladders[i].sweep(450));
        time("load 15 levels", i -> load(ladders[i], costs[i]));
    }

    private static long load(Ladder ladder, long[] costs) {
        ladder.clear();
        for (long cost : costs) {
            ladder.addVenue(1);
            for (int level = 0; level < LEVELS; level++) {
                ladder.add(cost + level * 7_300_000L, level, 30);
            }
        }
        return costs.length;
    }

    private static void time(String name, java.util.function.IntToLongFunction operation) {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        double[] nanos = new double[BATCHES];
        long bytes = 0;
        for (int batch = -BATCHES; batch < BATCHES; batch++) {
            bytes = batch == 0 ? threads.getCurrentThreadAllocatedBytes() : bytes;
            long startNs = System.nanoTime();
            long sum = 0;
            for (int i = 0; i < BATCH; i++) {
                sum += operation.applyAsLong(i % LADDERS);
            }
            sink += sum;
            nanos[Math.max(0, batch)] = (double) (System.nanoTime() - startNs) / BATCH;
        }
        bytes = threads.getCurrentThreadAllocatedBytes() - bytes;
        Arrays.sort(nanos);
        System.out.printf(
                Locale.ROOT,
                "%-32s median %5.0f ns, %.2f bytes%n",
                name,
                nanos[BATCHES / 2],
                (double) bytes / BATCH / BATCHES);
    }

    private void shortfall() {
        Map<String, double[]> bps = new LinkedHashMap<>();
        bps.put("one venue", trial("directed", Map.of("venue", "a")));
        bps.put("sweep", trial("sweep", Map.of()));
        bps.put("twap", trial("twap", Map.of("duration", "60s", "slices", "12")));
        bps.put("least-impact", trial("least-impact", IMPACT));
        bps.forEach((name, values) -> {
            double mean = Arrays.stream(values).average().orElseThrow();
            double deviation = Math.sqrt(Arrays.stream(values)
                            .map(value -> (value - mean) * (value - mean))
                            .sum()
                    / (SEEDS - 1));
            System.out.printf(
                    Locale.ROOT,
                    "shortfall of %-12s mean %6.1f bps, deviation %5.1f; of %d seeds it lost %d to one venue and %d to twap%n",
                    name,
                    mean,
                    deviation,
                    SEEDS,
                    losses(values, bps.get("one venue")),
                    losses(values, bps.get("twap")));
        });
    }

    private double[] trial(String strategy, Map<String, String> parameters) {
        return LongStream.range(seed, seed + SEEDS)
                .mapToDouble(each -> Trials.shortfallBps(each, strategy, parameters))
                .toArray();
    }

    private static long losses(double[] own, double[] other) {
        return IntStream.range(0, SEEDS).filter(i -> own[i] > other[i]).count();
    }

    private String sniped(boolean defended, int sniperMs) {
        List<Trials.Sniped> all = LongStream.range(seed, seed + SEEDS)
                .mapToObj(each -> Trials.sniping(each, defended, sniperMs))
                .toList();
        return String.format(
                Locale.ROOT,
                "%d lots, %,d USD lost",
                all.stream().mapToLong(Trials.Sniped::lots).sum(),
                all.stream().mapToLong(Trials.Sniped::lossMicros).sum() / Amounts.MILLION);
    }
}
