package org.calx.provider.internal.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.Tools;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.InvalidJobException;
import org.calx.provider.engine.Job;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.LogFile;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.Scratch;
import org.calx.provider.internal.challenge.Prover;
import org.calx.provider.internal.network.PrivateNetwork;

/** Rents out several servers. Every node of a job gets its files, and their outputs are joined. A lease runs one job at a time. */
public final class ClusterEngine implements Engine {
    private static final String GANG = "gang.json";

    private final Tools tools;
    private final Path folder;
    private final Placements placements;
    private final Map<String, Server> servers = new TreeMap<>();
    private final Map<JobKey, List<Future<?>>> copies = new HashMap<>();
    private ClusterSettings settings;
    /** Null unless jobs may connect to the internet. */
    private List<String> blocked;

    /** An engine that keeps its leases in this folder. */
    public ClusterEngine(Tools tools, Path folder, ClusterSettings settings) {
        this.tools = tools;
        this.folder = folder;
        placements = new Placements(folder.resolve("placements"));
        follow(settings);
    }

    /** Takes over another list of servers, and returns whether anything has changed. Jobs on the servers that stay run on. */
    public boolean follow(ClusterSettings next) {
        if (next.equals(settings)) {
            return false;
        }
        settings = next;
        for (Server server : List.copyOf(servers.values())) {
            if (!next.servers().contains(server.address)) {
                servers.remove(server.name).close();
            }
        }
        next.servers().stream()
                .map(address -> new Server(address, next.keyFile()))
                .forEach(server -> servers.putIfAbsent(server.name, server));
        return true;
    }

    /** Whether a server has a part of a lease. */
    public boolean isRented(String node) {
        return held().stream().anyMatch(leaseId -> placements.isWanted(server(node), leaseId));
    }

    /** A node's hardware. Its methods fail while the server does not answer. */
    public ServerHardware hardware(String node) {
        return server(node).hardware;
    }

    /** Each node's prover, by the node's name. */
    public Map<String, Prover> provers() {
        return servers.values().stream().collect(Collectors.toMap(server -> server.name, server -> server.prover));
    }

    @Override
    public List<Check> checks() {
        List<Check> checks = new ArrayList<>();
        for (Node node : nodes()) {
            boolean answers = server(node.name()).answers();
            checks.add(Check.advise(
                    node.name() + " server",
                    answers,
                    answers ? "it answers" : node.reason(),
                    "it answers",
                    "run calx provider serve on it, with the same key"));
            if (answers) {
                server(node.name())
                        .jobs
                        .checks(blocked)
                        .forEach(check -> checks.add(new Check(
                                check.name() + " on " + node.name(),
                                check.status(),
                                check.found(),
                                check.required(),
                                check.remedy())));
            }
        }
        return checks;
    }

    @Override
    public Set<String> features() {
        Set<String> features = new HashSet<>(settings.features());
        if (blocked != null) {
            features.add(Syncing.NETWORK);
        }
        return features;
    }

    @Override
    public void allowOutbound(List<String> blockedNetworks) {
        blocked = List.copyOf(blockedNetworks);
    }

    @Override
    public List<Node> nodes() {
        servers.values().forEach(server -> server.refresh(settings.headId()));
        return servers.values().stream()
                .map(server -> server.node(settings.features()))
                .toList();
    }

    @Override
    public long diskMib(String node) {
        return server(node).state().diskMib();
    }

    @Override
    public void drain(String node, String reason) {
        server(node).engine.drain(node, reason);
    }

    @Override
    public void resume(String node) {
        server(node).engine.resume(node);
    }

    @Override
    public void hold(Assignment lease) {
        Disk.folder(home(lease.leaseId()), "rwx------");
        // A tenant that could reach any address of a server could send packets into the networks of other jobs.
        List<String> closed = blocked == null
                ? null
                : Stream.concat(
                                blocked.stream(),
                                servers.values().stream().flatMap(server -> server.state().networks().stream()))
                        .distinct()
                        .toList();
        for (Slot slot : lease.slots()) {
            placements.hold(server(slot.node()), Engine.withSlots(lease, List.of(slot)), closed);
        }
        servers.values().stream()
                .filter(server -> !nodesOf(lease).contains(server.name))
                .forEach(server -> placements.release(server, lease.leaseId()));
    }

    @Override
    public Set<Long> held() {
        return Placements.leasesIn(folder);
    }

    @Override
    public void release(long leaseId) {
        servers.values().forEach(server -> placements.release(server, leaseId));
        copies.keySet().removeIf(job -> job.leaseId() == leaseId);
        new Scratch(tools, home(leaseId), null).wipe();
    }

    @Override
    public boolean submit(Assignment lease, Job job) {
        return submit(lease, job, null);
    }

    @Override
    public boolean submit(Assignment lease, Job job, String image) {
        if (gang(job.key()).isPresent()) {
            return true;
        }
        List<String> nodes = nodesOf(lease);
        if (gangs(lease.leaseId()).anyMatch(other -> !other.hasEnded) || !distribute(job, nodes)) {
            return false;
        }
        int port = ClusterSettings.address(settings.servers().getFirst()).getPort();
        int networkId = networkId(job.key());
        Gang gang = new Gang();
        boolean hasAll = true;
        for (String node : nodes) {
            hasAll &= server(node)
                    .jobs
                    .start(job.order(), image, new PrivateNetwork(networkId, port, nodes, nodes.indexOf(node)));
            gang.logOffsets.put(node, 0L);
        }
        if (hasAll) {
            gang.job = job.key();
            gang.units = lease.slots().stream().mapToInt(Slot::units).sum();
            gang.seenS = Environment.now().getEpochSecond();
            save(gang);
            new Scratch(tools, inbox(job.key()), null).wipe();
        }
        return hasAll;
    }

    private int networkId(JobKey job) {
        Path file = home(job).resolve("network-id.json");
        if (!Disk.exists(file)) {
            Disk.save(file, Environment.secureRandom().nextInt(1, PrivateNetwork.MAX_ID));
        }
        return Disk.load(file, Integer.class).orElseThrow();
    }

    /** Copies a job's files to its nodes in the background, and returns whether all have them. */
    private boolean distribute(Job job, List<String> nodes) {
        Path inbox = inbox(job.key());
        List<Future<?>> tasks = copies.computeIfAbsent(job.key(), _ -> nodes.stream()
                .<Future<?>>map(node -> {
                    FutureTask<?> task = new FutureTask<>(
                            new InboxCopy(new Server(server(node).address, settings.keyFile()), job, inbox));
                    Wire.inBackground(task);
                    return task;
                })
                .toList());
        if (!tasks.stream().allMatch(Future::isDone)) {
            return false;
        }
        for (Future<?> task : tasks) {
            if (task.state() == Future.State.FAILED) {
                copies.remove(job.key());
                throw task.exceptionNow() instanceof InvalidJobException e
                        ? e
                        : new ToolException("cannot copy the job's files: "
                                + task.exceptionNow().getMessage());
            }
        }
        return true;
    }

    @Override
    public void cancel(JobKey job) {
        gang(job).ifPresent(gang -> {
            gang.stop(Run.State.CANCELLED, 0);
            save(gang);
        });
    }

    @Override
    public List<Run> runs() {
        for (Server server : servers.values()) {
            server.refresh(settings.headId());
            placements.releaseOld(server);
        }
        List<Gang> gangs = held().stream().flatMap(this::gangs).toList();
        for (Gang gang : gangs) {
            if (!gang.hasEnded) {
                LogFile log = logFile(gang.job).orElseThrow();
                gang.advance(this::server, log.path());
                log.punch(tools);
                save(gang);
            }
        }
        // The agent keeps the working folder of a job's first run in this list, which must be the latest.
        return gangs.stream()
                .map(Gang::run)
                .sorted(Comparator.comparingInt(run -> -run.job().attempt()))
                .toList();
    }

    @Override
    public Optional<Wait> waiting(JobKey job) {
        return Optional.of(new Wait(Wait.Cause.PROGRESS, "its nodes are being prepared"));
    }

    @Override
    public boolean lacksContainer(JobKey job) {
        return gang(job).filter(gang -> gang.startS == null).isPresent();
    }

    @Override
    public byte[] log(JobKey job, long offset, int maxBytes) {
        return Disk.read(logFile(job).orElseThrow().path(), offset, maxBytes);
    }

    @Override
    public Optional<LogFile> logFile(JobKey job) {
        return Optional.of(new LogFile(home(job).resolve("log")));
    }

    @Override
    public Path inbox(JobKey job) {
        return Disk.folder(home(job).resolve("inbox"), "rwx------");
    }

    @Override
    public ProcessBuilder packer(JobKey job) {
        Gang gang = gang(job).orElseThrow(() -> new ToolException(job.name() + " has not started"));
        List<Server> ranks =
                gang.logOffsets.keySet().stream().sorted().map(this::server).toList();
        // The results of a job that has finished are worth waiting for. An interrupted one must start again.
        RemotePacker.Ending ending = RemotePacker.Ending.OTHER;
        if (gang.outcome == Run.State.EXITED) {
            ending = gang.exitCode == 0 ? RemotePacker.Ending.SUCCEEDED : ending;
        } else if (ranks.getFirst().isDown()) {
            return RemotePacker.ofLostNode(0);
        } else if (gang.outcome == Run.State.LOST || ranks.stream().anyMatch(Server::isDown)) {
            ending = RemotePacker.Ending.LOST_NODE;
        }
        return RemotePacker.of(ranks, settings.keyFile(), job, ending);
    }

    @Override
    public void clear(JobKey job) {
        servers.values().stream()
                .filter(server -> server.answers() && placements.isWanted(server, job.leaseId()))
                .forEach(server -> server.engine.clear(job));
    }

    private static List<String> nodesOf(Assignment lease) {
        return lease.slots().stream().map(Slot::node).sorted().toList();
    }

    private Server server(String node) {
        return servers.containsKey(node) ? servers.get(node) : Server.departed(node, settings.keyFile());
    }

    private Stream<Gang> gangs(long leaseId) {
        return Disk.list(home(leaseId)).stream().flatMap(job -> Disk.load(job.resolve(GANG), Gang.class).stream());
    }

    private Optional<Gang> gang(JobKey job) {
        return Disk.load(home(job).resolve(GANG), Gang.class);
    }

    private void save(Gang gang) {
        Disk.save(home(gang.job).resolve(GANG), gang);
    }

    private Path home(long leaseId) {
        return folder.resolve(Long.toString(leaseId));
    }

    private Path home(JobKey job) {
        return home(job.leaseId()).resolve(job.name());
    }
}
