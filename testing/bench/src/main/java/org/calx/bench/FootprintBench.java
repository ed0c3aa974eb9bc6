package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import org.agrona.IoUtil;
import org.calx.bench.load.Footprint;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench footprint}. */
@Command(
        name = "footprint",
        mixinStandardHelpOptions = true,
        description = "A whole venue's start, idle CPU and memory, its commands, and its order latency. Needs Linux.")
final class FootprintBench implements Callable<Integer> {
    private static final int COMMAND_RUNS = 7;
    private static final int ORDERS_PER_SECOND = 1_000;
    private static final int COLD_ORDERS_PER_SECOND = 2_000;
    private static final Duration COLD_LOAD = Duration.ofSeconds(10);
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final Duration WARM_UP = Duration.ofSeconds(8);
    private static final Duration LOAD = Duration.ofSeconds(15);

    @Option(names = "--launcher", paramLabel = "FILE", description = "The calx to measure (default: this checkout's).")
    private Path launcher = Path.of(System.getProperty("calx.root", "."), "calx");

    @Option(
            names = "--quiet",
            paramLabel = "SECONDS",
            description =
                    "Length of each silence: for idle CPU, and before the last order (default: ${DEFAULT-VALUE}).")
    private int quietSeconds = 60;

    @Parameters(paramLabel = "OPTION", description = "After --: options of calx init.")
    private List<String> initOptions = List.of();

    private interface Step {
        void run(int number) throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        JsonLine result = new JsonLine().put("conditions", Conditions.now().json());
        Path temp = Files.createTempDirectory("calx-footprint");
        try (Footprint venue = new Footprint(launcher, temp.resolve("venue"), initOptions)) {
            result.put("firstStartSeconds", medianSeconds(1, _ -> venue.start()));
            venue.prepare();
            result.put("depositSeconds", medianSeconds(COMMAND_RUNS, venue::deposit));
            result.put("fileCommandSeconds", medianSeconds(COMMAND_RUNS, _ -> venue.priceFile()));
            measureIdle(venue, result);
            // The release 7a3eb145, which --launcher may name, rejects the full rate until its code is compiled.
            for (int share : new int[] {10, 4, 2}) {
                venue.load(ORDERS_PER_SECOND / share, WARM_UP, Duration.ZERO);
            }
            Histogram latenciesNs = venue.load(ORDERS_PER_SECOND, LOAD, LOAD);
            result.put("orderP50Micros", latenciesNs.getValueAtPercentile(50) / 1_000)
                    .put("orderP99Micros", latenciesNs.getValueAtPercentile(99) / 1_000)
                    .put("memoryAfterLoadMiB", venue.memoryBytes() >> 20)
                    .put("orderAfterQuietMicros", venue.orderAfter(Duration.ofSeconds(quietSeconds)) / 1_000);
            measureColdStart(venue, result);
        } finally {
            IoUtil.delete(temp.toFile(), true);
            System.out.println(result);
        }
        return 0;
    }

    private static void measureColdStart(Footprint venue, JsonLine result) throws IOException, InterruptedException {
        venue.close();
        venue.start();
        Footprint.Offered cold = venue.offer(COLD_ORDERS_PER_SECOND, Duration.ZERO, COLD_LOAD);
        result.put("coldOrders", cold.latenciesNs().getTotalCount())
                .put("coldRejected", cold.rejected())
                .put("coldP99Micros", cold.latenciesNs().getValueAtPercentile(99) / 1_000)
                .put("coldFirstError", cold.firstError());
    }

    private void measureIdle(Footprint venue, JsonLine result) throws IOException, InterruptedException {
        Thread.sleep(SETTLE);
        Duration quiet = Duration.ofSeconds(quietSeconds);
        Duration before = venue.cpu();
        Thread.sleep(quiet);
        long usedMs = venue.cpu().minus(before).toMillis();
        result.put("processes", venue.processes().count())
                .put("idleCpuPercent", Math.round(1_000.0 * usedMs / quiet.toMillis()) / 10.0)
                .put("memoryMiB", venue.memoryBytes() >> 20);
    }

    private static double medianSeconds(int runs, Step step) throws IOException, InterruptedException {
        long[] timesMs = new long[runs];
        for (int run = 0; run < runs; run++) {
            long startNs = System.nanoTime();
            step.run(run + 1);
            timesMs[run] = Duration.ofNanos(System.nanoTime() - startNs).toMillis();
        }
        Arrays.sort(timesMs);
        return timesMs[runs / 2] / 1_000.0;
    }
}
