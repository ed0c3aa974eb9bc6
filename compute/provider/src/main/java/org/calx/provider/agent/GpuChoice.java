package org.calx.provider.agent;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.engine.local.Machine;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.telemetry.Gpu;
import org.calx.provider.telemetry.Metric;

/**
 * Which of this machine's NVIDIA GPUs are rented out. The choice is kept by PCI address, since indexes shift when a GPU is lost.
 *
 * @param tools its variable {@code CALX_GPUS} replaces the saved choice
 * @param folder the agent's
 */
record GpuChoice(Tools tools, Path folder) {
    private static final String VARIABLE = "CALX_GPUS";
    private static final String ALL = "all";

    private record Devices(List<String> files) {}

    /**
     * Returns tools that carry a new choice.
     *
     * @param names indexes or UUIDs as {@code nvidia-smi -L} prints them, or only {@code all}
     * @throws UserError if the machine has no such GPU
     */
    Tools choose(List<String> names) {
        Tools all = tools.with(VARIABLE, ALL);
        if (names.isEmpty()) {
            throw new UserError(ExitCode.USAGE, "--cards needs at least one GPU");
        }
        if (names.equals(List.of(ALL))) {
            return all;
        }
        List<Gpu> gpus =
                new LocalProbe(all, folder, false).read(LocalEngine.NODE, 0).gpus();
        Set<String> addresses = new TreeSet<>();
        for (String name : names) {
            addresses.add(gpus.stream()
                    .filter(gpu -> "nvidia".equals(gpu.vendor()))
                    .filter(gpu -> name.equals(Integer.toString(gpus.indexOf(gpu)))
                            || name.equalsIgnoreCase(gpu.text(Metric.UUID)))
                    .findFirst()
                    .flatMap(gpu -> PciAddress.find(gpu.text(Metric.PCI_BUS_ID)))
                    .orElseThrow(() -> new UserError(
                            ExitCode.USAGE,
                            "--cards takes indexes or UUIDs from nvidia-smi -L, which lists no GPU " + name)));
        }
        return tools.with(VARIABLE, String.join(",", addresses));
    }

    /** The addresses of the chosen GPUs; empty if all are rented out. */
    Optional<List<String>> addresses() {
        return Optional.of(text()).filter(text -> !ALL.equals(text)).map(text -> List.of(text.split(",")));
    }

    /**
     * Keeps the choice for later commands.
     *
     * @throws UserError if it has changed while the engine holds a lease
     */
    void save(Engine engine) {
        if (text().equals(saved())) {
            return;
        }
        if (!(engine instanceof LocalEngine) || !engine.held().isEmpty()) {
            throw new UserError(ExitCode.CONFLICT, "--cards can change only on a single machine that holds no lease");
        }
        Disk.write(Disk.folder(folder, "rwx------").resolve("gpus"), text());
    }

    /** This machine with the chosen GPUs. If its driver is not loaded yet, it has those with which the agent last started. */
    Machine machine(int maxCores) {
        Machine whole = Machine.detect(tools, maxCores);
        Machine chosen = addresses().map(whole::only).orElse(whole);
        return Disk.load(devicesFile(), Devices.class)
                .filter(_ -> maxCores == 0 && chosen.gpus().isEmpty())
                .map(last -> chosen.withGpus(last.files.stream().map(Path::of).toList()))
                .orElse(chosen);
    }

    void rememberDevices(int maxCores) {
        Disk.save(
                devicesFile(),
                new Devices(
                        machine(maxCores).gpus().stream().map(Path::toString).toList()));
    }

    private Path devicesFile() {
        return folder.resolve("gpu-devices.json");
    }

    private String text() {
        return tools.environment().getOrDefault(VARIABLE, saved());
    }

    private String saved() {
        return Disk.text(folder.resolve("gpus")).orElse(ALL);
    }
}
