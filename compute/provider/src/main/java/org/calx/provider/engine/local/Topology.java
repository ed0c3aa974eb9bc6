package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.calx.provider.Disk;

/**
 * Which CPUs, as the kernel numbers them, are threads of one core, and which cores are near a device.
 *
 * @param root of the machine's file system
 */
record Topology(Path root) {
    static final Topology SYSTEM = new Topology(Path.of("/"));

    /** Reads a list such as {@code 0-51,104-155}. */
    static List<Integer> cpus(String list) {
        return Arrays.stream(list.split(","))
                .filter(range -> !range.isEmpty())
                .map(range -> range.split("-"))
                .flatMap(ends -> IntStream.rangeClosed(
                                Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]))
                        .boxed())
                .toList();
    }

    /** All threads of a CPU's core. */
    List<Integer> threads(int cpu) {
        return read(cpu, "thread_siblings_list").orElse(List.of(cpu));
    }

    /** Groups CPUs by their physical core. */
    List<List<Integer>> cores(List<Integer> cpus) {
        return cpus.stream()
                .map(cpu -> threads(cpu).stream().filter(cpus::contains).toList())
                .distinct()
                .toList();
    }

    /**
     * Gives each device the same number of whole cores: those of its NUMA node first, then those of its socket, then any.
     *
     * @param devices the folder of each below {@code /sys}, if it is known
     * @return the CPUs of each; with fewer cores than devices, they share
     */
    List<List<Integer>> divide(List<Integer> cpus, List<Optional<Path>> devices) {
        List<List<Integer>> free = new ArrayList<>(cores(cpus));
        int share = free.size() / devices.size();
        if (share == 0) {
            return IntStream.range(0, devices.size())
                    .mapToObj(device -> free.get(device % free.size()))
                    .toList();
        }
        List<List<Integer>> near = devices.stream()
                .map(device -> device.flatMap(folder -> Disk.text(folder.resolve("local_cpulist")))
                        .map(Topology::cpus)
                        .orElse(List.of()))
                .toList();
        List<List<List<Integer>>> given = new ArrayList<>();
        devices.forEach(_ -> given.add(new ArrayList<>()));
        deal(free, given, share, near::get);
        deal(free, given, share, device -> near.get(device).stream()
                .findFirst()
                .flatMap(cpu -> read(cpu, "core_siblings_list"))
                .orElse(List.of()));
        deal(free, given, share, _ -> cpus);
        return given.stream()
                .map(cores -> cores.stream().flatMap(List::stream).sorted().toList())
                .toList();
    }

    /** Devices that want the same CPUs split the free ones evenly, in blocks, because neighbouring cores share a cache. */
    private static void deal(
            List<List<Integer>> free, List<List<List<Integer>>> given, int share, IntFunction<List<Integer>> wanted) {
        List<List<Integer>> wishes =
                IntStream.range(0, given.size()).mapToObj(wanted).toList();
        for (int device = 0; device < given.size(); device++) {
            List<Integer> wish = wishes.get(device);
            List<List<Integer>> pool =
                    free.stream().filter(core -> wish.contains(core.getFirst())).toList();
            int missing = share - given.get(device).size();
            int allMissing = IntStream.range(device, given.size())
                    .filter(other -> wishes.get(other).equals(wish))
                    .map(other -> share - given.get(other).size())
                    .sum();
            List<List<Integer>> taken =
                    pool.subList(0, pool.size() >= allMissing ? missing : pool.size() * missing / allMissing);
            given.get(device).addAll(taken);
            free.removeAll(taken);
        }
    }

    private Optional<List<Integer>> read(int cpu, String list) {
        return Disk.text(root.resolve("sys/devices/system/cpu/cpu" + cpu + "/topology/" + list))
                .map(Topology::cpus);
    }
}
