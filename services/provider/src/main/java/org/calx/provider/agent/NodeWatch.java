package org.calx.provider.agent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.calx.grid.protocol.Health.NodeHealth;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.provider.engine.Engine;
import org.calx.provider.telemetry.Finding;
import org.calx.provider.telemetry.Metric;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.Xid;

/**
 * Decides each node's state. A hardware fault stays until the provider resumes the node, because a repaired node often
 * fails again and some faults vanish from telemetry by themselves.
 *
 * @param faults the reason, by node
 * @param seenXids the kernel's lines that have had their effect, by node
 */
record NodeWatch(Map<String, String> faults, Map<String, Set<String>> seenXids) {
    private static final int MAX_REASON = 200;

    NodeWatch() {
        this(new HashMap<>(), new HashMap<>());
    }

    /** @param soldGpus how many GPUs the node was registered with */
    NodeHealth judge(Engine.Node node, Reading reading, int soldGpus) {
        String tenantFault = null;
        Set<String> seen = seenXids.computeIfAbsent(node.name(), _ -> new HashSet<>());
        for (Report report : reading.reports()) {
            for (Xid xid : report.xids()) {
                Finding finding = xid.finding(null);
                if (seen.add(xid.line()) && finding.severity() != Finding.Severity.WATCH) {
                    if (finding.severity() == Finding.Severity.DRAIN) {
                        faults.putIfAbsent(node.name(), finding.found());
                    } else {
                        tenantFault = finding.found();
                    }
                }
            }
            report.findings().stream()
                    .filter(finding -> finding.severity() == Finding.Severity.DRAIN
                            && !finding.code().startsWith("xid_"))
                    .forEach(finding -> faults.putIfAbsent(node.name(), finding.code() + ": " + finding.found()));
        }
        int gpus = reading.gpus().size();
        if (gpus > 0 && gpus < soldGpus && reading.gaps().isEmpty()) {
            faults.putIfAbsent(node.name(), gpus + " of " + soldGpus + " GPUs answer");
        }
        if (faults.containsKey(node.name()) || node.availability() == Engine.Availability.DOWN) {
            return health(node, NodeState.FAILED, faults.getOrDefault(node.name(), node.reason()), reading);
        } else if (node.availability() == Engine.Availability.DRAINED) {
            return health(node, NodeState.DRAINING, node.reason(), reading);
        } else if (!reading.gaps().isEmpty() || gpus < soldGpus) {
            return health(
                    node,
                    NodeState.DRAINING,
                    reading.gaps().stream().findFirst().orElse("no telemetry"),
                    new Reading(List.of(), reading.gaps()));
        }
        return health(node, tenantFault == null ? NodeState.HEALTHY : NodeState.TENANT_FAULT, tenantFault, reading);
    }

    private static NodeHealth health(Engine.Node node, NodeState state, String reason, Reading reading) {
        Optional<Double> memoryMib = reading.all(Metric.MEMORY_MIB).map(DoubleStream::sum);
        return new NodeHealth(
                node.name(),
                state,
                Optional.ofNullable(reason).map(text -> text.substring(0, Math.min(text.length(), MAX_REASON))),
                reading.all(Metric.TEMPERATURE_C).map(all -> (int) all.max().orElseThrow()),
                reading.all(Metric.POWER_W).map(all -> (int) Math.round(all.sum())),
                reading.all(Metric.UTILISATION_PCT)
                        .map(all -> (int) Math.round(all.average().orElseThrow())),
                memoryMib.flatMap(total ->
                        reading.all(Metric.MEMORY_USED_MIB).map(used -> (int) Math.min(100, 100 * used.sum() / total))),
                reading.all(Metric.ENERGY_MJ).map(all -> (long) (all.sum() / 1000)));
    }
}
