package org.calx.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.bench.core.CommandTape;
import org.calx.bench.core.CoreWorkload;
import org.calx.bench.core.PipelinePeer;

/** The peer of one case of {@code bench core}: exchange-core, or the reason why there is none. */
final class CorePeer implements AutoCloseable {
    private static final List<Path> JDKS = List.of(
            Path.of("/usr/lib/jvm"),
            Path.of("/usr/lib64/jvm"),
            Path.of("/opt"),
            Path.of("/opt/java"),
            Path.of(System.getProperty("user.home"), ".sdkman/candidates/java"),
            Path.of(System.getProperty("user.home"), ".jdks"));

    private final String name;
    private final Path tape;
    private final PipelinePeer process;
    private final int commands;
    private final List<PipelinePeer.Turn> turns = new ArrayList<>();

    private CorePeer(String name, Path tape, PipelinePeer process, int commands) {
        this.name = name;
        this.tape = tape;
        this.process = process;
        this.commands = commands;
    }

    static CorePeer none(String reason) {
        return new CorePeer("none: " + reason, null, null, 0);
    }

    /**
     * Starts it with the commands that our core gets of the workload.
     *
     * @param module folder of the peer's module
     * @param jdk folder of a JDK 17, or null to look for one
     */
    static CorePeer of(CoreWorkload workload, Path module, Path jdk) throws IOException {
        Path libraries = module.resolve("target/lib");
        if (!Files.isDirectory(libraries)) {
            return none("exchange-core is not built in " + module);
        }
        Optional<Path> found = PipelinePeer.findJdk(jdk == null ? JDKS : List.of(jdk));
        if (found.isEmpty()) {
            return none("exchange-core's pipeline starts on JDK " + PipelinePeer.JDK + " alone, and there is none in "
                    + (jdk == null ? "the usual folders; --peer-java names one" : jdk));
        }
        Path tape = Files.createTempFile("commands", ".tape");
        int commands = CommandTape.write(workload, tape);
        return new CorePeer(version(libraries), tape, new PipelinePeer(found.get(), module, tape), commands);
    }

    private static String version(Path libraries) throws IOException {
        try (Stream<Path> files = Files.list(libraries)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.startsWith("exchange-core-"))
                    .map(file -> file.replace(".jar", ""))
                    .findFirst()
                    .orElse("exchange-core");
        }
    }

    /** Lets it have its turn, if it is there. */
    void run(boolean counts) {
        if (process != null) {
            PipelinePeer.Turn turn = process.turn();
            if (counts) {
                turns.add(turn);
            }
        }
    }

    /** Adds what it took to a line. */
    void tell(JsonLine line, double oursNs, double oursCpuNs) {
        line.put("peer", name);
        if (turns.isEmpty()) {
            line.put("peerValue", Double.NaN).put("ratio", Double.NaN);
            return;
        }
        double[] ns = turns.stream()
                .mapToDouble(turn -> (double) turn.passedNs() / commands)
                .sorted()
                .toArray();
        double median = MatchingSummary.median(ns);
        double cpuNs = MatchingSummary.median(turns.stream()
                .mapToDouble(turn -> (double) turn.cpuNs() / commands)
                .toArray());
        PipelinePeer.Turn last = turns.getLast();
        line.put(
                        "peerValue",
                        new JsonLine()
                                .put("median", rounded(median))
                                .put("min", rounded(ns[0]))
                                .put("max", rounded(ns[ns.length - 1]))
                                .put("commandsPerSecond", Math.round(1e9 / median))
                                .put("commandsPerCpuSecond", Math.round(1e9 / cpuNs))
                                .put("tradesPerCommand", rounded((double) last.trades() / commands))
                                .put("refusedPercent", rounded(100.0 * last.refusals() / commands)))
                .put("ratio", rounded(oursNs / median))
                .put("cpuRatio", rounded(oursCpuNs / cpuNs));
    }

    private static double rounded(double value) {
        return Math.round(value * 100) / 100.0;
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.close();
            Files.delete(tape);
        }
    }
}
