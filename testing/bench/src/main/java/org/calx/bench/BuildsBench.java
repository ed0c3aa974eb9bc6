package org.calx.bench;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code bench builds}: cases of {@code bench core}, {@code margin} and {@code matching} in this build and in another, by short turns in one process. A shared host changes
 * its pace by half within seconds, which two runs one after the other take for a difference of the builds.
 */
@Command(
        name = "builds",
        mixinStandardHelpOptions = true,
        description = "Compare the core's time per command with another build.")
final class BuildsBench implements Callable<Integer> {
    @Option(names = "--other", required = true, description = "A checkout in which ./calx bench has been run.")
    private Path other;

    @Option(names = "--workload", description = "Order stream for the book alone, FILE.bin.xz. May be repeated.")
    private List<Path> workloads = List.of();

    @Option(names = "--commands", description = "Commands per round (default: ${DEFAULT-VALUE}).")
    private int commands = 100_000;

    @Option(names = "--warmups", description = "Warm-up rounds (default: ${DEFAULT-VALUE}).")
    private int warmups = 25;

    @Option(names = "--turns", description = "Timed rounds (default: ${DEFAULT-VALUE}).")
    private int turns = 15;

    @Override
    public Integer call() throws IOException, ReflectiveOperationException {
        if (commands < 1 || warmups < 0 || turns < 1) {
            throw new IllegalArgumentException("--commands and --turns are at least 1, --warmups at least 0");
        }

        try (CoreBuild others = new CoreBuild(other);
                CoreBuild ours = new CoreBuild(Path.of(System.getProperty("calx.root", ".")))) {
            for (CoreBench.Case measured : CoreBench.Case.values()) {
                compare(measured.label(), "ns/command", ours.core(measured, commands), others.core(measured, commands));
            }
            compare("new marks", "ns/position", ours.holders("setMark"), others.holders("setMark"));
            compare("daily settlement", "ns/position", ours.holders("settle"), others.holders("settle"));
            for (Path file : workloads) {
                Path decoded = MatchingBench.decode(file);
                decoded.toFile().deleteOnExit();
                compare(file.getFileName().toString(), "ns/command", ours.book(decoded), others.book(decoded));
            }
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("a build failed: " + e.getCause(), e);
        }
        return 0;
    }

    private void compare(String name, String unit, CoreBuild.Turn ours, CoreBuild.Turn others)
            throws ReflectiveOperationException {
        double[] ourNs = new double[turns];
        double[] otherNs = new double[turns];
        for (int turn = -warmups; turn < turns; turn++) {
            // Whichever goes second is up to some percent slower, so each goes first once.
            double firstNs = others.nanos();
            ourNs[Math.max(0, turn)] = (ours.nanos() + ours.nanos()) / 2;
            otherNs[Math.max(0, turn)] = (firstNs + others.nanos()) / 2;
        }
        double[] ratios = new double[turns];
        Arrays.setAll(ratios, turn -> Math.round(1_000 * ourNs[turn] / otherNs[turn]) / 1_000.0);
        Arrays.sort(ratios);
        System.out.println(new JsonLine()
                .put("bench", "builds")
                .put("case", name)
                .put("unit", unit)
                .put("ours", Math.round(MatchingSummary.median(ourNs)))
                .put("other", Math.round(MatchingSummary.median(otherNs)))
                .put("ratio", MatchingSummary.median(ratios))
                .put("ratioQuartiles", new double[] {ratios[turns / 4], ratios[3 * turns / 4]})
                .put("conditions", Conditions.now().json().put("turns", turns)));
    }
}
