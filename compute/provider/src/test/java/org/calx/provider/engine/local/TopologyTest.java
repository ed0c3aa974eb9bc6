package org.calx.provider.engine.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with two sockets of 52 cores and two threads a core, as {@code nvidia-smi topo -m} shows it in stas00/ml-engineering. */
class TopologyTest {
    private static final String FIRST = "0-51,104-155";
    private static final String SECOND = "52-103,156-207";

    @TempDir
    Path root;

    private void file(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text + "\n");
    }

    @BeforeEach
    void describeTheCpus() throws IOException {
        for (int cpu = 0; cpu < 208; cpu++) {
            file(
                    "sys/devices/system/cpu/cpu" + cpu + "/topology/thread_siblings_list",
                    cpu % 104 + "," + (cpu % 104 + 104));
            file("sys/devices/system/cpu/cpu" + cpu + "/topology/core_siblings_list", cpu % 104 < 52 ? FIRST : SECOND);
        }
    }

    /** Each GPU's CPUs, having checked that they are whole cores that no other GPU has. */
    private List<List<Integer>> shares(String... nearCpus) throws IOException {
        for (int gpu = 0; gpu < nearCpus.length; gpu++) {
            // Device files are not numbered in the order of the bus.
            String address = "0000:%02x:00.0".formatted(0x90 - gpu);
            file("proc/driver/nvidia/gpus/" + address + "/information", "Device Minor: \t " + gpu);
            file("sys/bus/pci/devices/" + address + "/local_cpulist", nearCpus[gpu]);
        }
        List<Path> gpus = IntStream.range(0, nearCpus.length)
                .mapToObj(gpu -> root.resolve("dev/nvidia" + gpu))
                .toList();
        Machine machine = new Machine(Topology.cpus("0-207"), gpus, 1024, 10);
        List<List<Integer>> shares = IntStream.range(0, gpus.size())
                .mapToObj(gpu -> machine.coresOf(List.of(gpu)))
                .toList();
        assertThat(shares.stream().flatMap(List::stream)).doesNotHaveDuplicates();
        assertThat(shares).allSatisfy(share -> assertThat(share)
                .hasSize(104 / gpus.size() * 2)
                .allMatch(cpu -> share.contains((cpu + 104) % 208)));
        return shares;
    }

    @Test
    void eachGpuGetsWholeCoresOfItsOwnSocket() throws IOException {
        String[] near = {SECOND, FIRST, FIRST, SECOND, FIRST, FIRST, SECOND, SECOND};
        List<List<Integer>> shares = shares(near);

        IntStream.range(0, near.length)
                .forEach(gpu -> assertThat(shares.get(gpu)).isSubsetOf(Topology.cpus(near[gpu])));
    }

    @Test
    void aSmallNumaNodeIsFilledUpFromItsSocket() throws IOException {
        List<List<Integer>> shares = shares("91-103,195-207", "13-25,117-129");

        assertThat(shares).containsExactly(Topology.cpus(SECOND), Topology.cpus(FIRST));
    }

    @Test
    void gpusOnOneSocketShareItsCoresEvenly() throws IOException {
        assertThat(shares(FIRST, FIRST, FIRST, FIRST)).allSatisfy(share -> assertThat(share)
                .filteredOn(Topology.cpus(FIRST)::contains)
                .hasSize(26));
    }
}
