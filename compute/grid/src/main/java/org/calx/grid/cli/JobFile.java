package org.calx.grid.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.Renting.Demand;
import org.calx.grid.job.JobSpec;
import org.calx.grid.state.Texts;
import org.calx.table.TextFile;

/** A job as its YAML file describes it. Every value is read as text, so {@code 2.80} stays exact and {@code NO} stays a region. */
public record JobFile(
        String name,
        Optional<Demand> resources,
        Optional<Path> folder,
        Optional<String> setup,
        String command,
        Map<String, String> env,
        Optional<Long> timeLimitS) {
    private static final int MAX_BYTES = 128 * 1024;

    /** Reads a file without the keys that only the service knows what to do with. @throws UserError naming the file and what is wrong in it */
    public static JobFile read(Path file) {
        try {
            JobSpec spec = JobSpec.read(text(file), Map.of(), Set.of(), Optional.empty());
            if (!spec.needs().isEmpty()
                    || spec.nodes() > 0
                    || JobSpec.statesNeeds(text(file))
                    || JobSpec.statesDeadline(text(file))
                    || JobSpec.statesRetries(text(file))
                    || !spec.isBesideFile()
                    || JobSpec.choosesProviders(text(file))) {
                throw new IllegalArgumentException(
                        "retries, deadline, needs, providers, image, nodes, network, outputs and SkyPilot's keys need private/grid.run_job");
            }
            return new JobFile(
                    spec.name(),
                    spec.resources(),
                    spec.folder()
                            .map(folder ->
                                    file.toAbsolutePath().resolveSibling(folder).normalize()),
                    spec.setup(),
                    spec.command(),
                    spec.env(),
                    spec.timeLimitS());
        } catch (IllegalArgumentException e) {
            throw wrong(file, e.getMessage(), e);
        }
    }

    /** The file's text, however it was saved. */
    static String text(Path file) {
        if (!Files.isRegularFile(file)) {
            throw new UserError(ExitCode.NOT_FOUND, "there is no file " + file);
        }
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new IllegalArgumentException("a job file has at most 128 KiB; put long scripts into its folder");
            }
            return TextFile.read(file);
        } catch (IOException | IllegalArgumentException e) {
            throw wrong(file, e.getMessage(), e);
        }
    }

    static UserError wrong(Path file, String reason, Throwable cause) {
        return new UserError(ExitCode.USAGE, file + ": " + Texts.line(String.valueOf(reason)), cause);
    }
}
