package org.calx.provider.agent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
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
 * @param gpuFaults by node and PCI address, the faults that concern only the lease which has that GPU
 */
record NodeWatch(
        Map<String, String> faults, Map<String, Set<String>> seenXids, Map<String, Map<String, String>> gpuFaults) {
    static final int MAX_REASON = 200;
    private static final Pattern BUS = Pattern.compile("(\\p{XDigit}{4}:\\p{XDigit}{2}:\\p{XDigit}{2})(\\.\\d)?$");

    NodeWatch {
        gpuFaults = gpuFaults == null ? new HashMap<>() : gpuFaults;
    }

    NodeWatch() {
        this(new HashMap<>(), new HashMap<>(), null);
    }

    void resume(String node) {
        faults.remove(node);
        gpuFaults.remove(node);
    }

    /** @param soldGpus how many GPUs the node was registered with */
    NodeHealth judge(Engine.Node node, Reading reading, int soldGpus) {
        return judge(node, reading, soldGpus, _ -> false);
    }

    /** @param isTied whether the engine knows which lease has the GPU at a PCI address */
    NodeHealth judge(Engine.Node node, Reading reading, int soldGpus, Predicate<String> isTied) {
        String tenantFault = noteFaults(node.name(), reading, isTied);
        Map<String, String> ofGpus = gpuFaults.getOrDefault(node.name(), Map.of());
        int gpus = reading.gpus().size();
        if (gpus > 0 && gpus < soldGpus && reading.gaps().isEmpty()) {
            faults.putIfAbsent(node.name(), gpus + " of " + soldGpus + " GPUs answer");
        } else if (gpus < soldGpus && reading.driverFault() != null) {
            faults.putIfAbsent(
                    node.name(),
                    Stream.concat(ofGpus.values().stream(), Stream.of(reading.driverFault()))
                            .collect(Collectors.joining("; ")));
        } else if (!ofGpus.isEmpty() && ofGpus.size() >= soldGpus) {
            faults.putIfAbsent(node.name(), String.join("; ", ofGpus.values()));
        } else if (node.gpus() < soldGpus && node.availability() != Engine.Availability.DOWN) {
            faults.putIfAbsent(
                    node.name(), "the engine has " + node.gpus() + " of the " + soldGpus + " GPUs that are sold");
        }
        if (faults.containsKey(node.name()) || node.availability() == Engine.Availability.DOWN) {
            return health(node, NodeState.FAILED, faults.getOrDefault(node.name(), node.reason()), reading);
        } else if (node.availability() == Engine.Availability.DRAINED) {
            return health(node, NodeState.DRAINING, node.reason(), reading);
        } else if (!ofGpus.isEmpty()) {
            return health(node, NodeState.DRAINING, String.join("; ", ofGpus.values()), reading);
        } else if (!reading.gaps().isEmpty() || gpus < soldGpus) {
            return health(
                    node,
                    NodeState.DRAINING,
                    reading.gaps().stream().findFirst().orElse("no telemetry"),
                    new Reading(List.of(), reading.gaps()));
        }
        return health(node, tenantFault == null ? NodeState.HEALTHY : NodeState.TENANT_FAULT, tenantFault, reading);
    }

    /** @return a new error of a tenant's program, or null */
    private String noteFaults(String node, Reading reading, Predicate<String> isTied) {
        String tenantFault = null;
        Set<String> seen = seenXids.computeIfAbsent(node, _ -> new HashSet<>());
        for (Report report : reading.reports()) {
            for (Xid xid : report.xids()) {
                Finding finding = xid.finding(null);
                boolean isNew = seen.add(xid.line());
                if (isNew && finding.severity() == Finding.Severity.DRAIN) {
                    note(node, xid.pciBusId(), finding.found(), isTied);
                } else if (isNew && finding.severity() == Finding.Severity.TENANT) {
                    tenantFault = finding.found();
                }
            }
            report.gpus().stream()
                    .filter(gpu -> gpu.is(Metric.MIG_ENABLED))
                    .forEach(gpu -> note(
                            node,
                            gpu.text(Metric.PCI_BUS_ID),
                            "MIG is enabled; run nvidia-smi -mig 0, then calx provider resume " + node,
                            isTied));
            for (Finding finding : report.findings()) {
                if (finding.severity() == Finding.Severity.DRAIN
                        && !finding.code().startsWith("xid_")) {
                    String busId = finding.gpu() == null
                            ? null
                            : report.gpus().get(finding.gpu()).text(Metric.PCI_BUS_ID);
                    note(node, busId, finding.code() + ": " + finding.found(), isTied);
                }
            }
        }
        return tenantFault;
    }

    private void note(String node, String busId, String reason, Predicate<String> isTied) {
        Matcher bus = BUS.matcher(String.valueOf(busId).toLowerCase(Locale.ROOT));
        if (bus.find() && isTied.test(bus.group(1))) {
            gpuFaults
                    .computeIfAbsent(node, _ -> new TreeMap<>())
                    .putIfAbsent(bus.group(1), "GPU " + bus.group(1) + ": " + reason);
        } else {
            faults.putIfAbsent(node, reason);
        }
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
