package org.calx.app.maker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.calx.app.DurationConverter;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.maker.FlowExamples;
import org.calx.maker.flow.Example;
import org.calx.maker.flow.FlowTraining;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx maker train}. */
@Command(
        name = "train",
        description = "Learn from a recording which orders predict volatility, and validate the model forward in time.")
public final class TrainMakerCommand implements Callable<Integer> {
    @Parameters(paramLabel = "RECORDING", description = "A recording with order flow, or a folder of them.")
    private Path place;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Folder for model.json and report.json (default: ${DEFAULT-VALUE}).")
    private Path out = Path.of("flow-model");

    @Option(
            names = "--horizon",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long after an order the marks are compared (default: 60s).")
    private Duration horizon = Duration.ofSeconds(60);

    @Override
    public Integer call() throws IOException {
        if (!horizon.isPositive() || horizon.toDays() > 366) {
            throw new UserError(ExitCode.USAGE, "--horizon must be above 0 and at most a year");
        }
        List<Example> examples = new ArrayList<>();
        Path read = place;
        FlowTraining training;
        try {
            for (Path recording : ReplayMakerCommand.recordings(place)) {
                read = recording;
                examples.addAll(FlowExamples.read(recording, horizon.toNanos()));
            }
            read = place;
            examples.sort(Comparator.comparingLong(example -> example.order().timeNs));
            training = FlowTraining.of(examples, horizon.toNanos());
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.USAGE, read + ": " + e.getMessage(), e);
        }
        String report = JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(training.report());
        try {
            Files.createDirectories(out);
            Files.writeString(out.resolve("model.json"), training.model().json());
            Files.writeString(out.resolve("report.json"), report + "\n");
        } catch (IOException e) {
            throw new UserError(ExitCode.USAGE, "--out: cannot write to " + out, e);
        }
        System.out.println(report);
        System.err.println("calx: wrote " + out.resolve("model.json") + ", which "
                + (training.model().validated()
                        ? "beats the marks and can be armed"
                        : "does not beat the marks significantly and can run in shadow mode only"));
        return ExitCode.OK;
    }
}
