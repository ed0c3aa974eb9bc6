package org.calx.bench;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.calx.bench.maker.FixedWork;
import org.calx.bench.maker.QuotedChain;
import org.calx.pricing.vanilla.Kernels;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench maker}: from a tick of the future to the encoded quotes of a chain of options, one thread, by turns with {@link FixedWork} as long as the fastest tick. */
@Command(
        name = "maker",
        mixinStandardHelpOptions = true,
        description = "Time from a move of the future to the bytes of all quotes that it changes.")
final class MakerBench implements Callable<Integer> {
    /** Ticks of a turn; even, as the future moves there and back. */
    private static final int TURN = 1_000;

    @Option(names = "--options", description = "Options on the future (default: ${DEFAULT-VALUE}).")
    private int options = 1_000;

    @Option(names = "--ticks", description = "Measured moves of the future (default: ${DEFAULT-VALUE}).")
    private int ticks = 200_000;

    @Option(names = "--warmup", description = "Warm-up moves (default: ${DEFAULT-VALUE}).")
    private int warmup = 100_000;

    @Option(
            names = "--move-ticks",
            description = "Size of each move, up and back; at the default of ${DEFAULT-VALUE}, every quote changes.")
    private long moveTicks = 40;

    @Option(names = "--most-commands", description = "Max bids and offers that one move may change (default: all).")
    private Integer mostCommands;

    @Override
    public Integer call() {
        if (ticks < 1 || warmup < 1) {
            throw new IllegalArgumentException("--ticks and --warmup are at least 1");
        }
        QuotedChain chain = new QuotedChain(options, mostCommands == null ? 2 * options : mostCommands);
        double[] warming = new double[warmup];
        run(chain, warming, 0, warmup);
        double fastestMicros = Arrays.stream(warming).min().orElseThrow();
        FixedWork baseline = new FixedWork(fastestMicros);
        FixedWork dense = new FixedWork(fastestMicros, true);
        double[] denseMicros = new double[ticks];
        double[] micros = new double[ticks];
        double[] baselineMicros = new double[ticks];
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        long quoted = 0;
        for (int from = 0; from < ticks; from += TURN) {
            int to = Math.min(ticks, from + TURN);
            quoted += run(chain, micros, from, to);
            for (int i = from; i < to; i++) {
                baselineMicros[i] = baseline.micros();
            }
            for (int i = from; i < to; i++) {
                denseMicros[i] = dense.micros();
            }
        }
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        JsonLine line = new JsonLine()
                .put("bench", "maker")
                .put("case", "tick-to-quotes")
                .put("unit", "us");
        System.out.println(spread(line, micros)
                .put("fixedWork", spread(new JsonLine(), baselineMicros))
                .put("p99OverFixedWork", p99(micros) / p99(baselineMicros))
                .put("denseWork", spread(new JsonLine(), denseMicros))
                .put("p99OverDenseWork", p99(micros) / p99(denseMicros))
                .put("quotedPerTick", (double) quoted / ticks)
                .put("bytesPerTick", Math.rint((double) bytes / ticks))
                .put(
                        "conditions",
                        Conditions.now()
                                .json()
                                .put("kernel", Kernels.fastest().name())
                                .put("options", options)
                                .put("moveTicks", moveTicks)));
        return 0;
    }

    private static JsonLine spread(JsonLine line, double[] micros) {
        Arrays.sort(micros);
        return line.put("median", micros[(int) (0.5 * micros.length)])
                .put("p90", micros[(int) (0.9 * micros.length)])
                .put("p99", p99(micros))
                .put("p999", micros[(int) (0.999 * micros.length)])
                .put("min", micros[0]);
    }

    private static double p99(double[] sorted) {
        return sorted[(int) (0.99 * sorted.length)];
    }

    private long run(QuotedChain chain, double[] micros, int from, int to) {
        long quoted = 0;
        for (int i = from; i < to; i++) {
            long startNs = System.nanoTime();
            quoted += chain.move((i & 1) * moveTicks);
            micros[i] = (System.nanoTime() - startNs) / 1e3;
        }
        return quoted;
    }
}
