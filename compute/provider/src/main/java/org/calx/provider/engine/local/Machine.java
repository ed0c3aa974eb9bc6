package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.internal.DriverRoot;
import org.calx.provider.internal.vm.Vfio;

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
        List<Integer> all = allowedCpus();
        List<Integer> cores = maxCores == 0 ? all : all.stream().limit(maxCores).toList();
        List<Path> gpus = maxCores == 0 ? Vendor.NVIDIA.devices(Path.of("/")) : List.of();

        return new Machine(cores, gpus, rentedMib() * cores.size() / all.size(), PROCESSES_PER_CORE);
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
        Path root = DriverRoot.of(tools);
        Machine machine = detect(maxCores).withGpus(maxCores == 0 ? Vendor.NVIDIA.devices(root) : List.of());
        // Without its maker's tool, a device is only the machine's display.
        Vendor other = tools.find("npu-smi").isPresent()
                ? Vendor.ASCEND
                : tools.find("amd-smi").or(() -> tools.find("rocm-smi")).isPresent() ? Vendor.AMD : null;
        return maxCores > 0 || !machine.gpus.isEmpty() || other == null
                ? machine
                : machine.withGpus(other.devices(root));
    }

    /** The same machine with other device files. */
    public Machine withGpus(List<Path> devices) {
        return new Machine(cores, devices, memoryMib, maxProcesses);
    }

    /** The same machine with only the NVIDIA GPUs at some PCI addresses, such as {@code 0000:9b:00}. */
    public Machine only(Collection<String> addresses) {
        return withGpus(gpusOf(addresses.stream()
                .flatMap(address -> gpuAt(address).stream())
                .sorted()
                .toList()));
    }

    /**
     * What a container needs for the GPUs of some units.
     *
     * @throws ToolException if the driver's files are not known
     */
    GpuAccess access(Tools tools, List<Integer> units) {
        Path root = gpus.isEmpty() ? Path.of("/") : root();
        // Also those that are not rented out, which a CDI entry for all GPUs would pass too.
        List<Path> all = Stream.concat(gpus.stream(), Vendor.NVIDIA.devices(root).stream())
                .distinct()
                .toList();
        return GpuAccess.of(tools, Cdi.below(root), gpusOf(units), all);
    }

    /** The position of the GPU at a PCI address, from the driver's files in the {@code proc} beside its {@code dev}. */
    Optional<Integer> gpuAt(String pciBusId) {
        return gpus.stream()
                .findFirst()
                .map(Path::getParent)
                .map(dev -> {
                    Path information = Vfio.descriptions(dev.getParent()).resolve(pciBusId + ".0/information");
                    Matcher minor = MINOR.matcher(Disk.text(information).orElse(""));
                    return minor.find() ? gpus.indexOf(dev.resolve("nvidia" + minor.group(1))) : -1;
                })
                .filter(position -> position >= 0);
    }

    /** The sold cores of one of a folder's leases, or for 0 those of none. Internal: not a supported API. */
    public List<Integer> leasedCores(Path leases, long leaseId) {
        Allocations allocations = new Allocations(this, null, leases, Set.of());
        Set<Long> wanted = leaseId == 0 ? Set.of() : Set.of(leaseId);
        return cores.stream()
                .filter(core -> allocations.holders(cores.indexOf(core)).equals(wanted))
                .toList();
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

    /** The kernel's CPUs that go with some GPUs or cores, which are given by position. They are whole physical cores, near the GPUs. */
    List<Integer> coresOf(List<Integer> units) {
        if (units.isEmpty()) {
            // A lease that only gives access to a disk shares one.
            return List.of(cores.getLast());
        }
        if (gpus.isEmpty()) {
            List<Integer> allowed = allowedCpus();
            // A thread that is sold by itself, as by a cluster of an earlier release, is not its sibling's.
            return units.stream()
                    .map(cores::get)
                    .flatMap(cpu -> Topology.SYSTEM.threads(cpu).stream()
                            .filter(thread ->
                                    thread.equals(cpu) || allowed.contains(thread) && !cores.contains(thread)))
                    .toList();
        }
        List<List<Integer>> shares = new Topology(root())
                .divide(
                        cores,
                        IntStream.range(0, gpus.size())
                                .mapToObj(this::sysFolder)
                                .toList());
        return units.stream()
                .flatMap(unit -> shares.get(unit).stream())
                .distinct()
                .toList();
    }

    /** The PCI address of the NVIDIA GPU at a position, such as {@code 0000:9b:00.0}. */
    Optional<String> pciAddress(int position) {
        return Disk.list(Vfio.descriptions(root())).stream()
                .map(folder -> folder.getFileName().toString())
                .filter(address -> gpuAt(address.replaceFirst("\\.0$", "")).equals(Optional.of(position)))
                .findFirst();
    }

    /** The PCI addresses of the NVIDIA GPUs among some units. */
    List<String> pciAddresses(List<Integer> units) {
        return gpus.isEmpty()
                ? List.of()
                : units.stream().flatMap(unit -> pciAddress(unit).stream()).toList();
    }

    private Optional<Path> sysFolder(int position) {
        Path gpu = gpus.get(position);
        return Vendor.of(gpu) == Vendor.AMD
                ? Optional.of(root().resolve("sys/class/drm/" + gpu.getFileName() + "/device"))
                : pciAddress(position).map(address -> root().resolve("sys/bus/pci/devices/" + address));
    }

    /** The folder that has the GPUs' {@code dev}. */
    private Path root() {
        Path dev = Vendor.of(gpus.getFirst()) == Vendor.AMD
                ? gpus.getFirst().getParent().getParent()
                : gpus.getFirst().getParent();
        return dev.getParent();
    }

    /**
     * The same machine with one unit for each physical core, if it sells cores.
     *
     * @param maxCores how many to sell; 0 for all
     */
    public Machine withWholeCores(int maxCores) {
        if (!gpus.isEmpty()) {
            return this;
        }
        List<List<Integer>> all = Topology.SYSTEM.cores(allowedCpus());
        List<Integer> sold = all.stream()
                .map(List::getFirst)
                .limit(maxCores == 0 ? all.size() : maxCores)
                .toList();
        return new Machine(sold, gpus, rentedMib() * sold.size() / all.size(), maxProcesses);
    }

    private static List<Integer> allowedCpus() {
        return Topology.cpus(field("/proc/self/status", "Cpus_allowed_list:", "0"));
    }

    private static long rentedMib() {
        return Long.parseLong(field("/proc/meminfo", "MemTotal:", "0")) / 1024 * 3 / 4;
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
