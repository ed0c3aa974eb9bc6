package org.calx.provider.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.VerbsLibraries;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which adapters and libraries jobs get. The adapters are stand-ins in the layout of Linux's sysfs. */
class RdmaTest {
    @TempDir
    private Path folder;

    private final Tools tools = Tools.system();

    /** Two adapters for InfiniBand, one for RoCE, and the bridge that manages a board's NVSwitches. */
    private RdmaAdapters adapters() {
        tools.run(List.of("sh", "-es", folder.toString()), """
            cd "$1"; mkdir -p dev/infiniband; touch dev/infiniband/umad0
            for pair in 0=InfiniBand 1=InfiniBand 2=Ethernet 3=InfiniBand; do
              n=${pair%=*}; verbs=sys/class/infiniband_verbs/uverbs$n adapter=sys/class/infiniband/mlx5_$n
              mkdir -p $verbs $adapter/ports/1 $adapter/device; touch dev/infiniband/uverbs$n
              echo mlx5_$n >$verbs/ibdev; echo ${pair#*=} >$adapter/ports/1/link_layer
            done
            printf '\\202\\000VA\\377MLX:MN=MLNX:SMDL=SW_MNG:MODL=C7010Z' >$adapter/device/vpd
            """);
        return new RdmaAdapters(tools.with("CALX_DRIVER_ROOT", folder.toString()), folder.resolve("agent"));
    }

    @Test
    void jobsGetOnlyTheNamedAdapters() {
        RdmaAdapters adapters = adapters();
        adapters.name(List.of("mlx5_1", "mlx5_2"));
        assertThat(adapters.devices()).containsOnlyKeys("/dev/infiniband/uverbs1", "/dev/infiniband/uverbs2");
        assertThatThrownBy(() -> adapters.name(List.of("mlx5_9"))).hasMessageContainingAll("mlx5_9", "mlx5_0");
    }

    @Test
    void noJobGetsTheBridgeThatManagesTheSwitches() {
        RdmaAdapters adapters = adapters();
        assertThat(adapters.devices()).containsOnlyKeys("/dev/infiniband/uverbs0", "/dev/infiniband/uverbs1");
        assertThatThrownBy(() -> adapters.name(List.of("mlx5_3"))).hasMessageContaining("names mlx5_3");
    }

    /** The system's loader says what the libraries need. */
    @Test
    void anImageWithoutDriversGetsAllLibrariesButThoseOfC() {
        assumeTrue(VerbsLibraries.areIn(Path.of("/")), "needs: apt-get install ibverbs-providers");
        Map<String, Path> libraries = VerbsLibraries.mountsFor(tools, folder).entrySet().stream()
                .filter(mount -> Files.isRegularFile(mount.getValue()))
                .collect(Collectors.toMap(mount -> Path.of(mount.getKey()).getFileName() + "", Map.Entry::getValue));

        assertThat(libraries).containsKey("libibverbs.so.1");
        assertThat(libraries.keySet()).anyMatch(name -> name.startsWith("libmlx5-rdmav"));
        libraries.values().forEach(library -> assertThat(tools.run("ldd", library.toString())
                        .lines()
                        .filter(line -> line.contains("=>"))
                        .map(line -> line.strip().split(" ")[0]))
                .allMatch(name -> libraries.containsKey(name) || name.matches("lib(c|m|dl|pthread)\\.so.*")));
    }

    @Test
    void anImageKeepsItsOwnDrivers() {
        Disk.write(Disk.folder(folder.resolve("etc/libibverbs.d"), "rwx------").resolve("mlx5.driver"), "driver mlx5");
        assertThat(VerbsLibraries.mountsFor(tools, folder)).isEmpty();
    }
}
