package org.calx.acceptance.simulator.venue.machines;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.calx.provider.Disk;
import org.calx.provider.engine.Engine;
import org.calx.provider.internal.PortableDisks;

/** Disks whose archives are their marks, one on each line. */
record SimulatedDisks(String cluster, Supplier<Truth> truth, Path folder) implements PortableDisks {
    /** The second word of a packer's command. */
    static final String PACK = "disk";

    @Override
    public void grow(long diskId, long sizeBytes) {
        Truth.KeptDisk disk = truth.get().disks.get(diskId);
        disk.stored = new Engine.StoredDisk(diskId, disk.stored.tenant(), disk.stored.node(), sizeBytes, 0, false);
    }

    @Override
    public Optional<ProcessBuilder> packer(long diskId, boolean isFinal) {
        Truth.KeptDisk disk = truth.get().disks.get(diskId);
        return isFinal && disk.user.isRunning()
                ? Optional.empty()
                : Optional.of(new ProcessBuilder(cluster, PACK, String.join("\n", disk.files) + "\n"));
    }

    @Override
    public void endPacking(long diskId) {}

    @Override
    public Optional<String> imageDigest(long diskId) {
        return Optional.empty();
    }

    @Override
    public Path restoreFile(long diskId, boolean isSameImage) {
        return Disk.folder(folder, "rwx------").resolve("disk-" + diskId);
    }

    /** The marks that the agent has fetched for a new disk. */
    List<String> restored(long diskId) {
        return Disk.text(folder.resolve("disk-" + diskId)).orElse("").lines().toList();
    }
}
