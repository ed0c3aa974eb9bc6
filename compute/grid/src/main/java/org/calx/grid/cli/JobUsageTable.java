package org.calx.grid.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.annotation.Internal;
import org.calx.grid.api.JobLoads.JobLoad;
import org.calx.grid.api.JobLoads.JobUsage;
import org.calx.grid.api.Running.JobId;
import org.calx.grid.client.BuyerClient;
import org.jspecify.annotations.NullMarked;

/** Prints a job's state, and what it uses of its machines. */
@Internal
@NullMarked
public record JobUsageTable(BuyerClient client, Terminal terminal) {
    /** In the order of {@link JobLoad#readings}. */
    private static final List<String> LABELS =
            List.of("GPU use (%)", "GPU memory (%)", "GPU power (W)", "CPU (%)", "memory (MiB)");

    /** Prints one job. */
    public void show(long jobId) {
        JobUsage usage = client.call("get_job_usage", new JobId(jobId), JobUsage.class);
        terminal.result(usage, () -> describe(usage));
    }

    private static String describe(JobUsage usage) {
        List<String> lines = new ArrayList<>(List.of(JobReport.describe(usage.job())));
        lines.add(Terminal.text(usage.job().name()) + ", attempt " + usage.job().attempt()
                + (usage.job().leaseId() == 0 ? "" : ", on lease " + usage.job().leaseId())
                + (usage.simulated() ? " (simulated)" : ""));
        List<Integer> known = IntStream.range(0, JobLoad.READINGS)
                .filter(at -> usage.peak().readings().get(at).isPresent())
                .boxed()
                .toList();
        lines.add(
                known.isEmpty()
                        ? "No readings. They appear every 15 seconds while the job runs."
                        : Terminal.table(
                                "READING,LATEST,MEAN,PEAK",
                                known,
                                at -> List.of(
                                        LABELS.get(at),
                                        usage.latest().readings().get(at),
                                        usage.mean().readings().get(at),
                                        usage.peak().readings().get(at))));
        if (usage.isOfNodes()) {
            lines.add("Its provider reports only whole nodes.");
        }
        return String.join("\n", lines);
    }
}
