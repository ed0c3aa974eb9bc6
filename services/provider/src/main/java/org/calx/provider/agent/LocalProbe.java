package org.calx.provider.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.grade.CpuBenchmark;
import org.calx.provider.grade.GpuBenchmark;
import org.calx.provider.grade.Measurement;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;
import org.calx.provider.telemetry.UnreadableOutput;

/** Runs the vendors' tools that this machine has. */
record LocalProbe(Tools tools, Path folder, boolean coresOnly) implements Probe {
    private static final List<String> COMMANDS = List.of(
            "nvidia-smi -q -x",
            "rocm-smi --showallinfo --showmeminfo vram --json",
            "amd-smi static --json",
            "amd-smi metric --json",
            "npu-smi info");

    @Override
    public Reading read(String node, long nowS) {
        List<Report> reports = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        for (String line : coresOnly ? List.<String>of() : COMMANDS) {
            List<String> command = List.of(line.split(" "));
            try {
                if (tools.find(command.getFirst()).isPresent()) {
                    reports.add(ToolOutput.parse(tools.attempt(command, "").text()));
                }
            } catch (ToolException | UnreadableOutput e) {
                gaps.add(line + ": " + e.getMessage());
            }
        }
        if (reports.stream().anyMatch(report -> report.format().startsWith("nvidia"))) {
            try {
                List<String> lines = tools.run("dmesg")
                        .lines()
                        .filter(line -> line.contains("NVRM:"))
                        .toList();
                if (!lines.isEmpty()) {
                    reports.add(ToolOutput.parse(String.join("\n", lines)));
                }
            } catch (ToolException | UnreadableOutput e) {
                gaps.add("the kernel log: " + e.getMessage());
            }
        }
        return new Reading(reports, gaps);
    }

    @Override
    public Optional<Measurement> measurement(String node) {
        return Disk.load(folder.resolve(FolderProbe.GRADE), Measurement.class);
    }

    /** Measures the GPUs, or the cores if there are none. */
    Measurement measure(int cores, Duration each) {
        int gpus = read("", Instant.now().getEpochSecond()).gpus().size();
        return gpus > 0 ? GpuBenchmark.measure(tools, gpus) : CpuBenchmark.measure(cores, each);
    }
}
