package org.calx.provider.agent;

import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.calx.grid.api.internal.Sizing;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.NodeSpec;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.internal.GpuHealth.GpuRecovery;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;
import org.calx.grid.protocol.internal.GpuHealth.NodeGpus;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.internal.network.ServerAddress;

/** The agent's work on nodes: it registers them, watches them, drains the failed ones and reports their health. */
final class Nodes implements Meter.Power {
    private static final System.Logger LOG = System.getLogger(Nodes.class.getName());
    private static final long INVENTORY_S = 600;

    /** A hung tool holds up the agent's cycle for its whole timeout, so it is called less often. */
    private static final long HUNG_RETRY_S = 120;

    private final Engine engine;
    private final String localNode;
    private final Probe probe;
    private final Journal journal;
    private final Path resumeRequests;
    private final int heartbeatS;
    private final Map<String, Reading> readings = new HashMap<>();
    private final Map<String, NodeSpec> registered = new HashMap<>();
    private Map<String, NodeHealth> health = Map.of();
    private List<String> voided = List.of();
    private Set<String> occupied = Set.of();
    private Set<JobKey> failedJobs = Set.of();
    private final GradedGpus graded;
    private Map<String, String> changedGpus = Map.of();
    private final Map<String, Sizing.NodePlatform> platforms = new HashMap<>();
    private final Map<String, NodeGpus> reportedGpus = new HashMap<>();
    private final Heartbeats heartbeats = new Heartbeats();
    private final GpuCare care;
    private String trialFailure;

    /** The last time at which the GPUs were known to have no new fault. One that is found later counts from then. */
    private long checkedS;

    /** When the last watch ended. */
    private long watchedS;

    private long hungRetryS;
    private boolean isSampleDue;

    /** When the tools were last read. */
    private long sampledS;

    private long readS;
    private long reportedS;
    private long inventoryS;

    Nodes(Engine engine, Probe probe, Journal journal, Path folder, int heartbeatS) {
        this.engine = engine;
        localNode = new ServerAddress(folder).node();
        this.probe = probe;
        this.journal = journal;
        this.resumeRequests = resumeRequests(folder);
        this.heartbeatS = heartbeatS;
        graded = new GradedGpus(folder);
        care = new GpuCare(engine);
        // A node that fails its scan before the first cycle must still be reported, with the reason.
        graded.counts().forEach((node, count) -> journal.units().putIfAbsent(node, new Journal.Units(count, true)));
    }

    /** A file in this folder asks the agent to resume the node of its name. */
    static Path resumeRequests(Path folder) {
        return folder.resolve("resume");
    }

    GpuCare care() {
        return care;
    }

    Heartbeats heartbeats() {
        return heartbeats;
    }

    /** Whether the agent's own machine has a fault that would fail a trial. */
    boolean hasLocalFault() {
        return engine instanceof LocalEngine
                && journal.watch().of(localNode).faults.stream()
                        .anyMatch(fault -> fault.problem().recovery() != GpuRecovery.WHEN_NORMAL);
    }

    /** From when a fault counts that the last watch has found. */
    long checkedS() {
        return checkedS;
    }

    /** Counts the time that a simulation or a rehearsal has skipped as checked. */
    void onSkip(long nowS) {
        checkedS = Math.max(checkedS, Math.min(nowS - heartbeatS, care.pendingSinceS()));
    }

    /** Takes the nodes that have failed a check of their grade. */
    void setVoided(List<String> names) {
        names.stream()
                .filter(name -> !voided.contains(name))
                .forEach(name -> LOG.log(
                        Level.WARNING,
                        "node " + name + " failed a check, and is not offered until it is measured again"));
        voided = names;
    }

    /** Whether a node must be measured again. */
    boolean hasVoided() {
        return !voided.isEmpty() || !changedGpus.isEmpty();
    }

    /** The latest telemetry, by node. */
    Map<String, Reading> readings() {
        return readings;
    }

    /** Makes the next cycle register new grades. */
    void forgetInventory() {
        inventoryS = 0;
    }

    /** Keeps all nodes from new leases. @param reason null once a trial job has passed */
    void setTrialFailure(String reason) {
        trialFailure = reason;
        readS = 0;
    }

    /** Keeps the nodes from new leases on which an ended lease still has undelivered outputs. */
    void setOccupied(Set<String> names) {
        readS = names.equals(occupied) ? readS : 0;
        occupied = names;
    }

    /** Makes the next watch read the tools and probe the GPUs if a job has newly failed, since a GPU may be the cause. */
    void onRuns(List<Run> runs, long nowS) {
        Set<JobKey> failed = runs.stream()
                .filter(run -> run.state() == Run.State.EXITED && run.exitCode() != 0)
                .map(Run::job)
                .collect(Collectors.toSet());
        readS = failedJobs.containsAll(failed) ? readS : 0;
        failed.stream().filter(job -> !failedJobs.contains(job)).forEach(job -> care.doubt(job.leaseId(), nowS));
        failedJobs = failed;
    }

    /** Whether a job has failed, and it is not yet known whether its GPUs are the cause. */
    boolean isInDoubt(JobKey job) {
        return failedJobs.contains(job) && care.isPending(job.leaseId(), watchedS);
    }

    /** Registers new nodes and renewed grades. */
    void register(Link link, long nowS) {
        if (nowS - inventoryS < INVENTORY_S || care.isClearing()) {
            return;
        }
        List<NodeSpec> specs = engine.nodes().stream()
                .flatMap(node -> Inventory.of(node, probe, journal.clock().localS(nowS)).spec().stream())
                .toList();
        Map<String, String> changes = graded.changes(specs);
        readS = changes.equals(changedGpus) ? readS : 0;
        changedGpus = changes;
        List<NodeSpec> changed = specs.stream()
                .filter(spec -> !spec.equals(registered.get(spec.name())) && !changes.containsKey(spec.name()))
                .toList();
        Map<String, String> rejected = new HashMap<>();
        link.register(changed).forEach(rejection -> rejected.put(rejection.name(), rejection.reason()));
        rejected.forEach((node, reason) -> LOG.log(Level.WARNING, "node " + node + " is not offered: " + reason));
        changed.stream().filter(spec -> !rejected.containsKey(spec.name())).forEach(spec -> {
            registered.put(spec.name(), spec);
            journal.units()
                    .put(
                            spec.name(),
                            new Journal.Units(spec.units(), !spec.model().equals(Enrolment.CPU)));
        });
        link.reportShares(engine.nodes().stream()
                .filter(node -> registered.containsKey(node.name()))
                .map(this::share)
                .toList());
        graded.remember(List.copyOf(registered.values()));
        platforms.clear();
        reportedGpus.clear();
        inventoryS = nowS;
    }

    /** Every engine gives a lease the same share of its node's cores and memory as of its GPUs. */
    private Sizing.NodeShare share(Engine.Node node) {
        int units = registered.get(node.name()).units();
        return new Sizing.NodeShare(
                node.name(), node.cores() / units, node.memoryMib() / units, engine.diskMib(node.name()) / units);
    }

    /** Asks the engine in every cycle while it holds leases, and the tools once in each heartbeat. */
    void watch(LongSupplier venueS) {
        long nowS = venueS.getAsLong();
        long knownS = sampledS == 0 ? nowS - Meter.MAX_UNWATCHED_S : Math.min(sampledS, care.pendingSinceS());
        checkedS = Math.min(nowS, Math.max(checkedS, knownS));
        dismissRepaired(nowS);
        if (readings.entrySet().stream().anyMatch(each -> probe.isOutdated(each.getKey(), each.getValue()))) {
            readS = 0;
        }
        if (nowS - readS >= heartbeatS) {
            readS = nowS;
            isSampleDue = true;
        } else if (journal.leases().isEmpty()
                && health.size() == journal.units().size()
                && !(engine instanceof LocalEngine)) {
            return;
        }
        if (isSampleDue && !care.isClearing() && nowS >= hungRetryS) {
            readings.clear();
            sampledS = nowS;
            isSampleDue = false;
        }
        Map<String, Engine.Node> nodes = new HashMap<>();
        try {
            engine.nodes().forEach(node -> nodes.put(node.name(), node));
        } catch (ToolException e) {
            heartbeats.forget();
            throw e;
        }
        // A node can fail while the engine answers, and its time until then was delivered.
        watchedS = venueS.getAsLong();
        Map<String, NodeHealth> now = new TreeMap<>();
        journal.units()
                .forEach((name, units) -> now.put(
                        name,
                        judge(
                                nodes.getOrDefault(
                                        name,
                                        new Engine.Node(
                                                name, 0, 0, 0, Engine.Availability.DOWN, "it has left the engine")),
                                units,
                                watchedS)));
        health = now;
    }

    /** Dismisses the Xids of GPUs that have been reset, and of nodes that the provider has resumed. */
    private void dismissRepaired(long nowS) {
        Set<String> reset = care.takeResets();
        if (!reset.isEmpty()) {
            readings.forEach(
                    (node, reading) -> journal.watch().dismiss(node, reading, xid -> PciAddress.find(xid.pciBusId())
                            .filter(reset::contains)
                            .isPresent()));
            readS = 0;
        }
        for (Path request : Disk.list(resumeRequests)) {
            String node = request.getFileName().toString();
            Disk.delete(request);
            journal.watch().dismiss(node, probe.read(node, journal.clock().localS(nowS)), _ -> true);
            journal.watch().of(node).resume();
            engine.resume(node);
            hungRetryS = 0;
            readS = 0;
            inventoryS = 0;
        }
    }

    private NodeHealth judge(Engine.Node node, Journal.Units units, long nowS) {
        NodeWatch watch = journal.watch();
        GpuLedger ledger = watch.of(node.name());
        int soldGpus = units.gpus() ? units.count() : 0;
        Reading reading = readings.get(node.name());
        if (reading == null) {
            reading = probe.read(node.name(), journal.clock().localS(nowS));
            readings.put(node.name(), reading);
            hungRetryS = reading.driverFault() != null && reading.gpus().size() < soldGpus ? nowS + HUNG_RETRY_S : 0;
            ledger.observe(node, soldGpus, reading, watch.openXids(node.name(), reading), care.uncleared(), nowS);
        }
        care.advance(ledger, nowS);
        NodeHealth judged = watch.judge(
                node, reading, soldGpus, gpu -> engine.holders(node.name(), gpu).isPresent(), nowS);
        if (trialFailure != null && judged.state() == NodeState.HEALTHY) {
            judged = NodeHealth.of(node.name(), NodeState.DRAINING, NodeWatch.brief(trialFailure));
        }
        if (changedGpus.containsKey(node.name()) && judged.state() == NodeState.HEALTHY) {
            judged = NodeHealth.of(node.name(), NodeState.DRAINING, changedGpus.get(node.name()));
        }
        if (occupied.contains(node.name()) && judged.state() == NodeState.HEALTHY) {
            judged = NodeHealth.of(
                    node.name(), NodeState.DRAINING, "it keeps undelivered outputs; see calx provider output list");
        }
        boolean failed = judged.state() == NodeState.FAILED;
        if (failed && node.availability() != Engine.Availability.DOWN) {
            journal.meter().failSince(node.name(), journal.leases().values(), checkedS, nowS);
        }
        journal.meter().health(node.name(), failed, nowS);
        NodeHealth before = health.get(node.name());
        NodeState state = judged.state();
        if (before == null || before.state() != state) {
            reportedS = 0;
            judged.reason()
                    .ifPresent(
                            reason -> LOG.log(Level.WARNING, "node " + node.name() + " is " + state + ": " + reason));
        }
        follow(node, ledger, judged);
        return judged;
    }

    /** Drains a failed node in its engine, and undoes that after the repair. */
    private void follow(Engine.Node node, GpuLedger ledger, NodeHealth judged) {
        boolean failed = judged.state() == NodeState.FAILED;
        try {
            if (failed && node.availability() == Engine.Availability.UP) {
                ledger.drainedByAgent = true;
                engine.drain(node.name(), judged.reason().orElse("failed"));
            } else if (!failed && ledger.drainedByAgent) {
                engine.resume(node.name());
                ledger.drainedByAgent = false;
                inventoryS = 0;
            }
        } catch (ToolException e) {
            // The venue must still learn of the node's state.
            LOG.log(Level.WARNING, "cannot drain or resume " + node.name() + ": " + e.getMessage());
        }
    }

    /** The fault of each lease that has an unusable GPU on a node that otherwise works. */
    Map<Long, String> leaseFaults() {
        Map<Long, String> faults = new TreeMap<>();
        journal.watch().ledgers().forEach((node, ledger) -> {
            for (GpuFault fault : ledger.faults) {
                if (fault.state(watchedS) == GpuState.UNUSABLE
                        && !journal.meter().isFailed(node)) {
                    String reason =
                            "GPU " + fault.gpu() + ": " + fault.problem().cause();
                    engine.holders(node, fault.gpu())
                            .orElse(Set.of())
                            .forEach(leaseId -> faults.putIfAbsent(leaseId, reason));
                }
            }
        });
        return faults;
    }

    /** Sends fresh readings, and a change of state at once. A silent engine thus makes the cluster silent. */
    void report(Link link) {
        List<NodeGpus> changed = health.keySet().stream()
                .filter(node -> journal.units().get(node).gpus())
                .map(node -> new NodeGpus(
                        node, care.check(), journal.watch().of(node).statuses(watchedS)))
                .filter(gpus -> !gpus.equals(reportedGpus.get(gpus.node())))
                .toList();
        link.reportGpus(changed);
        changed.forEach(gpus -> reportedGpus.put(gpus.node(), gpus));
        if (reportedS != readS) {
            reportPlatforms(link);
            heartbeats.send(link, List.copyOf(health.values()));
            reportedS = readS;
        }
    }

    /** A node whose tools do not answer keeps its last platform. */
    private void reportPlatforms(Link link) {
        List<Sizing.NodePlatform> changed = health.keySet().stream()
                .filter(node -> registered.containsKey(node)
                        && readings.containsKey(node)
                        && (!journal.units().get(node).gpus()
                                || !readings.get(node).gpus().isEmpty()))
                .map(node -> new Sizing.NodePlatform(
                        node, readings.get(node).vendor(), readings.get(node).driver(), probe.processor(node)))
                .filter(platform -> !platform.equals(platforms.get(platform.node())))
                .toList();
        link.reportPlatforms(changed);
        changed.forEach(platform -> platforms.put(platform.node(), platform));
    }

    @Override
    public Optional<Double> unitW(String node) {
        return Optional.ofNullable(health.get(node))
                .flatMap(NodeHealth::powerW)
                .map(powerW -> (double) powerW / journal.units().get(node).count());
    }
}
