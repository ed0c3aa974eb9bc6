package org.calx.app.venue;

import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.venue.VenueFolder;
import org.calx.venue.internal.KeyRotation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx rotate}. */
@Command(
        name = "rotate",
        description = "Give a venue a new master key and new store keys. Stored data and API keys keep working.",
        footer = "The old keys stay, for what was made with them.")
public final class RotateCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FOLDER", description = "The venue's folder. It may be running.")
    private Path path;

    @Option(
            names = "--overlap-minutes",
            paramLabel = "N",
            defaultValue = "10",
            description = "How long the old keys are still used, while the new ones reach every host (default: 10).")
    private int overlapMinutes;

    @Override
    public Integer call() {
        if (overlapMinutes < 0) {
            throw new UserError(ExitCode.USAGE, "--overlap-minutes must be 0 or more");
        }
        Instant from = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(overlapMinutes, ChronoUnit.MINUTES);
        KeyRotation.rotate(VenueFolder.of(path), from, file -> System.out.println("new key in " + file));
        System.out.println("they are used from " + from + "; every host needs these files by then");
        return ExitCode.OK;
    }
}
