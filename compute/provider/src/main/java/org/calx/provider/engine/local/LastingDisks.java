package org.calx.provider.engine.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine.DiskOrder;
import org.calx.provider.engine.Engine.StoredDisk;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Scratch;
import org.calx.provider.internal.network.ServerAddress;

/**
 * The disks that outlive leases. Each is a file system in a sparse file, with a working folder and an image's writable layer.
 *
 * @param leases the folder of the leases, beside which the disks are kept
 */
record LastingDisks(Tools tools, Containers containers, Path leases) {
    private static final long MIN_SIZE_BYTES = 16 << 20;
    private static final long MIB = 1 << 20;

    /**
     * What is noted beside a disk.
     *
     * @param imageId null if its jobs run in the sandbox
     * @param job the one that has it, or had it last
     */
    record Label(String tenant, long sizeBytes, String imageId, JobKey job) {}

    Path folder() {
        return leases.resolveSibling("disks");
    }

    Optional<Label> label(long diskId) {
        return Disk.load(home(diskId).resolve("label.json"), Label.class);
    }

    /** A disk with a damaged label counts as missing, so that it holds up no other disk or lease. */
    private Optional<Label> readableLabel(long diskId) {
        try {
            return label(diskId);
        } catch (ToolException damaged) {
            return Optional.empty();
        }
    }

    /**
     * Whether a job may have a disk now.
     *
     * @throws InvalidJobException if it never may
     */
    boolean isFree(DiskOrder order, String tenant) {
        Optional<Label> label = label(order.diskId());
        if (label.filter(found -> !found.tenant().equals(tenant)).isPresent()) {
            throw new InvalidJobException("disk " + order.diskId() + " is another tenant's");
        }
        if (order.mustExist() && !isIntact(order.diskId())) {
            throw new InvalidJobException("disk " + order.diskId() + " is no longer on its node");
        }
        return label.filter(this::isAttached).isEmpty();
    }

    /**
     * Gives a free disk to a job, and creates it if need be.
     *
     * @param wanted of an existing disk, only the job counts
     * @param promisedBytes what other leases may write to their own disks
     * @return false while it is being filled from a saved copy
     * @throws InvalidJobException if a new disk could take the space of leases or of other disks, running or stopped
     */
    boolean attach(long diskId, Label wanted, long promisedBytes) {
        Optional<Label> before = label(diskId);
        if (before.isEmpty()) {
            long roomBytes = roomBytes(promisedBytes);
            if (wanted.sizeBytes() < MIN_SIZE_BYTES || wanted.sizeBytes() > roomBytes) {
                throw new InvalidJobException(
                        "a disk of " + wanted.sizeBytes() / MIB + " MiB does not fit: the node takes "
                                + MIN_SIZE_BYTES / MIB + " to " + roomBytes / MIB + " MiB");
            }
        }
        before.ifPresent(label -> containers.stop(label.job()));
        before.filter(old -> old.sizeBytes() < wanted.sizeBytes()).ifPresent(_ -> growBetweenJobs(diskId));
        Label label = label(diskId).orElse(wanted);
        Disk.folder(folder(), "rwx------");
        Disk.save(
                Disk.folder(home(diskId), "rwx------").resolve("label.json"),
                new Label(label.tenant(), label.sizeBytes(), label.imageId(), wanted.job()));
        if (label.imageId() != null && !Files.exists(volume(diskId).image())) {
            containers.pin(pinName(diskId), label.imageId());
        }
        return archives().prepare(diskId);
    }

    private long roomBytes(long promisedBytes) {
        long growthBytes = list().stream()
                .mapToLong(disk -> Math.max(0, disk.sizeBytes() - disk.usedBytes()))
                .sum();
        return Math.max(0, Disk.freeBytes(folder()) - promisedBytes - growthBytes);
    }

    DiskArchives archives() {
        return new DiskArchives(tools, containers, this);
    }

    /** The label changes last, so that a growth that was cut short is repeated, and is not billed. */
    void grow(long diskId, long sizeBytes) {
        Label label = label(diskId).orElseThrow();
        if (sizeBytes <= label.sizeBytes()) {
            return;
        }
        if (sizeBytes - label.sizeBytes() > roomBytes(0)) {
            throw new ToolException(
                    "disk " + diskId + " cannot grow to " + sizeBytes / MIB + " MiB; make room in " + folder());
        }
        volume(diskId).grow(sizeBytes);
        Disk.save(
                home(diskId).resolve("label.json"), new Label(label.tenant(), sizeBytes, label.imageId(), label.job()));
    }

    /** Finishes a growth that the kernel has refused while the disk was mounted. */
    private void growBetweenJobs(long diskId) {
        long fileBytes = volume(diskId).image().toFile().length();
        try {
            if (fileBytes > label(diskId).orElseThrow().sizeBytes()) {
                volume(diskId).unmount();
                grow(diskId, fileBytes);
            }
        } catch (ToolException stillInUse) {
            // The job gets the old size. The agent logs its own tries.
        }
    }

    /** Unmounts a disk, unless the release of its last job's lease is still to do that. */
    void unmountIfIdle(long diskId) {
        readableLabel(diskId)
                .filter(label ->
                        !Disk.exists(leases.resolve(Long.toString(label.job().leaseId()))))
                .ifPresent(_ -> volume(diskId).unmount());
    }

    /** Mounts a disk if need be. Empty if it has been deleted. */
    Optional<Workspace> open(long diskId) {
        return label(diskId).map(label -> {
            LeaseDisk volume = volume(diskId);
            if (!volume.isMounted()) {
                volume.mountLasting(label.sizeBytes());
            }
            int firstId = IdRange.claim(home(diskId), List.of(leases, folder()));
            IdRange ids = new IdRange(firstId + IdRange.IDS, firstId);
            Scratch scratch = new Scratch(tools, volume.folder(), ids.userId() + ":" + ids.userId());
            scratch.create();
            return new Workspace(scratch.work(), scratch.work(), volume.folder().resolve("layer"), ids.userId(), ids);
        });
    }

    /** Unmounts the disks that a lease's jobs had last. */
    void release(long leaseId) {
        ids().stream()
                .filter(id -> readableLabel(id)
                        .filter(label -> label.job().leaseId() == leaseId)
                        .isPresent())
                .forEach(id -> volume(id).unmount());
    }

    /** A label whose file system is gone or emptied is no disk, and must not be billed as one. */
    List<StoredDisk> list() {
        return ids().stream()
                .filter(this::isIntact)
                .flatMap(id -> readableLabel(id).stream()
                        .map(label -> new StoredDisk(
                                id,
                                label.tenant(),
                                new ServerAddress(folder().getParent()).node(),
                                label.sizeBytes(),
                                volume(id).allocatedBytes(),
                                isAttached(label))))
                .toList();
    }

    /** The disks that {@link #list} leaves out. */
    List<Long> remains() {
        return ids().stream().filter(id -> !isIntact(id)).toList();
    }

    private boolean isIntact(long diskId) {
        return readableLabel(diskId)
                .filter(label -> volume(diskId).isIntact(label.sizeBytes())
                        && !archives().isBeingFilled(diskId))
                .isPresent();
    }

    /** @return false while a job runs on it */
    boolean delete(long diskId) {
        Optional<Label> label = readableLabel(diskId);
        if (label.filter(this::isAttached).isPresent()) {
            return false;
        }
        label.ifPresent(found -> containers.stop(found.job()));
        archives().unmount(diskId);
        volume(diskId).unmount();
        if (label.map(found -> found.imageId() != null).orElseGet(containers::isInstalled)
                && Files.exists(containers.store())) {
            containers.unpin(pinName(diskId));
        }
        Disk.delete(volume(diskId).image());
        new Scratch(tools, home(diskId), null).wipe();
        return true;
    }

    boolean isAttached(Label label) {
        JobKey job = label.job();
        return new LocalRun(job, leases.resolve(Long.toString(job.leaseId())).resolve(job.name())).isRunning();
    }

    private List<Long> ids() {
        return Disk.list(folder()).stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> name.matches("-?\\d{1,19}"))
                .map(Long::valueOf)
                .toList();
    }

    private static String pinName(long diskId) {
        return "disk-" + diskId;
    }

    Path home(long diskId) {
        return folder().resolve(Long.toString(diskId));
    }

    private LeaseDisk volume(long diskId) {
        return new LeaseDisk(tools, home(diskId).resolve("files"));
    }
}
