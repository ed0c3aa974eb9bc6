package org.calx.provider.engine.slurm;

import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Scratch;

/**
 * Rents out a Slurm partition. A lease is a reservation of cores, an account that caps its GPUs, a borrowed user and a
 * scratch folder. Slurm cannot reserve GPUs by count, so a slot reserves its share of the node's cores.
 */
public final class SlurmEngine implements Engine {
    /** Argument: the job's files. The folder and the setup are shared, so they run once. */
    private static final String BATCH = """
            #!/bin/sh
            export PATH=/usr/local/bin:/usr/bin:/bin
            [ "$SLURM_JOB_NUM_NODES" -gt 1 ] || exec sh "$1/run.sh" "$1" folder setup command
            sh "$1/run.sh" "$1" folder setup || exit
            exec srun --ntasks="$SLURM_JOB_NUM_NODES" --ntasks-per-node=1 --whole --kill-on-bad-exit sh "$1/run.sh" "$1" command
            """;

    private static final Pattern GPUS = Pattern.compile("(?:^|,)gpu(?::[^:,(]+)?:(\\d+)");
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss");

    /** @param jobs Slurm's ids by job name; an empty id marks a submission whose answer may have been lost */
    private record Holding(TenantUser user, boolean sellsCores, List<Slot> slots, Map<String, String> jobs) {}

    private final Tools tools;
    private final Path folder;
    private final SlurmSettings settings;

    /** @param folder the agent's own, for what it must remember of leases */
    public SlurmEngine(Tools tools, Path folder, SlurmSettings settings) {
        this.tools = tools.with("TZ", "UTC");
        this.folder = folder;
        this.settings = settings;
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
        return tools.run("sinfo", "-h", "-N", "-p", settings.partition(), "-o", "%N|%G|%c|%m|%T|%E")
                .lines()
                .map(line -> line.split("\\|", 6))
                .filter(cells -> cells.length == 6)
                .map(SlurmEngine::node)
                .toList();
    }

    private static Node node(String[] cells) {
        int gpus = GPUS.matcher(cells[1])
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .sum();
        String state = cells[4];
        // A star alone means that the node is late to answer; Slurm still accounts its jobs.
        Availability availability = state.matches("(down|fail|inval|unknown|future).*|drained\\*")
                ? Availability.DOWN
                : state.startsWith("drain") || state.endsWith("*") ? Availability.DRAINED : Availability.UP;
        String reason = availability == Availability.UP ? "" : state + ": " + cells[5];
        return new Node(cells[0], gpus, Integer.parseInt(cells[2]), Long.parseLong(cells[3]), availability, reason);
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
        // A second over the lease, so that the agent and not Slurm ends its jobs.
        String end = "EndTime=" + TIME.format(LocalDateTime.ofEpochSecond(lease.endS() + 1, 0, ZoneOffset.UTC));
        if (holding.slots().equals(lease.slots()) && isReserved(name)) {
            tools.run("scontrol", "update", "ReservationName=" + name, end);
            return;
        }
        scratch(leaseId, holding).create();
        int units = lease.slots().stream().mapToInt(Slot::units).sum();
        String cap = "GrpTRES=" + (holding.sellsCores() ? "cpu=" : "gres/gpu=") + units;
        manage("add", "account", name);
        manage("add", "user", holding.user().name(), "Account=" + name);
        manage("modify", "account", name, "set", cap);
        unreserve(name);
        List<Node> nodes = nodesOf(lease);
        String cores =
                nodes.stream().map(node -> Integer.toString(cores(node, lease))).collect(Collectors.joining(","));
        tools.run(
                "scontrol",
                "create",
                "reservation",
                "ReservationName=" + name,
                "StartTime=now",
                end,
                "Accounts=" + name,
                "Nodes=" + names(nodes),
                "CoreCnt=" + cores);
        save(leaseId, new Holding(holding.user(), holding.sellsCores(), lease.slots(), holding.jobs()));
    }

    private TenantUser freeUser() {
        Set<TenantUser> taken = holdings().values().stream().map(Holding::user).collect(Collectors.toSet());
        return TenantUser.pool(tools, settings.tenantGroup()).stream()
                .filter(user -> !taken.contains(user))
                .findFirst()
                .orElseThrow(
                        () -> new ToolException("every user of the group " + settings.tenantGroup() + " has a lease"));
    }

    /** sacctmgr fails when there is nothing to do, which is success here. */
    private void manage(String... arguments) {
        List<String> command = new ArrayList<>(List.of("sacctmgr", "-i"));
        command.addAll(List.of(arguments));
        Tools.Result result = tools.attempt(command, "");
        String said = (result.text() + result.errors()).strip();
        if (result.status() != 0 && !said.matches("(?is).*(nothing (new )?(added|modified|deleted)|already exist).*")) {
            throw new ToolException(String.join(" ", command) + " failed: " + said);
        }
    }

    private boolean isReserved(String name) {
        return tools.run("scontrol", "-o", "show", "reservation").contains("ReservationName=" + name + " ");
    }

    /** Also ends what the tenant submitted itself. Fails while a job is still ending. */
    private void unreserve(String name) {
        if (isReserved(name)) {
            tools.run("scancel", "--account=" + name);
            tools.run("scontrol", "delete", "ReservationName=" + name);
        }
    }

    /** In Slurm's order, which is the order that it expects core counts in. */
    private List<Node> nodesOf(Assignment lease) {
        List<Node> nodes = nodes().stream()
                .filter(node -> units(node, lease) > 0)
                .filter(node -> node.gpus() > 0 || lease.model().equals(Enrolment.CPU))
                .toList();
        if (nodes.isEmpty() || nodes.size() != lease.slots().size()) {
            throw new ToolException(
                    "the partition " + settings.partition() + " lacks a node of lease " + lease.leaseId());
        }
        return nodes;
    }

    private static int units(Node node, Assignment lease) {
        return lease.slots().stream()
                .filter(slot -> slot.node().equals(node.name()))
                .mapToInt(Slot::units)
                .sum();
    }

    private static int cores(Node node, Assignment lease) {
        int unitCores = lease.model().equals(Enrolment.CPU) ? 1 : Math.max(1, node.cores() / node.gpus());
        return unitCores * units(node, lease);
    }

    private static String names(List<Node> nodes) {
        return nodes.stream().map(Node::name).collect(Collectors.joining(","));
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
        unreserve(name(leaseId));
        if (!tools.run("squeue", "-h", "-u", holding.user().name()).isBlank()) {
            throw new ToolException("jobs of lease " + leaseId + " are still ending");
        }
        manage("delete", "user", holding.user().name());
        manage("delete", "account", name(leaseId));
        scratch(leaseId, holding).wipe();
        Disk.delete(folder.resolve(leaseId + ".json"));
    }

    @Override
    public boolean submit(Assignment lease, Job job) {
        Holding holding = holdings().get(lease.leaseId());
        String name = job.key().name();
        String id = holding.jobs().get(name);
        if (id != null && !id.isEmpty()) {
            return true;
        }
        id = id == null ? "" : lostSubmission(job.key());
        if (id.isEmpty()) {
            Scratch scratch = scratch(lease.leaseId(), holding);
            scratch.stage(job);
            holding.jobs().put(name, "");
            save(lease.leaseId(), holding);
            id = sbatch(lease, job.key(), holding, scratch);
        }
        holding.jobs().put(name, id);
        save(lease.leaseId(), holding);
        // Slurm refuses this once the job has started, when it no longer matters.
        tools.attempt(List.of("scontrol", "update", "JobId=" + id, "Priority=" + job.priority()), "");
        return true;
    }

    /** The id of a job that a killed agent submitted and could not note; empty if there is none. */
    private String lostSubmission(JobKey job) {
        String account = name(job.leaseId());
        String ids = tools.run("squeue", "-h", "-t", "all", "-A", account, "-n", job.name(), "-o", "%A")
                + tools.run(
                        "sacct",
                        "-a",
                        "-X",
                        "-n",
                        "-P",
                        "-S",
                        "now-30days",
                        "-A",
                        account,
                        "--name",
                        job.name(),
                        "-o",
                        "JobIDRaw");
        return ids.lines().findFirst().orElse("").strip();
    }

    private String sbatch(Assignment lease, JobKey job, Holding holding, Scratch scratch) {
        List<Node> nodes = nodesOf(lease);
        List<String> command = new ArrayList<>(holding.user().become());
        String name = name(lease.leaseId());
        long coreMib = nodes.stream()
                .mapToLong(node -> node.memoryMib() / node.cores())
                .min()
                .orElseThrow();
        command.addAll(List.of(
                "sbatch",
                "--parsable",
                "--no-requeue",
                "--export=ALL",
                "--open-mode=append",
                "--job-name=" + job.name(),
                "--account=" + name,
                "--reservation=" + name,
                "--partition=" + settings.partition(),
                "--nodelist=" + names(nodes),
                "--nodes=" + nodes.size(),
                "--mem-per-cpu=" + coreMib,
                "--time=UNLIMITED",
                "--chdir=" + scratch.work(),
                "--output=" + scratch.log(job)));
        int units = lease.slots().stream().mapToInt(Slot::units).sum();
        if (holding.sellsCores()) {
            command.add("--ntasks=" + units);
        } else {
            // A node's reserved cores then limit its GPUs, which keeps the job to slots of unequal size.
            int gpuCores = nodes.stream()
                    .mapToInt(node -> Math.max(1, node.cores() / node.gpus()))
                    .min()
                    .orElseThrow();
            command.addAll(List.of("--gpus=" + units, "--cpus-per-gpu=" + gpuCores));
        }
        Path batch = scratch.files(job).resolve("batch.sh");
        Disk.write(batch, BATCH);
        tools.run("chmod", "644", batch.toString());
        command.addAll(List.of(batch.toString(), scratch.files(job).toString()));
        // The job inherits this environment. Any other --export would make Slurm run a login shell.
        return tools.only("PATH", "SLURM_CONF").run(command, "").strip().split(";")[0];
    }

    @Override
    public void cancel(JobKey job) {
        tools.run("scancel", "--account=" + name(job.leaseId()), "--name=" + job.name());
    }

    @Override
    public List<Run> runs() {
        Map<Long, Holding> holdings = holdings();
        Map<String, JobKey> jobs = new TreeMap<>();
        holdings.values().forEach(holding -> holding.jobs().forEach((name, noted) -> {
            JobKey job = JobKey.parse(name).orElseThrow();
            jobs.put(noted.isEmpty() ? lostSubmission(job) : noted, job);
        }));
        jobs.remove("");
        return SlurmAccounting.read(
                tools, jobs, leaseId -> holdings.get(leaseId).sellsCores());
    }

    @Override
    public byte[] log(JobKey job, long offset, int maxBytes) {
        return Disk.read(new Scratch(tools, scratchFolder(job.leaseId()), null).log(job), offset, maxBytes);
    }

    private static String name(long leaseId) {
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
