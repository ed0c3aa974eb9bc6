package org.calx.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.calx.bench.neighbour.Load;
import org.calx.bench.neighbour.Neighbour;
import org.calx.bench.neighbour.Orders;
import org.calx.bench.neighbour.Program;
import org.calx.bench.neighbour.Trader;
import org.calx.bench.neighbour.Venue;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code bench gateway}: what a trader notices of another program at the same gateway that behaves badly, and what the
 * gateway bears.
 */
@Command(
        name = "gateway",
        mixinStandardHelpOptions = true,
        description = "A trader's latency while a misbehaving client shares the gateway, and the gateway's capacity.")
final class GatewayBench implements Callable<Integer> {
    private static final double NS_PER_MS = 1_000_000.0;
    private static final int BEFOREHAND_SECONDS = 3;

    @Option(
            names = "--neighbours",
            split = ",",
            completionCandidates = Cases.class,
            description = "Competing clients or loads: ${COMPLETION-CANDIDATES} (default: each in turn).")
    private List<String> cases = new Cases();

    @Option(names = "--seconds", defaultValue = "20", description = "Timed seconds per case.")
    private int seconds;

    @Option(names = "--warmup", defaultValue = "10", description = "Warm-up seconds, without competing clients.")
    private int warmupSeconds;

    @Option(names = "--rate", defaultValue = "50", description = "The trader's requests per second.")
    private int rate;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        cases.stream().filter(name -> !new Cases().contains(name)).findFirst().ifPresent(name -> {
            throw new ParameterException(spec.commandLine(), "--neighbours: there is no " + name);
        });
        Conditions conditions = Conditions.now();
        for (String name : cases) {
            boolean isLoad =
                    Arrays.stream(Load.values()).anyMatch(load -> load.name().equals(name));
            System.out.println(
                    isLoad ? measure(Load.valueOf(name), conditions) : measure(Neighbour.valueOf(name), conditions));
        }
        return 0;
    }

    private JsonLine measure(Load load, Conditions conditions) throws IOException, InterruptedException {
        JsonLine line = new JsonLine()
                .put("bench", "gateway")
                .put("case", load.name())
                .put("with", load.with())
                .put("unit", load.isOfOrders() ? "1/s" : "ms");
        new GatewayLoad(warmupSeconds, seconds).measure(load, line);
        return line.put(
                "conditions",
                conditions
                        .json()
                        .put("seconds", seconds)
                        .put(
                                "load",
                                load.isOfOrders()
                                        ? Orders.AT_ONCE
                                                + " orders without an answer on each connection; through the log of"
                                                + " one node, without fsync, in the gateway's process; the echo has no log;"
                                                + " echo and client a process each, on one machine"
                                        : "5,000 subscribers of one book that changes 10 times a second, from the"
                                                + " exchange's time stamp in ms to the client; subscribers and"
                                                + " exchange with gateway a process each, -Xmx768m, on one machine"));
    }

    private JsonLine measure(Neighbour neighbour, Conditions conditions) throws IOException, InterruptedException {
        JsonLine line = new JsonLine()
                .put("bench", "gateway")
                .put("case", neighbour.name())
                .put("beside", neighbour.does())
                .put("unit", "ms");
        try (Program venue = new Program(Venue.class)) {
            measure(Integer.parseInt(venue.line()), neighbour, line);
        }
        return line.put(
                "conditions",
                conditions
                        .json()
                        .put("rate", rate)
                        .put("seconds", seconds)
                        .put("latency", "from when a request was due; a process each, -Xmx768m, on one machine"));
    }

    private void measure(int port, Neighbour neighbour, JsonLine line) throws IOException, InterruptedException {
        Trader.trade(port, rate, warmupSeconds);
        try (Program other = new Program(Neighbour.class, neighbour.name(), Integer.toString(port))) {
            if (other.process().waitFor(BEFOREHAND_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the neighbour has ended");
            }
            Histogram latencies = Trader.trade(port, rate, seconds);
            line.put("p50", latencies.getValueAtPercentile(50) / NS_PER_MS)
                    .put("p99", latencies.getValueAtPercentile(99) / NS_PER_MS)
                    .put("p999", latencies.getValueAtPercentile(99.9) / NS_PER_MS)
                    .put("max", latencies.getMaxValue() / NS_PER_MS);
        } catch (IOException e) {
            line.put("failed", String.valueOf(e.getMessage()));
        }
    }

    /** The names of all cases. */
    private static final class Cases extends ArrayList<String> {
        private static final long serialVersionUID = 1L;

        Cases() {
            Arrays.stream(Neighbour.values()).map(Enum::name).forEach(this::add);
            Arrays.stream(Load.values()).map(Enum::name).forEach(this::add);
        }
    }
}
