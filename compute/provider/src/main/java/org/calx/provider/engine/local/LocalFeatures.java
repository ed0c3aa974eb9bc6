package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.calx.grid.protocol.Benchmark;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.Check;
import org.calx.provider.Tools;
import org.calx.provider.internal.OpenSsh;
import org.calx.provider.internal.OwnKernel;
import org.calx.provider.internal.network.RdmaAdapters;
import org.calx.provider.internal.network.ServerAddress;
import org.calx.provider.internal.network.VerbsLibraries;
import org.calx.provider.internal.vm.Hypervisor;

/** What jobs may use on this machine, whose leases are in {@code folder}. */
record LocalFeatures(Tools tools, Machine machine, ImageCache images, GpuReset reset, Path folder) {
    Set<String> list(long diskBytes, boolean hasNetwork) {
        boolean root = Machine.isRoot();
        Set<String> features =
                new HashSet<>(Set.of(Syncing.FILES, Syncing.RANKS, Syncing.S3, Syncing.VOLUMES, Syncing.PARTS));
        features.addAll(Set.of(Drawing.FEATURE, Drawing.RESIZE));
        Map.of(
                        Syncing.IMAGE,
                        LocalChecks.images(tools, images.containers(), machine).status() == Check.Status.PASS,
                        Benchmark.IMAGE_FEATURE,
                        images.hasGradeImage(),
                        GpuReset.FEATURE,
                        reset.isAvailable(),
                        Syncing.SSH,
                        root && new OpenSsh(tools, folder.getParent()).isUsable(),
                        Syncing.NETWORK,
                        hasNetwork,
                        Syncing.DISKS,
                        root && diskBytes > 0,
                        Syncing.OWN_KERNEL,
                        new OwnKernel(folder.getParent()).isOn(),
                        Syncing.ENTRY_POINT,
                        root,
                        Syncing.PORTS,
                        root)
                .forEach((feature, isOffered) -> features.addAll(isOffered ? Set.of(feature) : Set.of()));
        Hypervisor hypervisor = new Hypervisor(tools, folder.getParent());
        if (hypervisor.isOn()) {
            features.addAll(Set.of(Syncing.VM, Syncing.OWN_KERNEL));
        }
        if (hypervisor.isEmulated()) {
            features.add(Hypervisor.EMULATED_FEATURE);
        }
        if (!features.contains(Syncing.OWN_KERNEL) && hasRdma()) {
            features.add(Syncing.RDMA);
        }
        return features;
    }

    private boolean hasRdma() {
        return new ServerAddress(folder.getParent()).load().isPresent()
                && !new RdmaAdapters(tools, folder.getParent()).devices().isEmpty()
                && VerbsLibraries.areIn(Path.of("/"));
    }
}
