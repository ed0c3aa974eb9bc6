package org.calx.provider.engine.local;

import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;

/**
 * Removes what a tenant has left in NVIDIA GPUs: by a reset, or else by overwriting their memory. A GPU for which both fail is withheld until
 * one succeeds or the machine restarts. Other makers' tools reset all linked devices at once, so they are not called.
 *
 * <p>It holds up the agent, whose own {@code nvidia-smi} would otherwise disturb the reset, or take the GPU for lost.
 *
 * @param leases the folder of all leases
 */
record GpuReset(Tools tools, Machine machine, Path leases) {
    /** What buyers see of it. */
    static final String FEATURE = "gpu-reset";

    private static final System.Logger LOG = System.getLogger(GpuReset.class.getName());

    /** For one GPU, both steps together stay below the venue's usual silence timeout. More take longer, and leave fewer other leases. */
    private static final Duration MAX_STEP = Duration.ofSeconds(15);

    private static final Duration MAX_PER_GPU = Duration.ofSeconds(10);

    private record Failure(String bootId, String reason) {}

    boolean isAvailable() {
        return !machine.gpus().isEmpty()
                && Vendor.of(machine.gpus().getFirst()) == Vendor.NVIDIA
                && tools.find("nvidia-smi").isPresent();
    }

    /** Cleans GPUs that no process uses, which are given by position. */
    void clean(List<Integer> units) {
        if (!isAvailable() || units.isEmpty()) {
            return;
        }
        List<String> addresses = units.stream()
                .flatMap(unit -> machine.pciAddress(unit).stream())
                .toList();
        Optional<String> failure = addresses.size() < units.size()
                ? Optional.of("the driver does not know it")
                : run(List.of("nvidia-smi", "--gpu-reset", "-i", String.join(",", addresses)), units.size())
                        .flatMap(
                                reset -> run(overwrite(addresses), units.size()).map(memory -> memory + "; " + reset));
        for (int unit : units) {
            Disk.delete(file(unit));
            failure.ifPresent(reason -> Disk.save(
                    Disk.folder(file(unit).getParent(), "rwx------").resolve(file(unit)),
                    new Failure(bootId(), reason)));
        }
        failure.ifPresent(reason ->
                LOG.log(Level.WARNING, "GPUs " + addresses + " cannot be cleared, and are withheld: " + reason));
    }

    /** Why each withheld GPU is, by position. */
    Map<Integer, String> withheld() {
        Map<Integer, String> reasons = new TreeMap<>();
        for (int unit = 0; unit < machine.gpus().size(); unit++) {
            Failure failure = Disk.load(file(unit), Failure.class).orElse(null);
            if (failure != null && failure.bootId().equals(bootId())) {
                reasons.put(
                        unit,
                        machine.gpus().get(unit).getFileName() + " cannot be cleared of its last tenant's data: "
                                + failure.reason());
            }
        }
        return reasons;
    }

    /** In a process of its own, because CUDA keeps the devices open until its process ends. */
    private static List<String> overwrite(List<String> addresses) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                Path.of(URI.create(GpuWipe.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toString()))
                        .toString(),
                GpuWipe.class.getName()));
        command.addAll(addresses);
        return command;
    }

    /** Why a command has failed; empty if it has not. */
    private Optional<String> run(List<String> command, int gpus) {
        try {
            Tools.Result result =
                    new Tools(tools.environment(), MAX_STEP.plus(MAX_PER_GPU.multipliedBy(gpus))).attempt(command, "");
            return Optional.of((result.text().isBlank() ? result.errors() : result.text()).strip())
                    .filter(_ -> result.status() != 0);
        } catch (ToolException hung) {
            return Optional.of(hung.getMessage());
        }
    }

    private Path file(int unit) {
        return leases.toAbsolutePath()
                .resolveSibling("uncleared-gpus")
                .resolve(machine.gpus().get(unit).getFileName());
    }

    private static String bootId() {
        return Disk.text(Path.of("/proc/sys/kernel/random/boot_id")).orElse("");
    }
}
