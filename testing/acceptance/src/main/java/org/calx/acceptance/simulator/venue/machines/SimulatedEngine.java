package org.calx.acceptance.simulator.venue.machines;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Scratch;
import org.calx.provider.internal.PortableDisks;

/** Machines that run {@link Program}s in virtual time. They outlive their agent, and record the {@link Truth}. */
final class SimulatedEngine implements MovingTags {
    private static final int CORES = 96;
    private static final long MEMORY_MIB = 1 << 20;
    private static final long DISK_MIB = 8 << 20;

    final SimulatedGpus gpus;

    private final String name;
    private final List<String> nodes;
    private final Path folder;
    private final World world;
    private final Truth truth = new Truth();
    private final Map<Long, Assignment> held = new TreeMap<>();

    /** The same leases without the GPUs that they have lent to workloads. */
    private final Map<Long, Assignment> usable = new TreeMap<>();

    private final Map<Long, Set<String>> workingFolders = new TreeMap<>();
    private final Map<JobKey, Execution> runs = new LinkedHashMap<>();
    private final Set<String> drained = new HashSet<>();
    private long nowS;
    private long changes;
    private List<Drawing.DrawnSlot> draws = List.of();

    SimulatedEngine(World world, String name, List<String> nodes, Path folder) {
        this.world = world;
        this.name = name;
        this.nodes = nodes;
        this.folder = folder;
        gpus = new SimulatedGpus(name, usable);
    }

    /** What has happened until now. */
    Truth truth() {
        catchUp();
        return truth;
    }

    /** Rises whenever the agent has made the engine do something. */
    long changes() {
        return changes;
    }

    /** The ends of the leases on which something runs. */
    LongStream busyUntilS() {
        return running().mapToLong(run -> held.get(run.key.leaseId()).endS());
    }

    Stream<Execution> running() {
        catchUp();
        return runs.values().stream().filter(Execution::isRunning);
    }

    /** Kills a node's processes, and delivers nothing on it until it is repaired. Its files stay. */
    void fail(String node) {
        running().filter(run -> run.uses(node)).forEach(run -> run.end(Run.State.LOST, nowS));
        truth.downtimes.add(new Truth.Downtime(node, nowS, Long.MAX_VALUE));
    }

    void repair(String node) {
        truth().endDowntimes(node, nowS);
        gpus.repair(node);
    }

    private void catchUp() {
        long fromS = nowS;
        nowS = world.now().getEpochSecond();
        for (Execution run : runs.values()) {
            if (run.dueS <= nowS) {
                run.end(Run.State.EXITED, run.dueS);
            }
            if (held.get(run.key.leaseId()).metering() == Metering.JOB) {
                run.slots.forEach(slot -> deliver(run.key.leaseId(), slot, fromS, Math.min(nowS, run.endS())));
            }
        }
        for (Assignment lease : held.values()) {
            for (Slot slot : lease.slots()) {
                if (lease.metering() == Metering.RESERVATION && !truth.isDown(slot.node())) {
                    deliver(lease.leaseId(), slot, fromS, Math.min(nowS, lease.endS()));
                }
            }
        }
        truth.findWaste(usable.values(), runs.values(), fromS, nowS);
    }

    private void deliver(long leaseId, Slot slot, long fromS, long toS) {
        if (!gpus.hasLostGpu(leaseId)) {
            Stream<Drawing.DrawnSlot> uncounted = draws.stream()
                    .filter(draw -> draw.workloadLeaseId() == leaseId && held.containsKey(draw.leaseId())
                            || draw.leaseId() == leaseId && gpus.hasLostGpu(draw.workloadLeaseId()));
            truth.deliver(leaseId, slot, fromS, toS, uncounted);
        }
    }

    @Override
    public Optional<Set<Long>> holders(String node, String pciBusId) {
        return Optional.of(gpus.holders(node, pciBusId));
    }

    /** Takes what the venue has told the agent about who has the lent GPUs. */
    void onDraws(List<Drawing.DrawnSlot> told) {
        catchUp();
        draws = told;
    }

    /** The GPUs of a held lease that are neither lent nor running anything. */
    int idleUnits(long leaseId) {
        return !usable.containsKey(leaseId)
                ? 0
                : units(usable.get(leaseId))
                        - running()
                                .filter(run -> run.key.leaseId() == leaseId)
                                .mapToInt(Execution::units)
                                .sum();
    }

    private void change() {
        catchUp();
        changes++;
    }

    @Override
    public List<Check> checks() {
        return List.of();
    }

    @Override
    public Set<String> features() {
        return new TreeSet<>(List.of(
                Syncing.FILES,
                Syncing.RANKS,
                Syncing.VOLUMES,
                Syncing.PARTS,
                Syncing.IMAGE,
                Syncing.NETWORK,
                Syncing.DISKS,
                Drawing.FEATURE,
                Drawing.RESIZE,
                Syncing.PORTS));
    }

    @Override
    public List<Node> nodes() {
        return nodes.stream().map(this::node).toList();
    }

    private Node node(String node) {
        Availability working = drained.contains(node) ? Availability.DRAINED : Availability.UP;
        Availability state = truth.isDown(node) && !gpus.hasDriverFault(node) ? Availability.DOWN : working;
        return new Node(
                node,
                SimulatedGpus.PER_NODE,
                CORES,
                MEMORY_MIB,
                state,
                state == Availability.UP ? "" : "a simulated fault");
    }

    @Override
    public long diskMib(String node) {
        return DISK_MIB;
    }

    @Override
    public void drain(String node, String reason) {
        drained.add(node);
    }

    @Override
    public void resume(String node) {
        drained.remove(node);
    }

    @Override
    public void hold(Assignment lease) {
        hold(lease, lease.slots());
    }

    @Override
    public void hold(Assignment lease, List<Slot> slots) {
        Assignment part = Engine.withSlots(lease, slots);
        if (running()
                        .filter(run -> run.key.leaseId() == lease.leaseId())
                        .mapToInt(Execution::units)
                        .sum()
                > units(part)) {
            throw new ToolException("its jobs still have the GPUs");
        }
        for (Slot slot : slots) {
            int taken = usable.values().stream()
                    .filter(other -> other.leaseId() != lease.leaseId())
                    .flatMap(other -> other.slots().stream())
                    .filter(other -> other.node().equals(slot.node()))
                    .mapToInt(Slot::units)
                    .sum();
            if (taken + slot.units() > SimulatedGpus.PER_NODE) {
                throw new ToolException("other leases have the GPUs of " + slot.node());
            }
        }
        held.put(lease.leaseId(), lease);
        Assignment before = usable.put(lease.leaseId(), part);
        if (before == null || !before.slots().equals(slots)) {
            change();
            gpus.onChange(lease.leaseId());
            world.note(name + " holds " + slots + " for lease " + lease.leaseId());
        }
        workingFolders.putIfAbsent(lease.leaseId(), new LinkedHashSet<>());
    }

    @Override
    public Set<Long> held() {
        return new TreeSet<>(held.keySet());
    }

    @Override
    public void release(long leaseId) {
        change();
        runs.keySet().removeIf(key -> key.leaseId() == leaseId);
        world.note(name + " releases lease " + leaseId);
        held.remove(leaseId);
        usable.remove(leaseId);
        gpus.onChange(leaseId);
        Optional.ofNullable(workingFolders.remove(leaseId))
                .filter(files -> !files.isEmpty())
                .ifPresent(files -> truth.wipedFolders.add(new Truth.WipedFolder(leaseId, List.copyOf(files), nowS)));
    }

    @Override
    public boolean submit(Assignment lease, Job job) {
        return start(lease, job, workingFolders.get(lease.leaseId()));
    }

    @Override
    public boolean submit(Assignment lease, Job job, String image, DiskOrder order) {
        Truth.KeptDisk disk = truth().disks.get(order.diskId());
        String node = lease.slots().getFirst().node();
        if (disk == null || !disk.exists()) {
            if (order.mustExist()) {
                throw new InvalidJobException("its disk is missing");
            }
            disk = new Truth.KeptDisk();
            disk.stored = new StoredDisk(order.diskId(), lease.tenant(), node, order.sizeBytes(), 0, false);
            disk.createdS = nowS;
            disk.files.addAll(portable().restored(order.diskId()));
        } else if (!disk.stored.tenant().equals(lease.tenant())
                || !disk.stored.node().equals(node)) {
            throw new InvalidJobException("its disk is another tenant's, or on another node");
        } else if (disk.user.isRunning()) {
            return disk.user.key.equals(job.key());
        }
        if (!start(lease, job, disk.files)) {
            return false;
        }
        disk.user = runs.get(job.key());
        truth.disks.put(order.diskId(), disk);
        return true;
    }

    private boolean start(Assignment part, Job job, Set<String> files) {
        int busy = running()
                .filter(run -> run.key.leaseId() == part.leaseId())
                .mapToInt(Execution::units)
                .sum();
        boolean areNodesUp = part.slots().stream().map(Slot::node).noneMatch(truth::isDown);
        if (areNodesUp && !runs.containsKey(job.key()) && busy + units(part) <= units(usable.get(part.leaseId()))) {
            change();
            Execution run = new Execution(
                    job, part.slots(), nowS, files, folder.resolve(job.key().name()));
            runs.put(job.key(), run);
            if (!run.program.equals(Program.OTHER)) {
                truth.executions.add(run);
                world.note(name + " starts " + run.program.name() + " as " + run.key.name());
            }
        }
        return runs.containsKey(job.key());
    }

    private static int units(Assignment lease) {
        return lease.slots().stream().mapToInt(Slot::units).sum();
    }

    @Override
    public void cancel(JobKey job) {
        change();
        runs.get(job).end(Run.State.CANCELLED, nowS);
        world.note(name + " stops " + job.name());
    }

    @Override
    public List<Run> runs() {
        catchUp();
        return runs.values().stream().map(Execution::accounting).toList();
    }

    @Override
    public byte[] log(JobKey job, long offset, int maxBytes) {
        String log = runs.containsKey(job) ? runs.get(job).log() : "";
        return log.substring(Math.clamp(offset, 0, log.length()), Math.clamp(offset + maxBytes, 0, log.length()))
                .getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Path inbox(JobKey job) {
        change();
        return Disk.folder(folder.resolve(job.name()), "rwx------");
    }

    @Override
    public void clear(JobKey job) {
        change();
        Disk.list(folder.resolve(job.name())).stream()
                .filter(file -> !file.endsWith(Scratch.KEEP))
                .forEach(Disk::delete);
    }

    /** A command for {@link #pack}, which is never really started. */
    @Override
    public ProcessBuilder packer(JobKey job) {
        return new ProcessBuilder(name, job.name());
    }

    /** Prints outputs or a volume. Of a running job it also prints a fingerprint, and nothing that is unchanged. */
    Process pack(List<String> command) {
        catchUp();
        if (SimulatedDisks.PACK.equals(command.get(1))) {
            return new EndedProcess(command.getLast(), "");
        }
        if (command.getLast().startsWith("--folder=")) {
            return new EndedProcess(
                    String.join(
                            "\n",
                            workingFolders.get(
                                    JobKey.parse(command.get(1)).orElseThrow().leaseId())),
                    "");
        }
        Execution run = runs.get(JobKey.parse(command.get(1)).orElseThrow());
        return run.pack(command, nowS);
    }

    @Override
    public List<StoredDisk> disks() {
        return truth.disks.values().stream()
                .filter(Truth.KeptDisk::exists)
                .map(disk -> disk.stored)
                .toList();
    }

    @Override
    public boolean deleteDisk(long diskId) {
        Truth.KeptDisk disk = truth().disks.get(diskId);
        if (!disk.user.isRunning()) {
            disk.deletedS = Math.min(disk.deletedS, nowS);
        }
        return !disk.exists();
    }

    @Override
    public Optional<PortableDisks> portableDisks() {
        return Optional.of(portable());
    }

    private SimulatedDisks portable() {
        return new SimulatedDisks(name, this::truth, folder);
    }
}
