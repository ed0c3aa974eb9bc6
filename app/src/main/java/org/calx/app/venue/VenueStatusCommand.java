package org.calx.app.venue;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueHealth;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** {@code calx status}. */
@Command(
        name = "status",
        description = "Show a venue's processes, business dates, next steps and anything overdue.",
        footer = "Exit code 0 if every process is ready and nothing is overdue, else 1.")
public final class VenueStatusCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FOLDER", description = "The folder that calx init has created.")
    private Path path;

    @Option(names = "--json", description = "Print a JSON object.")
    private boolean json;

    @Override
    public Integer call() {
        VenueHealth health = VenueHealth.of(VenueFolder.of(path));
        if (json) {
            System.out.println(JsonMapper.shared().writeValueAsString(health));
        } else if (health.running()) {
            health.lines().forEach(System.out::println);
        } else {
            System.out.println("The venue is not running; start it with: calx up " + VenueFolder.quoted(path));
        }
        return health.healthy() ? ExitCode.OK : ExitCode.FAILED;
    }
}
