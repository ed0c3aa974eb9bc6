package org.calx.acceptance.simulator.venue.machines;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.grade.Measurement;
import org.calx.provider.telemetry.Report;
import org.calx.provider.telemetry.ToolOutput;

/** The GPUs of a simulated cluster, with their faults, and what its tools report of them. */
final class SimulatedGpus {
    static final int PER_NODE = 8;

    private static final double TFLOPS = 790;
    private static final double MEMORY_GBPS = 3_900;
    private static final double ALL_REDUCE_GBPS = 460;
    private static final long REGRADE_S = 10 * Draws.DAY_S;

    /** The PCI address of the GPU that gets hot or lost. */
    private static final String FIRST = "0000:10:00";

    /** What can go wrong with a node's GPUs. */
    enum Fault {
        /** One GPU runs at 86 °C, and works. */
        HOT,
        /** One GPU has fallen off the bus. */
        LOST,
        /** The driver's libraries are newer than its kernel module. */
        MISMATCH,
        /** The fabric manager has stopped. */
        NO_FABRIC
    }

    private final String cluster;
    private final Map<Long, Assignment> leases;
    private final Map<String, Fault> faults = new TreeMap<>();
    private final Map<String, Report> reports = new TreeMap<>();

    /** The lease that has each node's lost GPU. */
    private final Map<String, Long> victims = new TreeMap<>();

    /** Follows the engine's leases, which are without the GPUs that they have lent. */
    SimulatedGpus(String cluster, Map<Long, Assignment> leases) {
        this.cluster = cluster;
        this.leases = leases;
    }

    /** Starts a fault. A lost GPU belongs to the node's oldest lease. */
    void fail(String node, Fault fault) {
        faults.put(node, fault);
        reports.remove(node);
        leases.keySet().stream()
                .filter(leaseId -> fault == Fault.LOST && units(leaseId, node) > 0)
                .findFirst()
                .ifPresent(leaseId -> victims.put(node, leaseId));
    }

    void repair(String node) {
        faults.remove(node);
        reports.remove(node);
        victims.remove(node);
    }

    boolean areHealthy() {
        return faults.isEmpty();
    }

    /** Whether a node runs, and none of its GPUs does. */
    boolean hasDriverFault(String node) {
        return faults.get(node) == Fault.MISMATCH || faults.get(node) == Fault.NO_FABRIC;
    }

    boolean hasLostGpu(long leaseId) {
        return victims.containsValue(leaseId);
    }

    /** Follows a change of a lease's GPUs. It gets a lost one only if no other is free. */
    void onChange(long leaseId) {
        victims.entrySet().removeIf(victim -> units(victim.getValue(), victim.getKey()) == 0);
        faults.forEach((node, fault) -> {
            if (fault == Fault.LOST
                    && leases.keySet().stream()
                                    .mapToInt(each -> units(each, node))
                                    .sum()
                            == PER_NODE) {
                victims.putIfAbsent(node, leaseId);
            }
        });
    }

    /** The leases that have a GPU, as far as a fault makes that matter. */
    Set<Long> holders(String node, String address) {
        return FIRST.equals(address) && victims.containsKey(node) ? Set.of(victims.get(node)) : Set.of();
    }

    private int units(long leaseId, String node) {
        return Stream.ofNullable(leases.get(leaseId))
                .flatMap(lease -> lease.slots().stream())
                .filter(slot -> slot.node().equals(node))
                .mapToInt(Slot::units)
                .sum();
    }

    /** Whether a cluster has a driver for CUDA 12.8. The others have 12.2. */
    static boolean hasNewDriver(String cluster) {
        return cluster.hashCode() % 2 == 0;
    }

    /** The same object until the node's fault changes. */
    Report telemetry(String node, String model) {
        return reports.computeIfAbsent(node, _ -> ToolOutput.parse(output(node, model, faults.get(node))));
    }

    private String output(String node, String model, Fault fault) {
        if (fault == Fault.MISMATCH) {
            return "Failed to initialize NVML: Driver/library version mismatch\n";
        }
        String header =
                "index, name, uuid, memory.total [MiB], power.draw [W], driver_version, pci.bus_id, temperature.gpu, fabric.state\n";
        return IntStream.range(fault == Fault.LOST ? 1 : 0, PER_NODE)
                .mapToObj(gpu ->
                        "%s, NVIDIA %s 80GB HBM3, GPU-%s-%s-%1$s, 81559 MiB, 400 W, %s, 00000000:1%1$s:00.0, %s, %s\n"
                                .formatted(
                                        gpu,
                                        model,
                                        cluster,
                                        node,
                                        hasNewDriver(cluster) ? "570.86.15" : "535.104.05",
                                        fault == Fault.HOT && gpu == 0 ? "86" : "78",
                                        fault == Fault.NO_FABRIC ? "In Progress" : "Completed"))
                .collect(Collectors.joining("", header, ""));
    }

    /** The provider measures its nodes again long before their grades expire. */
    static Measurement measurement(long nowS) {
        return new Measurement(TFLOPS, MEMORY_GBPS, ALL_REDUCE_GBPS, nowS - nowS % REGRADE_S);
    }

    /** What the check of a grade prints. */
    static String benchmarkOutput(List<Slot> slots) {
        return slots.stream()
                .map(slot -> "measured " + slot.node() + ":" + (" " + TFLOPS + " " + MEMORY_GBPS).repeat(slot.units())
                        + "\n")
                .collect(Collectors.joining());
    }
}
