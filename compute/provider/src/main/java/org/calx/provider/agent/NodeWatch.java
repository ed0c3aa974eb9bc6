package org.calx.provider.agent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.protocol.internal.GpuHealth;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;
import org.calx.provider.engine.Engine;
import org.calx.provider.telemetry.Finding;
import org.calx.provider.telemetry.Metric;
import org.calx.provider.telemetry.Xid;

/**
 * Decides each node's state from those of its GPUs.
 *
 * @param faults an older agent's failed nodes, which become {@code ledgers}
 * @param seenXids the kernel's lines that have been dealt with, by node
 * @param gpuFaults an older agent's nodes with failed GPUs, which become {@code ledgers}
 * @param ledgers the faults of each node's GPUs
 */
record NodeWatch(
        Map<String, String> faults,
        Map<String, Set<String>> seenXids,
        Map<String, Map<String, String>> gpuFaults,
        Map<String, GpuLedger> ledgers) {
    NodeWatch {
        ledgers = ledgers == null ? new TreeMap<>() : ledgers;
        // The next reading finds an older agent's faults again, if they remain.
        for (String node : faults.keySet()) {
            ledgers.computeIfAbsent(node, _ -> new GpuLedger()).drainedByAgent = true;
            seenXids.remove(node);
        }
        seenXids.keySet().removeAll(gpuFaults == null ? Set.of() : gpuFaults.keySet());
        faults = Map.of();
        gpuFaults = Map.of();
    }

    NodeWatch() {
        this(Map.of(), new HashMap<>(), null, null);
    }

    /** Cuts a text to the length that the venue takes. */
    static String brief(String text) {
        return text.substring(0, Math.min(text.length(), GpuHealth.MAX_TEXT_CHARS));
    }

    GpuLedger of(String node) {
        return ledgers.computeIfAbsent(node, _ -> new GpuLedger());
    }

    /** The events of a reading that have not been dealt with. A restart deals with all, since it empties the kernel's log. */
    List<Xid> openXids(String node, Reading reading) {
        Set<String> seen = seenXids.getOrDefault(node, Set.of());
        return reading.reports().stream()
                .flatMap(report -> report.xids().stream())
                .filter(xid -> !seen.contains(xid.line()))
                .toList();
    }

    /** Marks some events of a reading as dealt with, and returns those that were open. */
    List<Xid> dismiss(String node, Reading reading, Predicate<Xid> which) {
        List<Xid> xids = openXids(node, reading).stream().filter(which).toList();
        xids.forEach(xid -> seenXids.computeIfAbsent(node, _ -> new HashSet<>()).add(xid.line()));
        return xids;
    }

    /**
     * The state of a node whose ledger has taken the reading.
     *
     * @param soldGpus how many GPUs the node was registered with
     * @param isTied whether the engine knows which lease has the GPU at a PCI address
     */
    NodeHealth judge(Engine.Node node, Reading reading, int soldGpus, Predicate<String> isTied, long nowS) {
        GpuLedger ledger = of(node.name());
        Optional<String> reason = ledger.reason(nowS);
        Optional<String> tenantFault =
                dismiss(node.name(), reading, xid -> xid.finding(null).severity() == Finding.Severity.TENANT).stream()
                        .map(xid -> xid.finding(null).found())
                        .findFirst();
        Set<String> unusable = ledger.gpusWith(fault -> fault.state(nowS) == GpuState.UNUSABLE);
        if (node.availability() == Engine.Availability.DOWN
                || unusable.contains(GpuFault.ALL)
                || unusable.size() >= Math.max(1, soldGpus)
                || !unusable.stream().allMatch(isTied)) {
            return health(node, NodeState.FAILED, unusable.isEmpty() ? node.reason() : reason.orElseThrow(), reading);
        } else if (reason.isPresent() || node.availability() == Engine.Availability.DRAINED && !ledger.drainedByAgent) {
            return health(node, NodeState.DRAINING, reason.orElse(node.reason()), reading);
        } else if (!reading.gaps().isEmpty() || reading.gpus().size() < soldGpus) {
            return health(
                    node,
                    NodeState.DRAINING,
                    reading.gaps().stream().findFirst().orElse("no telemetry"),
                    new Reading(List.of(), reading.gaps()));
        }
        return health(
                node,
                tenantFault.isEmpty() ? NodeState.HEALTHY : NodeState.TENANT_FAULT,
                tenantFault.orElse(null),
                reading);
    }

    private static NodeHealth health(Engine.Node node, NodeState state, String reason, Reading reading) {
        Optional<Double> memoryMib = reading.all(Metric.MEMORY_MIB).map(DoubleStream::sum);
        return new NodeHealth(
                node.name(),
                state,
                Optional.ofNullable(reason).map(NodeWatch::brief),
                reading.all(Metric.TEMPERATURE_C).map(all -> (int) all.max().orElseThrow()),
                reading.all(Metric.POWER_W).map(all -> (int) Math.round(all.sum())),
                reading.all(Metric.UTILISATION_PCT)
                        .map(all -> (int) Math.round(all.average().orElseThrow())),
                memoryMib.flatMap(total ->
                        reading.all(Metric.MEMORY_USED_MIB).map(used -> (int) Math.min(100, 100 * used.sum() / total))),
                reading.all(Metric.ENERGY_MJ).map(all -> (long) (all.sum() / 1000)));
    }
}
