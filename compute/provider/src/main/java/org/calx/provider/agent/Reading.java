package org.calx.provider.agent;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.calx.provider.telemetry.Gpu;
import org.calx.provider.telemetry.Metric;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;

/**
 * What all tools say of one node.
 *
 * @param gaps why some of its telemetry is missing or out of date
 * @param driverFault why the driver's own tool hangs or fails; null if it answers
 */
record Reading(List<Report> reports, List<String> gaps, String driverFault) {
    /** A kernel log that was read, and has no event of the driver. */
    static final String QUIET_LOG = "NVRM: nothing";

    static final Report QUIET_KERNEL = ToolOutput.parse(QUIET_LOG);

    Reading(List<Report> reports, List<String> gaps) {
        this(reports, gaps, null);
    }

    /** The fullest list of GPUs with their identities. Tools repeat each other, so lists are never joined. */
    List<Gpu> gpus() {
        return reports.stream()
                .filter(report -> !report.format().equals("kernel-log"))
                .map(Report::gpus)
                .max(Comparator.<List<Gpu>>comparingLong(gpus -> known(gpus, Metric.UUID))
                        .thenComparingInt(List::size)
                        .thenComparingLong(gpus -> known(gpus, Metric.MEMORY_MIB)))
                .orElse(List.of());
    }

    private static long known(List<Gpu> gpus, Metric metric) {
        return gpus.stream()
                .filter(gpu -> gpu.toMap().get(metric.jsonName()) != null)
                .count();
    }

    /** A metric of every GPU, from the first tool that has it for all of them. */
    Optional<DoubleStream> all(Metric metric) {
        return reports.stream()
                .map(Report::gpus)
                .filter(gpus -> !gpus.isEmpty() && gpus.stream().allMatch(gpu -> gpu.number(metric) != null))
                .findFirst()
                .map(gpus -> gpus.stream().mapToDouble(gpu -> gpu.number(metric)));
    }

    boolean hasKernelLog() {
        return reports.stream().anyMatch(report -> report.format().equals(QUIET_KERNEL.format()));
    }

    Optional<String> vendor() {
        return gpus().stream().findFirst().map(Gpu::vendor);
    }

    Optional<String> driver() {
        return reports.stream()
                .map(Report::driverVersion)
                .filter(version -> version != null && version.matches("\\d\\S{0,39}"))
                .findFirst();
    }
}
