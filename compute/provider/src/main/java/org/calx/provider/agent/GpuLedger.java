package org.calx.provider.agent;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.calx.grid.protocol.internal.GpuHealth;
import org.calx.grid.protocol.internal.GpuHealth.GpuProblem;
import org.calx.grid.protocol.internal.GpuHealth.GpuRecovery;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;
import org.calx.grid.protocol.internal.GpuHealth.GpuStatus;
import org.calx.provider.engine.Engine;
import org.calx.provider.internal.PciAddress;
import org.calx.provider.telemetry.Finding;
import org.calx.provider.telemetry.Gpu;
import org.calx.provider.telemetry.Metric;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.Xid;

/** The faults of one node's GPUs. One lasts while a reading shows it, and then until CUDA has started. It is part of the journal. */
final class GpuLedger {
    private static final String RESTART = "restart the machine";
    private static final String LOST = "gpu_lost";

    /** The GPUs' addresses in the last reading that had them all. */
    public List<String> gpus = List.of();

    public List<GpuFault> faults = new ArrayList<>();

    /** Whether the agent has drained the node in its engine, and so must resume it. */
    public boolean drainedByAgent;

    /**
     * Takes a reading.
     *
     * @param xids the kernel's events that no reset has dealt with
     * @param uncleared why GPUs may still have a tenant's data, by address
     */
    void observe(
            Engine.Node node, int soldGpus, Reading reading, List<Xid> xids, Map<String, String> uncleared, long nowS) {
        List<String> listed = reading.gpus().stream()
                .flatMap(gpu -> PciAddress.find(gpu.text(Metric.PCI_BUS_ID)).stream())
                .toList();
        gpus = listed.size() == soldGpus ? listed : gpus;
        Symptoms seen = new Symptoms(gpus, nowS, new ArrayList<>());
        xids.forEach(xid -> seen.add(xid.pciBusId(), xid.finding(null)));
        reading.reports().forEach(seen::add);
        uncleared.forEach((gpu, reason) -> seen.add(gpu, GpuFault.UNCLEARED, reason, RESTART));
        int answering = reading.gpus().size();
        if (answering > 0 && answering < soldGpus && reading.gaps().isEmpty()) {
            List<String> missing = gpus.isEmpty()
                    ? List.of(GpuFault.ALL)
                    : gpus.stream().filter(gpu -> !listed.contains(gpu)).toList();
            missing.forEach(gpu -> seen.add(gpu, LOST, answering + " of " + soldGpus + " GPUs answer", RESTART));
        } else if (answering < soldGpus && reading.driverFault() != null) {
            seen.add(GpuFault.ALL, "driver", reading.driverFault(), RESTART);
        }
        if (node.gpus() < soldGpus && node.availability() != Engine.Availability.DOWN) {
            seen.add(
                    GpuFault.ALL,
                    "engine",
                    "the engine has " + node.gpus() + " of the " + soldGpus + " GPUs that are sold",
                    "restart the agent, or give the engine every GPU");
        }
        // A missing reading does not show that a fault has gone.
        if (reading.gaps().isEmpty() && (answering > 0 || soldGpus == 0)) {
            faults.replaceAll(old -> old.hasXid() && !reading.hasKernelLog() ? old : old.awaitingProbe(true));
        }
        seen.faults.forEach(this::add);
        // A cause that has gone need not wait beside one that remains, and whose end takes a probe anyway.
        Set<String> broken = gpusWith(fault -> !fault.awaitsProbe()
                && fault.state(nowS) == GpuState.UNUSABLE
                && fault.problem().recovery() != GpuRecovery.WHEN_NORMAL);
        faults.removeIf(fault -> fault.awaitsProbe() && broken.contains(fault.gpu()));
        faults.removeIf(fault -> fault.awaitsProbe() && fault.problem().recovery() == GpuRecovery.WHEN_NORMAL);
    }

    /** A fault that goes on keeps its start and its first words. */
    void add(GpuFault fault) {
        faults.replaceAll(old -> old.matches(fault) ? old.awaitingProbe(fault.awaitsProbe()) : old);
        if (faults.stream().noneMatch(fault::matches)) {
            faults.add(fault);
        }
    }

    /**
     * Takes a probe's result. An unknown one ends every waiting fault but that of a failed probe.
     *
     * @param status CUDA's status on the GPU; null if it is unknown
     */
    void onProbe(String gpu, Integer status, long nowS) {
        faults.removeIf(fault -> fault.gpu().equals(gpu)
                && fault.awaitsProbe()
                && (status != null || !GpuFault.CUDA.equals(fault.problem().code())));
        if (status != null && status != 0) {
            add(new GpuFault(gpu, CudaTrial.problem(status), nowS, true));
        }
    }

    /** Takes the provider's word that the node is repaired: the next probe comes at once, and may be unknown. */
    void resume() {
        GpuProblem resumed = GpuFault.problem("resumed", "it waits for a probe of CUDA", "none");
        faults.replaceAll(
                old -> old.hasXid() || GpuFault.CUDA.equals(old.problem().code())
                        ? new GpuFault(old.gpu(), resumed, old.sinceS(), true)
                        : old);
    }

    Set<String> gpusWith(Predicate<GpuFault> condition) {
        return faults.stream().filter(condition).map(GpuFault::gpu).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Each GPU with its worst problem. */
    List<GpuStatus> statuses(long nowS) {
        Map<String, GpuStatus> statuses = new TreeMap<>();
        gpus.forEach(gpu -> statuses.put(gpu, new GpuStatus(gpu, GpuState.READY, Optional.empty())));
        for (GpuFault fault : faults) {
            GpuState before = statuses.containsKey(fault.gpu())
                    ? statuses.get(fault.gpu()).state()
                    : GpuState.READY;
            if (fault.state(nowS).compareTo(before) > 0) {
                statuses.put(fault.gpu(), new GpuStatus(fault.gpu(), fault.state(nowS), Optional.of(fault.problem())));
            }
        }
        return statuses.values().stream().limit(GpuHealth.MAX_GPUS_PER_CALL).toList();
    }

    /** The causes of all faults, worst first, with the first one's remedy. Empty if every GPU is ready. */
    Optional<String> reason(long nowS) {
        List<GpuProblem> problems = faults.stream()
                .filter(fault -> fault.state(nowS) != GpuState.READY)
                .sorted(Comparator.comparing(fault -> fault.state(nowS) != GpuState.UNUSABLE))
                .map(GpuFault::problem)
                .distinct()
                .toList();
        String causes = problems.stream().map(GpuProblem::cause).collect(Collectors.joining("; "));
        return problems.stream()
                .findFirst()
                .map(worst -> "; remedy: " + worst.remedy())
                .map(remedy ->
                        causes.substring(0, Math.min(causes.length(), GpuHealth.MAX_TEXT_CHARS - remedy.length()))
                                + remedy);
    }

    /** Collects what one reading shows. */
    private record Symptoms(List<String> gpus, long nowS, List<GpuFault> faults) {
        void add(Report report) {
            for (Finding finding : report.findings()) {
                if (!finding.code().startsWith(GpuFault.XID)) {
                    add(
                            finding.gpu() == null
                                    ? finding.found()
                                    : report.gpus().get(finding.gpu()).text(Metric.PCI_BUS_ID),
                            finding);
                }
            }
            for (Gpu gpu : report.gpus()) {
                if (gpu.is(Metric.MIG_ENABLED)) {
                    add(gpu.text(Metric.PCI_BUS_ID), "mig", "MIG is enabled", "run nvidia-smi -mig 0");
                }
            }
        }

        void add(String place, Finding finding) {
            if (finding.severity() == Finding.Severity.DRAIN) {
                String prefix = finding.code().startsWith(GpuFault.XID) ? "" : finding.code() + ": ";
                String found = LOST.equals(finding.code()) ? "a GPU does not answer" : finding.found();
                add(place, finding.code(), prefix + found, finding.remedy());
            }
        }

        /** A place without a PCI address means every GPU. */
        void add(String place, String code, String cause, String remedy) {
            PciAddress.find(place)
                    .map(List::of)
                    .orElse(gpus.isEmpty() ? List.of(GpuFault.ALL) : gpus)
                    .forEach(gpu -> faults.add(new GpuFault(gpu, GpuFault.problem(code, cause, remedy), nowS, false)));
        }
    }
}
