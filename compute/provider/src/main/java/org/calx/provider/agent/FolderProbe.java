package org.calx.provider.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.provider.Disk;
import org.calx.provider.grade.Measurement;
import org.calx.provider.telemetry.Metric;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;
import org.calx.provider.telemetry.UnreadableOutput;
import org.calx.table.TableFault;

/** Reads the outputs that each node of a cluster saves in {@code FOLDER/NODE}. Names that start with a dot are being written. */
record FolderProbe(Path folder) implements Probe {
    static final String GRADE = "grade.json";
    private static final String PROCESSOR = "processor";
    private static final String KERNEL_LOG = "kernel.log";
    private static final long MAX_AGE_S = 300;

    @Override
    public Reading read(String node, long nowS) {
        List<Report> reports = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        for (Path file : Disk.list(folder.resolve(node))) {
            String name = file.getFileName().toString();
            try {
                if (name.startsWith(".")
                        || name.equals(GRADE)
                        || name.equals(PROCESSOR)
                        || !Files.isRegularFile(file)
                        || Files.size(file) == 0 && !name.equals(KERNEL_LOG)) {
                    continue;
                }
                Report report = Files.size(file) == 0 ? Reading.QUIET_KERNEL : ToolOutput.read(file, List.of());
                long ageS = nowS - Files.getLastModifiedTime(file).toInstant().getEpochSecond();
                // An inventory or a log can be old; sensor readings cannot.
                if (ageS > MAX_AGE_S
                        && report.gpus().stream().anyMatch(gpu -> gpu.number(Metric.TEMPERATURE_C) != null)) {
                    gaps.add(name + " is more than " + MAX_AGE_S + " s old");
                }
                reports.add(report);
            } catch (IOException | UnreadableOutput | TableFault e) {
                gaps.add(name + ": " + e.getMessage());
            }
        }
        return new Reading(reports, gaps);
    }

    @Override
    public Optional<Measurement> measurement(String node) {
        return Disk.load(folder.resolve(node).resolve(GRADE), Measurement.class);
    }

    @Override
    public Optional<String> processor(String node) {
        return Disk.text(folder.resolve(node).resolve(PROCESSOR))
                .map(String::strip)
                .filter(text -> text.matches("\\w{1,40}"));
    }
}
