package org.calx.app.compute;

import org.calx.grid.cli.JobUsageTable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code calx job show}. */
@NullMarked
@Command(name = "job", description = "Show a job with its use of GPUs, power, CPU and memory.")
final class ShowJobCommand extends GridCall {
    @Parameters(paramLabel = "JOB", description = "The job's number.")
    private long job;

    @Override
    void run() {
        new JobUsageTable(client(), terminal()).show(job);
    }
}
