package org.calx.app.fleet;

import java.nio.file.Path;
import java.util.List;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.fleet.queue.Pooling;
import org.calx.fleet.queue.Trace;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx compute pooling}. */
@Command(
        name = "pooling",
        description = "Show the utilisation that clusters gain by sharing one pool and selling idle hours as spot.")
public final class PoolingCommand implements Runnable {
    @Parameters(arity = "1..*", paramLabel = "TRACE", description = "One job trace for each cluster, on one clock.")
    private List<Path> files;

    @Option(
            names = "--mean-wait-s",
            paramLabel = "SECONDS",
            description = "The mean wait that each pool is sized for (default: ${DEFAULT-VALUE}).")
    private int meanWaitS = 3_600;

    @Mixin
    private Figures figures;

    @Override
    public void run() {
        if (meanWaitS < 0) {
            throw new UserError(ExitCode.USAGE, "--mean-wait-s must not be negative");
        }
        Pooling pooling = Pooling.of(files.stream().map(Trace::read).toList(), meanWaitS);
        figures.put("separate_gpus", pooling.separateGpus(), 0)
                .put("separate_utilisation", pooling.separateUtilisation(), 4)
                .put("pooled_gpus", pooling.pooledGpus(), 0)
                .put("pooled_utilisation", pooling.pooledUtilisation(), 4)
                .put("max_utilisation_with_spot", pooling.spotUtilisation(), 4)
                .print();
    }
}
