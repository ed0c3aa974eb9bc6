package org.calx.app.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.fleet.queue.Placement;
import org.calx.fleet.queue.QueueComparison;
import org.calx.fleet.queue.QueueNetwork;
import org.calx.fleet.queue.Trace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx compute train}. */
@Command(
        name = "train",
        description =
                "Train deep Q networks for queue order and placement, and compare them with the rules on other traces.")
public final class TrainCommand implements Runnable {
    private static final int MAX_STEPS = 100_000_000;

    @Option(
            names = "--trace",
            required = true,
            paramLabel = "FILE",
            description = "A trace to train on; repeat for several.")
    private List<Path> training;

    @Option(
            names = "--test",
            required = true,
            paramLabel = "FILE",
            description = "A trace to compare on; repeat for several.")
    private List<Path> test;

    @Option(names = "--out", paramLabel = "FILE", description = "Write the queue network to this file.")
    private Path out;

    @Option(
            names = "--steps",
            paramLabel = "N",
            description = "Decisions to train each network on (default: ${DEFAULT-VALUE}).")
    private int steps = 100_000;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed (default: ${DEFAULT-VALUE}).")
    private long seed = 1;

    @Mixin
    private Figures figures;

    @Override
    public void run() {
        if (steps < 1 || steps > MAX_STEPS) {
            throw new UserError(ExitCode.USAGE, "--steps must be from 1 to " + MAX_STEPS);
        }
        List<Trace> trainingTraces = training.stream().map(Trace::read).toList();
        List<Trace> testTraces = test.stream().map(Trace::read).toList();
        QueueNetwork network = QueueNetwork.train(trainingTraces, steps, seed);
        if (out != null) {
            try {
                Files.writeString(out, network.toCsv());
            } catch (IOException e) {
                throw new UserError(ExitCode.FAILED, "--out: cannot write " + out, e);
            }
        }
        QueueComparison queue = QueueComparison.of(network, testTraces);
        Placement.Comparison placement = Placement.compare(trainingTraces, testTraces, steps, seed);
        figures.put("mean_wait_ratio", queue.meanWaitRatio(), 3)
                .put("weighted_wait_ratio", queue.weightedWaitRatio(), 3)
                .put("max_wait_ratio", queue.maxWaitRatio(), 3)
                .put("better_queue_policy", queue.networkWins() ? "dqn" : "default")
                .put("simulated_placement_cost_ratio", placement.network() / placement.cheapestFirst(), 3)
                .put("better_placement", placement.network() < placement.cheapestFirst() ? "dqn" : "cheapest first")
                .print();
    }
}
