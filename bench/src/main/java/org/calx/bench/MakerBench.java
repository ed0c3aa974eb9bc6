package org.calx.bench;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.calx.bench.maker.QuotedChain;
import org.calx.pricing.vanilla.Kernels;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench maker}: from a tick of the future to the encoded quotes of a chain of options, one thread. */
@Command(
        name = "maker",
        mixinStandardHelpOptions = true,
        description = "Time from a move of the future to the bytes of all quotes that it changes.")
final class MakerBench implements Callable<Integer> {
    @Option(names = "--options", description = "Options on the future (default ${DEFAULT-VALUE}).")
    private int options = 1_000;

    @Option(names = "--ticks", description = "Measured moves of the future (default ${DEFAULT-VALUE}).")
    private int ticks = 200_000;

    @Option(names = "--warmup", description = "Moves before them (default ${DEFAULT-VALUE}).")
    private int warmup = 100_000;

    @Option(
            names = "--move-ticks",
            description = "How far it moves, there and back; at ${DEFAULT-VALUE}, the default, every quote changes.")
    private long moveTicks = 40;

    @Option(names = "--most-commands", description = "Bids and offers that a move may change (default: all).")
    private Integer mostCommands;

    @Override
    public Integer call() {
        QuotedChain chain = new QuotedChain(options, mostCommands == null ? 2 * options : mostCommands);
        double[] micros = new double[ticks];
        run(chain, new double[warmup]);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        long quoted = run(chain, micros);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        Arrays.sort(micros);
        System.out.println(new JsonLine()
                .put("bench", "maker")
                .put("case", "tick-to-quotes")
                .put("unit", "us")
                .put("median", micros[(int) (0.5 * ticks)])
                .put("p90", micros[(int) (0.9 * ticks)])
                .put("p99", micros[(int) (0.99 * ticks)])
                .put("p999", micros[(int) (0.999 * ticks)])
                .put("min", micros[0])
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

    private long run(QuotedChain chain, double[] micros) {
        long quoted = 0;
        for (int i = 0; i < micros.length; i++) {
            long startNs = System.nanoTime();
            quoted += chain.move((i & 1) * moveTicks);
            micros[i] = (System.nanoTime() - startNs) / 1e3;
        }
        return quoted;
    }
}
