package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.calx.bench.core.CoreVenue;
import org.calx.bench.core.CoreWorkload;
import org.calx.bench.core.Stage;
import org.calx.bench.steps.SingleSteps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bench instructions}: the machine instructions of a command of {@code bench core}, by stage. */
@Command(
        name = "instructions",
        mixinStandardHelpOptions = true,
        description = "Count the core's instructions per command, by stage. Needs Linux on x86-64 and cc.")
final class InstructionsBench implements Callable<Integer> {
    private static final int WARMUP_COMMANDS = 1_000;

    @Option(names = "--aggressive", description = "Percent of orders that cross (default: ${DEFAULT-VALUE}).")
    private int aggressivePercent = CoreBench.Case.MIXED.aggressivePercent;

    @Option(names = "--percent-margin", description = "Margin by a percentage instead of 16 scenarios.")
    private boolean isPercentMargin;

    @Option(names = "--commands", description = "Commands to count (default: ${DEFAULT-VALUE}).")
    private int commands = 2_000;

    @Option(names = "--warmups", description = "Thousands of commands to run first (default: ${DEFAULT-VALUE}).")
    private int warmups = 5_000;

    @Option(names = "--stacks", description = "Write the count of each stack to this file, for a flame graph.")
    private Path stacksFile;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (commands < 1 || warmups < 0) {
            throw new IllegalArgumentException("--commands is at least 1, --warmups at least 0");
        }
        SingleSteps steps = new SingleSteps();
        CoreVenue venue = isPercentMargin ? CoreVenue.withPercentMargin() : new CoreVenue();
        for (int seed = -warmups; seed < 0; seed++) {
            work(venue, seed, WARMUP_COMMANDS).run();
        }
        long before = venue.events().commands();
        Map<String, Long> stacks = steps.count(work(venue, 1, commands));
        venue.audit();
        if (stacksFile != null) {
            Files.write(
                    stacksFile,
                    stacks.entrySet().stream()
                            .map(stack -> "all" + stack.getKey() + " " + stack.getValue())
                            .toList());
        }
        System.out.println(line(stacks, venue.events().commands() - before));
        return 0;
    }

    private Runnable work(CoreVenue venue, long seed, int size) {
        CoreWorkload workload = CoreWorkload.of(seed, size, CoreVenue.TABLE_SIZE, aggressivePercent);
        return () -> CoreBench.run(venue, workload);
    }

    private JsonLine line(Map<String, Long> stacks, long counted) {
        Map<Stage, Long> byStage = new EnumMap<>(Stage.class);
        stacks.forEach((stack, count) -> byStage.merge(Stage.of(stack), count, Long::sum));
        JsonLine stages = new JsonLine();
        byStage.forEach((stage, count) -> stages.put(stage.name().toLowerCase(Locale.ROOT), count / counted));
        return new JsonLine()
                .put("bench", "instructions")
                .put("unit", "instructions/command")
                .put("margin", isPercentMargin ? "percent" : "portfolio")
                .put("total", stacks.values().stream().mapToLong(count -> count).sum() / counted)
                .put("stages", stages)
                .put("conditions", Conditions.now().json().put("commands", counted));
    }
}
