package org.calx.app.compute;

import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code calx compute jobs}. */
@Command(
        name = "jobs",
        description = "List your latest 1,000 jobs, or an array's, with their variables, times and costs.")
final class JobsCommand extends GridCall {
    @Parameters(paramLabel = "ARRAY", arity = "0..1", description = "The number of an array's first job.")
    private Long array;

    @Override
    void run() {
        jobs().arrays().list(Optional.ofNullable(array));
    }
}
