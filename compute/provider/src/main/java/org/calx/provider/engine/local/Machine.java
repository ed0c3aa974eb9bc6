package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;

/**
 * What a single machine rents out.
 *
 * @param cores the kernel's numbers of the cores
 * @param gpus device files; empty if cores are sold
 * @param memoryMib shared among leases by their units
 * @param maxProcesses threads and processes for each core
 */
public record Machine(List<Integer> cores, List<Path> gpus, long memoryMib, int maxProcesses) {
    private static final int PROCESSES_PER_CORE = 512;

    private static final Pattern MINOR = Pattern.compile("Device Minor:\\s*(\\d+)");

    /**
     * This machine, with three quarters of its memory for all its cores.
     *
     * @param maxCores how many cores to sell in place of GPUs; 0 for all GPUs, or all cores if it has none
     */
    public static Machine detect(int maxCores) {
        List<Integer> all = Arrays.stream(
                        field("/proc/self/status", "Cpus_allowed_list:", "0").split(","))
                .map(range -> range.split("-"))
                .flatMap(ends -> IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .boxed())
                .toList();
        List<Integer> cores = maxCores == 0 ? all : all.stream().limit(maxCores).toList();
        List<Path> gpus = maxCores == 0 ? Vendor.NVIDIA.devices(Path.of("/")) : List.of();
        long totalMib = Long.parseLong(field("/proc/meminfo", "MemTotal:", "0")) / 1024;
        return new Machine(cores, gpus, totalMib * 3 / 4 * cores.size() / all.size(), PROCESSES_PER_CORE);
    }

    /** The same after making the driver create its device files, which many hosts lack until its first use. */
    public static Machine detect(Tools tools, int maxCores) {
        for (List<String> command : List.of(List.of("nvidia-smi", "-L"), List.of("nvidia-modprobe", "-u", "-c=0"))) {
            try {
                if (maxCores == 0 && tools.find(command.getFirst()).isPresent()) {
                    tools.attempt(command, "");
                }
            } catch (ToolException hung) {
                // The node's health reports it.
                break;
            }
        }
        Machine machine = detect(maxCores);
        // Without its maker's tool, a device is only the machine's display.
        Vendor other = tools.find("npu-smi").isPresent()
                ? Vendor.ASCEND
                : tools.find("amd-smi").or(() -> tools.find("rocm-smi")).isPresent() ? Vendor.AMD : null;
        return maxCores > 0 || !machine.gpus.isEmpty() || other == null
                ? machine
                : new Machine(machine.cores, other.devices(Path.of("/")), machine.memoryMib, machine.maxProcesses);
    }

    /** The name by which a container runtime passes the GPU at a position; empty if no CDI file has it. */
    Optional<String> cdiName(int position) {
        return Cdi.SYSTEM.name(gpus.get(position), gpus);
    }

    /** The position of the GPU at a PCI address, from the driver's files in the {@code proc} beside its {@code dev}. */
    Optional<Integer> gpuAt(String pciBusId) {
        return gpus.stream()
                .findFirst()
                .map(Path::getParent)
                .map(dev -> {
                    Path information = dev.resolveSibling("proc/driver/nvidia/gpus/" + pciBusId + ".0/information");
                    Matcher minor = MINOR.matcher(Disk.text(information).orElse(""));
                    return minor.find() ? gpus.indexOf(dev.resolve("nvidia" + minor.group(1))) : -1;
                })
                .filter(position -> position >= 0);
    }

    /** Whether this process can become other users. */
    public static boolean isRoot() {
        return field("/proc/self/status", "Uid:", "").equals("0");
    }

    static long uid() {
        return Long.parseLong(field("/proc/self/status", "Uid:", "0"));
    }

    int units() {
        return gpus.isEmpty() ? cores.size() : gpus.size();
    }

    /** The device files of some units; none if cores are sold. */
    List<Path> gpusOf(List<Integer> units) {
        return gpus.isEmpty() ? List.of() : units.stream().map(gpus::get).toList();
    }

    /** The cores that go with some GPUs or cores, which are given by position. */
    List<Integer> coresOf(List<Integer> units) {
        if (units.isEmpty()) {
            // A lease that only gives access to a disk shares one.
            return List.of(cores.getLast());
        }
        int each = Math.max(1, cores.size() / units());
        return units.stream()
                .flatMap(unit ->
                        IntStream.range(unit * each, (unit + 1) * each).mapToObj(at -> cores.get(at % cores.size())))
                .distinct()
                .toList();
    }

    private static String field(String file, String name, String otherwise) {
        return Disk.text(Path.of(file))
                .orElse("")
                .lines()
                .filter(line -> line.startsWith(name))
                .map(line -> line.split("\\s+")[1])
                .findFirst()
                .orElse(otherwise);
    }
}
