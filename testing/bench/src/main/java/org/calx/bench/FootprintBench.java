package org.calx.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.bench.VenueBench.Phase;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bench footprint}, a short form of {@link VenueBench}. */
@Command(
        name = "footprint",
        mixinStandardHelpOptions = true,
        description = "The phases COMMANDS, IDLE, STEADY and COLD of bench venue, with short times.")
final class FootprintBench implements Callable<Integer> {
    private static final int WARM_UP_SECONDS = 40;
    private static final int LOAD_SECONDS = 15;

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

    @Override
    public Integer call() throws IOException, InterruptedException {
        VenueBench bench = new VenueBench();
        bench.launcher = launcher;
        bench.quietSeconds = quietSeconds;
        bench.initOptions = initOptions;
        bench.warmupSeconds = WARM_UP_SECONDS;
        bench.seconds = LOAD_SECONDS;
        bench.phases = List.of(Phase.COMMANDS, Phase.IDLE, Phase.STEADY, Phase.COLD);
        return bench.call();
    }
}
