package org.calx.provider.agent;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.grade.CpuBenchmark;
import org.calx.provider.grade.GpuBenchmark;
import org.calx.provider.grade.Measurement;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.internal.vm.Vfio;
import org.calx.provider.telemetry.Gpu;
import org.calx.provider.telemetry.Metric;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;
import org.calx.provider.telemetry.UnreadableOutput;

/** Runs the vendors' tools that this machine has, and leaves out the GPUs that are not rented out. */
record LocalProbe(Tools tools, Path folder, boolean coresOnly, Optional<List<String>> chosen) implements Probe {
    /** Half the venue's usual silence timeout, so that it learns of the hang from the agent. */
    private static final Duration MAX_ANSWER = Duration.ofSeconds(30);

    private static final List<String> COMMANDS = List.of(
            "nvidia-smi -q -x",
            "rocm-smi --showallinfo --showmeminfo vram --json",
            "amd-smi static --json",
            "amd-smi metric --json",
            "npu-smi info");

    LocalProbe(Tools tools, Path folder, boolean coresOnly) {
        this(tools, folder, coresOnly, new GpuChoice(tools, folder).addresses());
    }

    @Override
    public Reading read(String node, long nowS) {
        List<Report> reports = new ArrayList<>();
        List<String> gaps = new ArrayList<>();
        String driverFault = null;
        Tools brief = new Tools(tools.environment(), Collections.min(List.of(tools.timeout(), MAX_ANSWER)));
        for (String line : coresOnly ? List.<String>of() : COMMANDS) {
            List<String> command = List.of(line.split(" "));
            if (tools.find(command.getFirst()).isEmpty()) {
                continue;
            }
            Tools.Result result = null;
            try {
                Vfio vfio = new Vfio(tools);
                Set<String> inGuests = vfio.claimed();
                result = brief.attempt(command, "");
                boolean isNvidia = "nvidia-smi".equals(command.getFirst());
                reports.add(ToolOutput.parse(isNvidia ? vfio.complete(result.text(), inGuests) : result.text()));
            } catch (ToolException | UnreadableOutput e) {
                boolean failed = result == null || result.status() != 0;
                gaps.add(line + ": "
                        + (failed && result != null ? (result.text() + result.errors()).strip() : e.getMessage()));
                driverFault = failed ? gaps.getLast() : driverFault;
            }
        }
        // Also when nvidia-smi does not answer: the log then says why.
        if (!coresOnly && tools.find("nvidia-smi").isPresent()) {
            try {
                List<String> lines = tools.run("dmesg")
                        .lines()
                        .filter(line -> line.contains("NVRM:"))
                        .toList();
                reports.add(ToolOutput.parse(lines.isEmpty() ? Reading.QUIET_LOG : String.join("\n", lines)));
            } catch (ToolException | UnreadableOutput e) {
                gaps.add("the kernel log: " + e.getMessage());
            }
        }
        chosen.ifPresent(addresses -> reports.replaceAll(report -> report.only(
                text -> PciAddress.find(text).map(addresses::contains).orElse(true))));
        return new Reading(reports, gaps, driverFault);
    }

    @Override
    public Optional<Measurement> measurement(String node) {
        return Disk.load(folder.resolve(FolderProbe.GRADE), Measurement.class);
    }

    /** Measures the GPUs, or the cores if there are none. */
    Measurement measure(int cores, Duration each) {
        List<Gpu> gpus = read("", Instant.now().getEpochSecond()).gpus();
        String uuids = gpus.stream().map(gpu -> gpu.text(Metric.UUID)).collect(Collectors.joining(","));
        Tools limited = chosen.isEmpty() ? tools : tools.with("CUDA_VISIBLE_DEVICES", uuids);
        return gpus.isEmpty() ? CpuBenchmark.measure(cores, each) : GpuBenchmark.measure(limited, gpus.size());
    }

    @Override
    public Optional<String> processor(String node) {
        return Optional.of(System.getProperty("os.arch"));
    }
}
