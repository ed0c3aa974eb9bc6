package org.calx.provider.engine.local;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Footprint;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.LogFile;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Scratch;
import org.calx.provider.engine.Trial;
import org.calx.provider.engine.local.LastingDisks.Label;
import org.calx.provider.internal.FolderShelf;
import org.calx.provider.internal.PortableDisks;
import org.calx.provider.internal.gpu.GpuControl;

/**
 * Rents out this machine. Each lease gets its own cores, memory limit, user id and scratch file system, and runs each job
 * in a {@link Sandbox}. Without root it has the sandbox alone.
 */
public final class LocalEngine implements Engine {
    /** The name of the only node. A server of a cluster is named by its address instead. */
    public static final String NODE = "local";

    private final Tools tools;
    private final Path folder;
    private final Machine machine;
    private final long diskBytes;
    private final Containers containers;
    private final ImageCache images;
    private final GpuReset reset;
    private final Allocations allocations;
    private final LastingDisks disks;
    private final Ports ports = new Ports();
    private final boolean root = Machine.isRoot();

    /** Null unless jobs may connect to the internet. */
    private List<String> blocked;

    /** @param folder where leases are kept; it is created when the first is held */
    public LocalEngine(Tools tools, Path folder, Machine machine) {
        this(tools, folder, machine, 0);
    }

    /** @param diskBytes shared among leases by their units; 0 to keep their files in memory */
    public LocalEngine(Tools tools, Path folder, Machine machine, long diskBytes) {
        this.diskBytes = LeaseDisk.canUseDisk(tools) ? diskBytes : 0;
        containers = Containers.of(tools, folder.toAbsolutePath().normalize().resolveSibling("images"));
        this.tools = tools;
        this.folder = folder.toAbsolutePath().normalize();
        this.machine = machine;
        disks = new LastingDisks(tools, containers, this.folder);
        images = new ImageCache(tools, containers, diskBytes);
        reset = new GpuReset(tools, machine, this.folder);
        allocations = new Allocations(machine, reset, this.folder, new HashSet<>());
    }

    /** Whether jobs can run at all. */
    public Check sandboxCheck() {
        return LocalChecks.sandbox(tools);
    }

    @Override
    public void allowOutbound(List<String> blockedNetworks) {
        blocked = blockedNetworks == null ? null : List.copyOf(blockedNetworks);
    }

    @Override
    public List<Check> checks() {
        return LocalChecks.all(tools, containers, machine, diskBytes, features());
    }

    @Override
    public Set<String> features() {
        return new LocalFeatures(tools, machine, images, reset, folder).list(diskBytes, blocked != null);
    }

    @Override
    public List<Node> nodes() {
        return List.of(allocations.node());
    }

    /** Its NVIDIA GPUs, if it has any. Internal: not a supported API. */
    public Optional<GpuControl> gpus() {
        GpuControl gpus = new LocalGpus(
                tools, machine, allocations, id -> live(id).findAny().isPresent());
        return Optional.of(gpus).filter(_ -> reset.isAvailable());
    }

    @Override
    public long diskMib(String node) {
        return diskBytes > 0 ? diskBytes >> 20 : machine.memoryMib() / 2;
    }

    @Override
    public void drain(String node, String reason) {
        Disk.write(Disk.folder(folder, "rwx------").resolve("drained"), reason);
    }

    @Override
    public void resume(String node) {
        Disk.delete(folder.resolve("drained"));
        reset.clean(List.copyOf(reset.withheld().keySet()));
    }

    @Override
    public void hold(Assignment lease) {
        hold(lease, lease.slots());
    }

    @Override
    public void hold(Assignment lease, List<Slot> usable) {
        if (machine.gpus().isEmpty() != lease.model().equals(Enrolment.CPU)) {
            throw new ToolException("the lease is of " + lease.model() + ", and the machine has "
                    + machine.gpus().size() + " GPU device files");
        }
        long leaseId = lease.leaseId();
        Holding holding = allocations.follow(Engine.withSlots(lease, usable), () -> live(leaseId));
        // Its files stay when it lends units, and they may be in memory.
        int units = lease.slots().stream().mapToInt(Slot::units).sum();
        long memoryBytes = tenancy(leaseId).memoryBytes(units);
        if (holding.cgroup() != null) {
            List<Integer> cores = machine.coresOf(holding.units());
            holding.cgroup().create(cores, memoryBytes, machine.maxProcesses() * cores.size());
        }
        Scratch scratch = scratch(lease.leaseId());
        if (root) {
            long shareBytes = units == 0 ? Tenancy.ACCESS_BYTES : diskBytes / machine.units() * units;
            new LeaseDisk(tools, scratch.folder()).mountOnce(diskBytes > 0 ? shareBytes : 0, memoryBytes / 2);
        }
        scratch.create();
        new JobNetworks(tools, home(lease.leaseId())).allow(Optional.ofNullable(blocked));
    }

    @Override
    public Set<Long> usedByLogins() {
        return allocations.usedByLogins();
    }

    @Override
    public Optional<Long> cpuMs(JobKey job) {
        return run(job).first().map(CpuTime::ofTreeMs);
    }

    @Internal
    @Override
    public Optional<Footprint> footprint(JobKey job) {
        return run(job).footprint(machine);
    }

    @Override
    public Set<Long> held() {
        return allocations.held();
    }

    @Override
    public void release(long leaseId) {
        Tenancy.idleRun(home(leaseId)).stop();
        holding(leaseId).ifPresent(_ -> tenancy(leaseId).clearAll());
        disks.release(leaseId);
        holding(leaseId).map(Holding::cgroup).ifPresent(Cgroup::remove);
        if (allocations.wasUsed(leaseId)) {
            holding(leaseId).map(Holding::units).ifPresent(reset::clean);
        }
        new JobNetworks(tools, home(leaseId)).closeAll();
        Disk.list(pulls(leaseId)).forEach(pull -> new ImagePull(null, pull).kill());
        if (root) {
            new LeaseDisk(tools, scratch(leaseId).folder()).unmount();
        }
        new Scratch(tools, home(leaseId), null).wipe();
    }

    @Override
    public boolean submit(Assignment lease, Job job) {
        return submit(lease, job, null);
    }

    @Override
    public boolean submit(Assignment lease, Job job, String image) {
        return start(lease, job, image, null);
    }

    @Override
    public boolean submit(Assignment lease, Job job, String image, DiskOrder disk) {
        return root && diskBytes > 0 ? start(lease, job, image, disk) : Engine.super.submit(lease, job, image, disk);
    }

    private boolean start(Assignment lease, Job job, String image, DiskOrder disk) {
        LocalRun run = run(job.key());
        if (run.hasStarted()) {
            return true;
        }
        Tenancy tenancy = tenancy(lease.leaseId());
        List<Integer> all = tenancy.holding().units();
        List<Integer> free = new ArrayList<>(all);
        live(lease.leaseId()).forEach(other -> free.removeAll(other.units().orElse(all)));
        int wanted = Math.min(
                all.size(), lease.slots().stream().mapToInt(Slot::units).sum());
        // Access to a disk's files needs none of the GPUs that may have failed.
        if (!all.isEmpty() && Files.exists(folder.resolve("drained")) || free.size() < wanted) {
            return false;
        }
        if (tenancy.awaitsGpus(free.subList(0, wanted)) || disk != null && !disks.isFree(disk, lease.tenant())) {
            return false;
        }
        Optional<Label> label = disk == null ? Optional.empty() : disks.label(disk.diskId());
        String imageId = label.map(Label::imageId).orElse(null);
        if (label.isEmpty() && image != null) {
            imageId = images.prepare(pulls(lease.leaseId()), lease.tenant(), job, image, run, machine.gpusOf(all))
                    .orElse(null);
            if (imageId == null) {
                return false;
            }
        }
        if (disk != null) {
            long sizeBytes = disk.sizeBytes() > 0 ? disk.sizeBytes() : diskBytes / machine.units() * wanted;
            long promisedBytes = diskBytes / machine.units() * (machine.units() - all.size());
            if (!disks.attach(disk.diskId(), new Label(lease.tenant(), sizeBytes, imageId, job.key()), promisedBytes)) {
                return false;
            }
            run.assignDisk(disk.diskId());
        }
        tenancy.start(job, run, free.subList(0, wanted), imageId);
        return true;
    }

    @Override
    public List<StoredDisk> disks() {
        return disks.list();
    }

    @Override
    public List<Long> diskRemains() {
        return disks.remains();
    }

    @Override
    public Optional<PortableDisks> portableDisks() {
        return Optional.of(disks.archives());
    }

    @Override
    public boolean deleteDisk(long diskId) {
        return disks.delete(diskId);
    }

    @Override
    public SocketChannel connect(JobKey job, int port) throws IOException {
        return ports.connect(run(job), port);
    }

    private Stream<LocalRun> live(long leaseId) {
        return runs(leaseId).stream().filter(run -> !run.hasEnded()).map(run -> run(run.job()));
    }

    private Tenancy tenancy(long leaseId) {
        return new Tenancy(
                tools,
                machine,
                containers,
                home(leaseId),
                holding(leaseId).orElseThrow(() -> new ToolException("the lease is not set up")));
    }

    @Override
    public ProcessBuilder sshd(long leaseId, String publicKey) {
        return tenancy(leaseId)
                .sshd(
                        live(leaseId)
                                .filter(run -> !Trial.isTrial(run.job()))
                                .min(Comparator.comparingLong(run -> run.job().jobId())),
                        publicKey);
    }

    @Override
    public ProcessBuilder sshd(JobKey job, String publicKey) {
        if (!run(job).isRunning()) {
            throw new ToolException("job " + job.jobId() + " is not running");
        }
        return tenancy(job.leaseId()).sshd(Optional.of(run(job)), publicKey);
    }

    private Path pulls(long leaseId) {
        return home(leaseId).resolve("pulls");
    }

    @Override
    public Optional<String> resolveImage(Assignment lease, Job job, String image) {
        return images.fetch(pulls(lease.leaseId()), lease.tenant(), job, image).map(found -> found.pin(image));
    }

    @Override
    public boolean lacksContainer(JobKey job) {
        return run(job).lacksContainer();
    }

    @Override
    public Optional<Wait> waiting(JobKey job) {
        return ImageFetch.progress(pulls(job.leaseId()), job).map(text -> new Wait(Wait.Cause.PROGRESS, text));
    }

    @Override
    public Path inbox(JobKey job) {
        return Disk.folder(scratch(job.leaseId()).files(job), "rwxr-xr-x");
    }

    @Override
    public ProcessBuilder packer(JobKey job) {
        return tenancy(job.leaseId()).packer(run(job));
    }

    @Override
    public Optional<FolderShelf> shelf(long leaseId) {
        Path image = new LeaseDisk(tools, scratch(leaseId).folder()).image();
        Path source = Disk.exists(image) ? image : scratch(leaseId).work();
        return Optional.of(new FolderShelf(source, folder.resolveSibling(FolderShelf.NAME)));
    }

    @Override
    public void clear(JobKey job) {
        holding(job.leaseId()).ifPresent(_ -> tenancy(job.leaseId()).clear(job));
        scratch(job.leaseId()).clear(job);
    }

    @Override
    public void cancel(JobKey job) {
        run(job).cancel(Instant.now().getEpochSecond());
    }

    @Override
    public List<Run> runs() {
        return held().stream().flatMap(leaseId -> runs(leaseId).stream()).toList();
    }

    private List<Run> runs(long leaseId) {
        int units = holding(leaseId).map(holding -> holding.units().size()).orElse(0);
        long nowS = Instant.now().getEpochSecond();
        return Tenancy.attempts(home(leaseId))
                .map(this::run)
                .filter(LocalRun::hasStarted)
                .map(run -> run.read(run.units().map(List::size).orElse(units), nowS))
                .toList();
    }

    @Override
    public byte[] log(JobKey job, long offset, int maxBytes) {
        return Disk.read(logFile(job).orElseThrow().path(), offset, maxBytes);
    }

    @Override
    public Optional<LogFile> logFile(JobKey job) {
        // An older agent's jobs write to the lease's disk.
        Path own = run(job).log();
        return Optional.of(new LogFile(
                run(job).units().isPresent() ? own : scratch(job.leaseId()).log(job)));
    }

    @Override
    public Optional<Set<Long>> holders(String node, String pciBusId) {
        return machine.gpuAt(pciBusId).map(allocations::holders);
    }

    private Path home(long leaseId) {
        return folder.resolve(Long.toString(leaseId));
    }

    private Optional<Holding> holding(long leaseId) {
        return allocations.of(leaseId);
    }

    private LocalRun run(JobKey job) {
        return new LocalRun(job, home(job.leaseId()).resolve(job.name()));
    }

    private Scratch scratch(long leaseId) {
        String owner =
                holding(leaseId).map(Holding::uid).map(uid -> uid + ":" + uid).orElse(null);
        return new Scratch(tools, home(leaseId).resolve("scratch"), owner);
    }
}
