package org.calx.provider.agent;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.api.internal.env.Environment;
import org.calx.grid.protocol.internal.GpuHealth.CudaCheck;
import org.calx.grid.protocol.internal.GpuHealth.GpuRecovery;
import org.calx.grid.protocol.internal.GpuHealth.GpuState;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.local.LocalEngine;
import org.calx.provider.internal.gpu.GpuControl;

/**
 * Probes and resets the GPUs of the agent's own machine in the background. A GPU is probed when the agent starts, when it changes hands, when
 * its job fails, and to end a fault. On any other engine every probe's result is unknown at once.
 */
final class GpuCare implements AutoCloseable {
    private static final long PROBE_RETRY_S = 60;
    private static final long RESET_RETRY_S = 600;

    private final Optional<GpuControl> control;

    /** The leases that had each GPU when its last probe was requested. */
    private final Map<String, Set<Long>> holders = new HashMap<>();

    /** When each probe was requested that has not started. */
    private final Map<String, Long> dueS = new TreeMap<>();

    /** When each probe was requested that runs now. */
    private final Map<String, Long> probingS = new TreeMap<>();

    private final Set<String> passed = new HashSet<>();
    private CompletableFuture<Map<String, Integer>> probe = CompletableFuture.completedFuture(Map.of());
    private List<GpuFault> lastFaults = List.of();
    private long nextProbeS;
    private long nextResetS;

    GpuCare(Engine engine) {

        control = controlOf(engine);
    }

    static Optional<GpuControl> controlOf(Engine engine) {
        return engine instanceof LocalEngine local ? local.gpus() : Optional.empty();
    }

    boolean isClearing() {
        return control.filter(gpus -> !gpus.clearing().isEmpty()).isPresent();
    }

    boolean isBusy() {
        return isClearing() || !probe.isDone();
    }

    Map<String, String> uncleared() {
        return control.map(GpuControl::uncleared).orElse(Map.of());
    }

    Set<String> takeResets() {
        return control.map(GpuControl::takeResets).orElse(Set.of());
    }

    CudaCheck check() {
        return !passed.isEmpty() && passed.containsAll(addresses()) ? CudaCheck.PASSED : CudaCheck.UNKNOWN;
    }

    /** Requests a probe of a lease's GPUs. */
    void doubt(long leaseId, long nowS) {
        gpusOf(leaseId).forEach(gpu -> dueS.putIfAbsent(gpu, nowS));
    }

    /** Whether a lease waits for a probe of its GPUs. */
    boolean isPending(long leaseId, long nowS) {
        followHolders(nowS);
        return gpusOf(leaseId).anyMatch(gpu -> dueS.containsKey(gpu) || probingS.containsKey(gpu));
    }

    /** When the oldest probe without a result was requested; {@link Long#MAX_VALUE} if there is none. */
    long pendingSinceS() {
        return Stream.concat(dueS.values().stream(), probingS.values().stream())
                .min(Long::compare)
                .orElse(Long.MAX_VALUE);
    }

    /** Enters the results of probes in a node's ledger, and starts what is due. */
    void advance(GpuLedger ledger, long nowS) {
        // A reset spoils a probe that runs beside it.
        Set<String> clearing = control.map(GpuControl::clearing).orElse(Set.of());
        clearing.stream().filter(probingS::containsKey).forEach(gpu -> dueS.put(gpu, probingS.remove(gpu)));
        List<String> addresses = addresses();
        ledger.faults.removeIf(fault -> fault.awaitsProbe() && !addresses.contains(fault.gpu()));
        if (control.isPresent() && probe.isDone()) {
            if (!ledger.faults.equals(lastFaults)) {
                nextProbeS = 0;
                nextResetS = 0;
            }
            collect(ledger, nowS);
            lastFaults = List.copyOf(ledger.faults);
            resetIfDue(control.get(), ledger, nowS);
            probeIfDue(control.get(), ledger, nowS);
        }
        control.ifPresent(gpus -> gpus.avoid(ledger.gpusWith(fault -> fault.state(nowS) != GpuState.READY)));
    }

    private void collect(GpuLedger ledger, long nowS) {
        for (String gpu : probingS.keySet()) {
            Integer status = probe.join().get(gpu);
            ledger.onProbe(gpu, status, nowS);
            if (Objects.equals(status, 0)) {
                passed.add(gpu);
            } else {
                passed.remove(gpu);
            }
            nextProbeS = nowS + PROBE_RETRY_S;
        }
        probingS.clear();
    }

    private void resetIfDue(GpuControl gpus, GpuLedger ledger, long nowS) {
        Set<String> idle = ledger.gpusWith(fault -> nowS >= nextResetS
                && !fault.awaitsProbe()
                && fault.problem().recovery() == GpuRecovery.AFTER_RESET
                && !gpus.isInUse(fault.gpu()));
        if (!idle.isEmpty()) {
            nextResetS = nowS + RESET_RETRY_S;
            gpus.clear(idle);
        }
    }

    private void probeIfDue(GpuControl gpus, GpuLedger ledger, long nowS) {
        followHolders(nowS);
        ledger.gpusWith(fault -> fault.awaitsProbe()
                        && (nowS >= nextProbeS
                                || !GpuFault.CUDA.equals(fault.problem().code())))
                .forEach(gpu -> dueS.putIfAbsent(gpu, nowS));
        // A GPU that is known to be broken could make CUDA fail for the others.
        dueS.keySet()
                .removeAll(ledger.gpusWith(fault -> !fault.awaitsProbe() && fault.state(nowS) == GpuState.UNUSABLE));
        dueS.keySet().removeAll(gpus.uncleared().keySet());
        dueS.keySet().retainAll(addresses());
        if (!dueS.isEmpty() && !isClearing()) {
            CudaTrial trial = new CudaTrial(gpus, dueS.keySet());
            probingS.putAll(dueS);
            dueS.clear();
            probe = CompletableFuture.supplyAsync(
                    trial::run,
                    work -> Environment.start(
                            Thread.ofPlatform().daemon().name("calx-cuda-probe").unstarted(work)));
        }
    }

    private void followHolders(long nowS) {
        for (String gpu : addresses()) {
            Set<Long> present = control.orElseThrow().holders(gpu);
            Set<Long> before = holders.put(gpu, present);
            if (before == null || !before.containsAll(present)) {
                dueS.putIfAbsent(gpu, nowS);
            }
        }
    }

    private Stream<String> gpusOf(long leaseId) {
        return holders.keySet().stream().filter(gpu -> holders.get(gpu).contains(leaseId));
    }

    private List<String> addresses() {
        return control.map(GpuControl::addresses).orElse(List.of());
    }

    /** Waits until no probe runs. */
    @Override
    public void close() {
        probe.join();
    }
}
