package org.calx.app.maker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.RulesFile;
import org.calx.lab.fills.FillReplay;
import org.calx.lab.fills.FillReport;
import org.calx.maker.Replay;
import org.calx.maker.Rule;
import org.calx.maker.RuleTrial;
import org.calx.maker.WrongParameter;
import org.calx.maker.internal.hardware.Hardware;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx maker replay}: decides again what a maker has decided, and compares. */
@Command(name = "replay", description = "Replay a maker's recording and compare each decision with the recorded one.")
public final class ReplayMakerCommand implements Callable<Integer> {

    @Parameters(paramLabel = "DIR", description = "A folder of recordings, or one recording.")
    private Path place;

    @Option(
            names = "--rules",
            paramLabel = "FILE",
            description = "Report when these rules would have triggered, instead of comparing decisions.")
    private Path rules;

    @Option(
            names = "--fills",
            description = "Re-execute the orders in the exchange's order book, and compare live and replayed fills.")
    private boolean fills;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "With --fills: override a recorded parameter.")
    private Map<String, String> changes = new TreeMap<>();

    @Option(
            names = "--slower",
            paramLabel = "MS",
            description = "With --fills: milliseconds added to each recorded latency.")
    private int slowerMs;

    @Option(
            names = "--hardware",
            paramLabel = "ENGINE",
            description =
                    "Quote the recorded market on the FPGA design (twin or verilator), and print a digest of its output.")
    private Hardware.Engine engine;

    /** Something that is done with a recording. */
    private interface Reading<T> {
        T of(Path recording) throws IOException;
    }

    @Override
    public Integer call() throws IOException {
        if (engine != null) {
            return quoteInHardware();
        }
        if (fills) {
            return compareFills();
        }
        if (!changes.isEmpty() || slowerMs != 0) {
            throw new UserError(ExitCode.USAGE, "--set and --slower need --fills");
        }
        if (rules != null) {
            return tryRules();
        }
        boolean same = true;
        for (Path recording : recordings(place)) {
            Replay replay = read(recording, Replay::of);
            same &= replay.difference().isEmpty();
            System.out.println(recording.getFileName() + ": " + replay.pictures() + " pictures, " + replay.decisions()
                    + " decisions, " + (replay.difference().isEmpty() ? "the same" : replay.difference()));
        }
        return same ? ExitCode.OK : ExitCode.FAILED;
    }

    private int quoteInHardware() throws IOException {
        if (fills || rules != null || !changes.isEmpty() || slowerMs != 0) {
            throw new UserError(
                    ExitCode.USAGE, "--hardware cannot be combined with --fills, --rules, --set or --slower");
        }
        for (Path recording : recordings(place)) {
            System.out.println(
                    recording.getFileName() + ": " + read(recording, file -> HardwareReplay.run(file, engine)));
        }
        return ExitCode.OK;
    }

    private int compareFills() throws IOException {
        if (rules != null) {
            throw new UserError(ExitCode.USAGE, "--fills and --rules are one too many");
        }
        if (slowerMs < 0) {
            throw new UserError(ExitCode.USAGE, "--slower must be 0 or above, not " + slowerMs);
        }
        for (Path recording : recordings(place)) {
            FillReport report =
                    read(recording, file -> FillReplay.of(file, changes, TimeUnit.MILLISECONDS.toNanos(slowerMs)));
            System.out.println(recording.getFileName() + ": " + String.join("\n", report.lines()));
        }
        return ExitCode.OK;
    }

    private int tryRules() throws IOException {
        List<Rule> tried = RulesFile.read(rules);
        int changes = 0;
        for (Path recording : recordings(place)) {
            List<String> told = read(recording, file -> RuleTrial.of(file, tried));
            told.forEach(System.out::println);
            changes += told.size();
        }
        System.out.println(tried.size() + " rules, " + changes + " changes");
        return ExitCode.OK;
    }

    /** The recordings of a folder, the oldest first. */
    static List<Path> recordings(Path place) throws IOException {
        if (Files.isRegularFile(place)) {
            return List.of(place);
        }
        if (!Files.isDirectory(place)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no " + place);
        }
        List<Path> found = StrictFiles.list(place, ".*\\.txt");
        if (found.isEmpty()) {
            throw new UserError(ExitCode.NOT_FOUND, "there are no recordings in " + place);
        }
        return found;
    }

    private <T> T read(Path recording, Reading<T> reading) throws IOException {
        try {
            return reading.of(recording);
        } catch (IllegalArgumentException e) {
            if (!changes.isEmpty() && e.getCause() instanceof WrongParameter wrong) {
                throw new UserError(ExitCode.USAGE, "--set: " + wrong.getMessage(), e);
            }
            throw new UserError(ExitCode.FAILED, recording + ": " + e.getMessage(), e);
        }
    }
}
