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
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.JobKey;
import org.calx.provider.engine.Run;

/** The agent's work on nodes: it registers them, watches them, drains the failed ones and reports their health. */
final class Nodes implements Meter.Power {
    private static final System.Logger LOG = System.getLogger(Nodes.class.getName());
    private static final long INVENTORY_S = 600;

    private final Engine engine;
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
    private String trialFailure;
    private long readS;
    private long reportedS;
    private long inventoryS;

    Nodes(Engine engine, Probe probe, Journal journal, Path folder, int heartbeatS) {
        this.engine = engine;
        this.probe = probe;
        this.journal = journal;
        this.resumeRequests = resumeRequests(folder);
        this.heartbeatS = heartbeatS;
        graded = new GradedGpus(folder);
        // A node that fails its scan before the first cycle must still be reported, with the reason.
        graded.counts().forEach((node, count) -> journal.units().putIfAbsent(node, new Journal.Units(count, true)));
    }

    /** A file in this folder asks the agent to resume the node of its name. */
    static Path resumeRequests(Path folder) {
        return folder.resolve("resume");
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

    /** Makes the next watch read the tools if a job has newly failed, since a GPU may be the cause. */
    void onRuns(List<Run> runs) {
        Set<JobKey> failed = runs.stream()
                .filter(run -> run.state() == Run.State.EXITED && run.exitCode() != 0)
                .map(Run::job)
                .collect(Collectors.toSet());
        readS = failedJobs.containsAll(failed) ? readS : 0;
        failedJobs = failed;
    }

    /** Registers new nodes and renewed grades. */
    void register(Link link, long nowS) {
        if (nowS - inventoryS < INVENTORY_S) {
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
        for (Path request : Disk.list(resumeRequests)) {
            Disk.delete(request);
            engine.resume(request.getFileName().toString());
            journal.watch().resume(request.getFileName().toString());
            readings.clear();
            readS = 0;
            inventoryS = 0;
        }
        if (nowS - readS >= heartbeatS) {
            // A hung tool holds up the agent for its whole timeout, and its node stays failed until it is resumed.
            readings.entrySet()
                    .removeIf(reading -> reading.getValue().driverFault() == null
                            || !journal.watch().faults().containsKey(reading.getKey()));
            readS = nowS;
        } else if (journal.leases().isEmpty()
                && health.size() == journal.units().size()) {
            return;
        }
        Map<String, Engine.Node> nodes = new HashMap<>();
        engine.nodes().forEach(node -> nodes.put(node.name(), node));
        // A node can fail while the engine answers, and its time until then was delivered.
        long answeredS = venueS.getAsLong();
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
                                answeredS)));
        health = now;
    }

    private NodeHealth judge(Engine.Node node, Journal.Units units, long nowS) {
        Reading reading = readings.computeIfAbsent(
                node.name(), name -> probe.read(name, journal.clock().localS(nowS)));
        NodeHealth judged = journal.watch()
                .judge(node, reading, units.gpus() ? units.count() : 0, busId -> engine.holders(node.name(), busId)
                        .isPresent());
        if (trialFailure != null && judged.state() == NodeState.HEALTHY) {
            judged = NodeHealth.of(
                    node.name(),
                    NodeState.DRAINING,
                    trialFailure.substring(0, Math.min(trialFailure.length(), NodeWatch.MAX_REASON)));
        }
        if (changedGpus.containsKey(node.name()) && judged.state() == NodeState.HEALTHY) {
            judged = NodeHealth.of(node.name(), NodeState.DRAINING, changedGpus.get(node.name()));
        }
        if (occupied.contains(node.name()) && judged.state() == NodeState.HEALTHY) {
            judged = NodeHealth.of(
                    node.name(), NodeState.DRAINING, "it keeps undelivered outputs; see calx provider output list");
        }
        boolean failed = judged.state() == NodeState.FAILED;
        journal.meter().health(node.name(), failed, nowS);
        NodeHealth before = health.get(node.name());
        NodeState state = judged.state();
        if (before == null || before.state() != state) {
            reportedS = 0;
            judged.reason()
                    .ifPresent(
                            reason -> LOG.log(Level.WARNING, "node " + node.name() + " is " + state + ": " + reason));
        }
        if (failed && node.availability() == Engine.Availability.UP) {
            try {
                engine.drain(node.name(), judged.reason().orElse("failed"));
            } catch (ToolException e) {
                // The venue must still learn of the failure.
                LOG.log(Level.WARNING, "cannot drain " + node.name() + ": " + e.getMessage());
            }
        }
        return judged;
    }

    /** The fault of each lease that has a faulty GPU on a node that otherwise works. */
    Map<Long, String> leaseFaults() {
        Map<Long, String> faults = new HashMap<>();
        journal.watch()
                .gpuFaults()
                .forEach((node, gpus) -> gpus.forEach((busId, reason) ->
                        engine.holders(node, busId).orElse(Set.of()).forEach(leaseId -> faults.put(leaseId, reason))));
        return faults;
    }

    /** Sends fresh readings, and a change of state at once. A silent engine thus makes the cluster silent. */
    void report(Link link) {
        if (reportedS != readS) {
            reportPlatforms(link);
            link.heartbeat(List.copyOf(health.values()));
            reportedS = readS;
        }
    }

    /** A node whose tools do not answer keeps its last platform. */
    private void reportPlatforms(Link link) {
        List<Sizing.NodePlatform> changed = health.keySet().stream()
                .filter(node -> registered.containsKey(node)
                        && readings.containsKey(node)
                        && readings.get(node).driverFault() == null)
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
