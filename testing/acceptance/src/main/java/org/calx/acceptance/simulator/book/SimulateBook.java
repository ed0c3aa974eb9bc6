package org.calx.acceptance.simulator.book;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.calx.acceptance.simulator.Defect;
import org.calx.app.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code calx simulate book}: stream after stream, each from its own seed, until the core's book and the naive one disagree. */
@Command(
        name = "book",
        mixinStandardHelpOptions = true,
        usageHelpAutoWidth = true,
        description = "Send the same random commands to the order book and a naive reference book, and compare them.")
public final class SimulateBook implements Callable<Integer> {
    private static final int STREAM = 100_000;
    private static final int INTERVAL = 1_000;
    private static final long MOST_COMMANDS = 1_000_000_000_000L;

    /** From so many commands on a run must have reached everything. */
    private static final long GUARDED = 10_000;

    @Option(
            names = "--commands",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Number of commands (default: ${DEFAULT-VALUE}).")
    private long commands;

    @Option(
            names = "--seed",
            paramLabel = "S",
            defaultValue = "1",
            description = "Seed of the first " + STREAM + " commands (${DEFAULT-VALUE}); the next ones follow it.")
    private long firstSeed;

    @Option(
            names = "--stream",
            paramLabel = "COMMANDS",
            description = "Run only these commands, in the format that a failure prints.")
    private String stream;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    private final Supplier<Pieces> pieces;
    private final long[] reached = new long[Reach.values().length];

    /** Judges a book that is put together from these pieces. */
    public SimulateBook(Supplier<Pieces> pieces) {
        this.pieces = pieces;
    }

    @Override
    public Integer call() {
        if (commands < 1 || commands > MOST_COMMANDS) {
            throw new ParameterException(
                    spec.commandLine(), "--commands must be from 1 to " + MOST_COMMANDS + ", not " + commands);
        }
        return stream == null ? runSeeds() : runStream();
    }

    private int runStream() {
        List<BookCommand> given;
        try {
            given = BookCommand.parseAll(stream);
        } catch (IllegalArgumentException problem) {
            throw new ParameterException(spec.commandLine(), problem.getMessage(), problem);
        }
        try {
            System.out.println("{\"commands\":" + given.size() + ",\"digest\":\"" + hex(run(given)) + "\"}");
            return ExitCode.OK;
        } catch (Defect defect) {
            System.err.println("calx: simulate book: " + defect.getMessage());
            return ExitCode.FAILED;
        }
    }

    private int runSeeds() {
        long beginNs = System.nanoTime();
        long beginCpuNs = cpuNs();
        long digest = 0;
        long seed = firstSeed;
        for (long left = commands; left > 0; left -= STREAM) {
            List<BookCommand> told = new ArrayList<>();
            try {
                digest = BookDigest.with(digest, run(seed++, (int) Math.min(left, STREAM), told));
            } catch (Defect defect) {
                tell(seed - 1, told, defect);
                return ExitCode.FAILED;
            }
        }
        System.out.println(report(digest, System.nanoTime() - beginNs, cpuNs() - beginCpuNs));
        List<String> missed = commands < GUARDED
                ? List.of()
                : Arrays.stream(Reach.values())
                        .filter(what -> reached[what.ordinal()] == 0)
                        .map(Reach::label)
                        .toList();
        missed.forEach(what -> System.err.println("calx: simulate book: not reached: " + what));
        return missed.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private long run(long seed, int count, List<BookCommand> told) {
        Flow flow = new Flow(seed);
        Duel duel = new Duel(pieces.get(), count, INTERVAL);
        for (int i = 0; i < count; i++) {
            BookCommand command = flow.next(duel.naive());
            told.add(command);
            duel.carryOut(command);
        }
        long digest = duel.compare();
        Arrays.setAll(reached, what -> reached[what] + duel.naive().reached()[what]);
        return digest;
    }

    /** Looks at the whole books after every command where there are few. */
    private long run(List<BookCommand> given) {
        int mostNumber = given.stream().mapToInt(BookCommand::order).max().orElse(0);
        Duel duel = new Duel(pieces.get(), mostNumber, given.size() > INTERVAL ? INTERVAL : 1);
        given.forEach(duel::carryOut);
        return duel.compare();
    }

    private boolean fails(List<BookCommand> given) {
        try {
            run(given);
            return false;
        } catch (Defect defect) {
            return true;
        }
    }

    private void tell(long seed, List<BookCommand> told, Defect defect) {
        System.err.println("calx: simulate book: seed " + seed + ": " + defect.getMessage());
        System.err.println("repeat: ./calx simulate book --seed " + seed + " --commands " + told.size());
        String few = String.join(
                "; ",
                Shrinking.shrink(told, this::fails).stream()
                        .map(BookCommand::toString)
                        .toList());
        System.err.println("or, shorter: ./calx simulate book --stream '" + few + "'");
    }

    private String report(long digest, long passedNs, long passedCpuNs) {
        StringBuilder json = new StringBuilder("{\"commands\":").append(commands);
        json.append(",\"firstSeed\":").append(firstSeed);
        json.append(",\"digest\":\"").append(hex(digest)).append('"');
        json.append(",\"commandsPerSecond\":").append(perSecond(passedNs));
        json.append(",\"commandsPerCpuSecond\":").append(perSecond(passedCpuNs));
        for (Reach what : Reach.values()) {
            json.append(",\"").append(what.label()).append("\":").append(reached[what.ordinal()]);
        }
        return json.append('}').toString();
    }

    private long perSecond(long passedNs) {
        return (long) (commands * 1e9 / Math.max(1, passedNs));
    }

    private static long cpuNs() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static String hex(long digest) {
        return "%016x".formatted(digest);
    }
}
