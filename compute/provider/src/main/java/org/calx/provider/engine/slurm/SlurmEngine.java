package org.calx.provider.engine.slurm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.LogFile;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Scratch;
import org.calx.provider.engine.Trial;
import org.calx.provider.engine.local.Sshd;
import org.calx.provider.internal.FolderShelf;

/**
 * Rents out a Slurm partition. A lease is a reservation of cores, an account that caps its GPUs, a borrowed user and a
 * scratch folder. A slot reserves its share of the node's cores.
 */
public final class SlurmEngine implements Engine {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss");

    /** @param jobs Slurm's ids by job name; an empty id marks a submission whose answer may have been lost */
    private record Holding(TenantUser user, boolean sellsCores, List<Slot> slots, Map<String, String> jobs) {}

    private final Tools tools;
    private final Path folder;
    private final SlurmSettings settings;
    private final SlurmNodes partition;
    private final SlurmAdmin admin;
    private final Apptainer apptainer;
    private final SlurmGrace grace;
    private boolean hasOutbound;

    /** @param folder the agent's own, for what it must remember of leases */
    public SlurmEngine(Tools tools, Path folder, SlurmSettings settings) {
        this.tools = tools.with("TZ", "UTC");
        this.folder = folder;
        this.settings = settings;
        admin = new SlurmAdmin(this.tools);
        grace = new SlurmGrace(this.tools, folder);
        apptainer = new Apptainer(tools, folder.toAbsolutePath().normalize().resolveSibling("images"));
        partition = new SlurmNodes(this.tools, settings.partition());
    }

    @Override
    public List<Check> checks() {
        try {
            return SlurmChecks.run(tools, settings, nodes().stream().anyMatch(node -> node.gpus() > 0));
        } catch (ToolException e) {
            String remedy = "run the agent where sinfo works; set SLURM_CONF if slurm.conf is not in its usual place";
            return List.of(Check.require("slurm", false, e.getMessage(), "slurmctld answers", remedy));
        }
    }

    @Override
    public List<Node> nodes() {
        return partition.read();
    }

    @Override
    public void drain(String node, String reason) {
        tools.run("scontrol", "update", "NodeName=" + node, "State=DRAIN", "Reason=calx: " + reason);
    }

    @Override
    public void resume(String node) {
        if (nodes().stream()
                .anyMatch(each -> each.name().equals(node) && each.reason().matches("(drain|down|fail).*"))) {
            tools.run("scontrol", "update", "NodeName=" + node, "State=RESUME");
        }
    }

    @Override
    public void hold(Assignment lease) {
        long leaseId = lease.leaseId();
        Holding holding = holdings().get(leaseId);
        if (holding == null) {
            holding = new Holding(freeUser(), lease.model().equals(Enrolment.CPU), List.of(), new TreeMap<>());
            save(leaseId, holding);
        }
        String name = name(leaseId);
        if (lease.slots().isEmpty()) {
            admin.unreserve(name);
            save(leaseId, new Holding(holding.user(), holding.sellsCores(), List.of(), holding.jobs()));
            return;
        }
        // A second over the lease, so that the agent and not Slurm ends its jobs.
        String end = "EndTime=" + TIME.format(LocalDateTime.ofEpochSecond(lease.endS() + 1, 0, ZoneOffset.UTC));
        partition.forgetHardware();
        SlurmLayout layout = layout(lease);
        if (holding.slots().equals(lease.slots()) && (admin.isReserved(name) || !layout.canReserve())) {
            if (admin.isReserved(name)) {
                tools.run("scontrol", "update", "ReservationName=" + name, end);
            }
            return;
        }
        scratch(leaseId, holding).create();
        int units = lease.slots().stream().mapToInt(Slot::units).sum();
        String cap = "GrpTRES=" + (holding.sellsCores() ? "cpu=" + units * layout.cpusPerCore() : "gres/gpu=" + units);
        admin.manage("add", "account", name);
        admin.manage("add", "user", holding.user().name(), "Account=" + name);
        admin.manage("modify", "account", name, "set", cap);
        admin.unreserve(name);
        if (layout.canReserve()) {
            tools.run(layout.reservation(end), "");
        }
        save(leaseId, new Holding(holding.user(), holding.sellsCores(), lease.slots(), holding.jobs()));
    }

    @Override
    public void hold(Assignment lease, List<Slot> usable) {
        hold(Engine.withSlots(
                lease, usable.stream().filter(slot -> slot.units() > 0).toList()));
    }

    @Override
    public Set<Long> usedByLogins() {
        return admin.leasesWithOwnJobs();
    }

    private TenantUser freeUser() {
        Set<TenantUser> taken = holdings().values().stream().map(Holding::user).collect(Collectors.toSet());
        return TenantUser.pool(tools, settings.tenantGroup()).stream()
                .filter(user -> !taken.contains(user))
                .findFirst()
                .orElseThrow(
                        () -> new ToolException("every user of the group " + settings.tenantGroup() + " has a lease"));
    }

    private SlurmLayout layout(Assignment lease) {
        return new SlurmLayout(lease, settings.partition(), partition, admin);
    }

    @Override
    public Set<Long> held() {
        return holdings().keySet();
    }

    @Override
    public void release(long leaseId) {
        Holding holding = holdings().get(leaseId);
        if (holding == null) {
            return;
        }
        tools.run("scancel", "--user=" + holding.user().name());
        admin.unreserve(name(leaseId));
        if (!tools.run("squeue", "-h", "-u", holding.user().name()).isBlank()) {
            throw new ToolException("jobs of lease " + leaseId + " are still ending");
        }
        admin.manage("delete", "user", holding.user().name());
        admin.manage("delete", "account", name(leaseId));
        apptainer.release(leaseId);
        grace.release(leaseId);
        scratch(leaseId, holding).wipe();
        Disk.delete(folder.resolve(leaseId + ".json"));
    }

    @Override
    public boolean submit(Assignment lease, Job job) {
        return submit(lease, job, null);
    }

    @Override
    public boolean submit(Assignment lease, Job job, String image) {
        Holding holding = holdings().get(lease.leaseId());
        String name = job.key().name();
        String id = holding.jobs().get(name);
        if (id != null && !id.isEmpty()) {
            return true;
        }
        id = id == null ? "" : admin.lostSubmission(job.key());
        if (id.isEmpty()) {
            if (image != null && !fetch(job, image, holding)) {
                return false;
            }
            Scratch scratch = scratch(lease.leaseId(), holding);
            scratch.stage(job);
            if (!Set.copyOf(lease.slots()).equals(Set.copyOf(holding.slots()))) {
                scratch.separate(job.key());
            }
            holding.jobs().put(name, "");
            save(lease.leaseId(), holding);
            id = tenant(lease.leaseId()).sbatch(job.key(), layout(lease).options());
        }
        holding.jobs().put(name, id);
        save(lease.leaseId(), holding);
        // Slurm refuses this once the job has started, when it no longer matters.
        tools.attempt(List.of("scontrol", "update", "JobId=" + id, "Priority=" + job.priority()), "");
        return true;
    }

    /** Whether the image is among the job's files by now. */
    private boolean fetch(Job job, String image, Holding holding) {
        return apptainer.isInstalled() || !Enroot.isInstalled(tools)
                ? apptainer.advance(job, image, inbox(job.key()))
                : new Enroot(tools, holding.user()).advance(apptainer.pull(job.key()), job, image, inbox(job.key()));
    }

    @Override
    public Set<String> features() {
        Set<String> features = new TreeSet<>(
                Set.of(Syncing.FILES, Syncing.RANKS, Syncing.S3, Syncing.VOLUMES, Syncing.PARTS, Drawing.FEATURE));
        if (apptainer.isInstalled() || Enroot.isInstalled(tools)) {
            features.add(Syncing.IMAGE);
        }
        if (hasOutbound) {
            features.add(Syncing.NETWORK);
        }
        if (Sshd.isUsable(tools)) {
            features.add(Syncing.SSH);
        }
        return features;
    }

    /** A step of the oldest running job on its first node; on an idle lease, a job of its own, which later connections join. */
    @Override
    public ProcessBuilder sshd(long leaseId, String publicKey) {
        SlurmTenant tenant = tenant(leaseId);
        Holding holding = holdings().get(leaseId);
        for (String id : tools.run("squeue", "-h", "-t", "R", "-A", name(leaseId), "-S", "i", "-o", "%A")
                .lines()
                .toList()) {
            JobKey job = holding.jobs().keySet().stream()
                    .filter(name -> holding.jobs().get(name).equals(id))
                    .flatMap(name -> JobKey.parse(name).stream())
                    .findFirst()
                    .orElse(null);
            if (job == null || !Trial.isTrial(job)) {
                List<String> step = new ArrayList<>(List.of("--jobid=" + id, "--overlap", "--whole", "--relative=0"));
                if (holding.slots().size() > 1 && !holding.sellsCores()) {
                    // A step would ask for all of the job's GPUs, which its one node does not have.
                    step.add("--gpus=" + firstSlot(holding).units());
                }
                return tenant.sshd(job, step, publicKey);
            }
        }
        Assignment first = new Assignment(
                leaseId,
                "",
                holding.sellsCores() ? Enrolment.CPU : "GPU",
                List.of(firstSlot(holding)),
                0,
                0,
                false,
                Work.Metering.RESERVATION);
        return tenant.sshd(null, layout(first).loginOptions(), publicKey);
    }

    /** In Slurm's order of nodes. */
    private Slot firstSlot(Holding holding) {
        return nodes().stream()
                .flatMap(node ->
                        holding.slots().stream().filter(slot -> slot.node().equals(node.name())))
                .findFirst()
                .orElseThrow(() -> new ToolException("the partition has no node of the lease"));
    }

    private SlurmTenant tenant(long leaseId) {
        Holding holding = Optional.ofNullable(holdings().get(leaseId))
                .orElseThrow(() -> new ToolException("the lease is not set up"));
        return new SlurmTenant(tools, holding.user(), scratch(leaseId, holding));
    }

    @Override
    public Path inbox(JobKey job) {
        return Disk.folder(scratchFolder(job.leaseId()).resolve(job.name()), "rwxr-xr-x");
    }

    @Override
    public ProcessBuilder packer(JobKey job) {
        return tenant(job.leaseId()).packer(job);
    }

    @Override
    public Optional<FolderShelf> shelf(long leaseId) {
        return Optional.of(FolderShelf.beside(scratchFolder(leaseId)));
    }

    @Override
    public void clear(JobKey job) {
        tenant(job.leaseId()).scratch().clear(job);
    }

    @Override
    public void cancel(JobKey job) {
        Holding holding = holdings().get(job.leaseId());
        if (holding != null
                && grace.lasts(
                        job,
                        holding.jobs().getOrDefault(job.name(), ""),
                        holding.slots().size(),
                        Files.exists(scratch(job.leaseId(), holding).files(job).resolve("image.sif")))) {
            return;
        }
        tools.run("scancel", "--account=" + name(job.leaseId()), "--name=" + job.name());
    }

    @Override
    public List<Run> runs() {
        Map<Long, Holding> holdings = holdings();
        Map<String, JobKey> jobs = new TreeMap<>();
        holdings.values().forEach(holding -> holding.jobs().forEach((name, noted) -> {
            JobKey job = JobKey.parse(name).orElseThrow();
            jobs.put(noted.isEmpty() ? admin.lostSubmission(job) : noted, job);
        }));
        jobs.remove("");
        return SlurmAccounting.read(
                        tools, jobs, leaseId -> holdings.get(leaseId).sellsCores())
                .stream()
                .map(grace::correct)
                .toList();
    }

    @Override
    public Optional<Wait> waiting(JobKey job) {
        String id = holdings().get(job.leaseId()).jobs().getOrDefault(job.name(), "");
        if (id.isEmpty()) {
            return apptainer.pull(job).progress().map(text -> new Wait(Wait.Cause.PROGRESS, text));
        }
        return SlurmAccounting.waiting(tools, name(job.leaseId()), id);
    }

    @Override
    public byte[] log(JobKey job, long offset, int maxBytes) {
        return Disk.read(logFile(job).orElseThrow().path(), offset, maxBytes);
    }

    @Override
    public Optional<LogFile> logFile(JobKey job) {
        return Optional.of(new LogFile(new Scratch(tools, scratchFolder(job.leaseId()), null).log(job)));
    }

    /** It only says so to buyers: Slurm's jobs have their nodes' network. */
    @Override
    public void allowOutbound(List<String> blockedNetworks) {
        hasOutbound = true;
    }

    static String name(long leaseId) {
        return "calx-" + leaseId;
    }

    private Path scratchFolder(long leaseId) {
        return settings.scratch().toAbsolutePath().resolve(name(leaseId));
    }

    private Scratch scratch(long leaseId, Holding holding) {
        return new Scratch(
                tools,
                scratchFolder(leaseId),
                holding.user().uid() + ":" + holding.user().gid());
    }

    private Map<Long, Holding> holdings() {
        Map<Long, Holding> holdings = new HashMap<>();
        for (Path file : Disk.list(folder)) {
            String name = file.getFileName().toString();
            if (name.matches("\\d+\\.json")) {
                holdings.put(
                        Long.valueOf(name.replace(".json", "")),
                        Disk.load(file, Holding.class).orElseThrow());
            }
        }
        return holdings;
    }

    private void save(long leaseId, Holding holding) {
        Disk.save(Disk.folder(folder, "rwx------").resolve(leaseId + ".json"), holding);
    }
}
