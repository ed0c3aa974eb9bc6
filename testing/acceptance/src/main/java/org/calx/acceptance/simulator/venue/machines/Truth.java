package org.calx.acceptance.simulator.venue.machines;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Metering;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.provider.engine.Engine;

/** What has really happened on one cluster. The engine writes it, checks read it, and the product never sees it. */
final class Truth {
    /** Time in which a lease had working GPUs on a node: held ones, or for a job's own lease, used ones. */
    record Delivery(String node, int units, long fromS, long toS) {}

    /** Time in which a node was failed or switched off. */
    record Downtime(String node, long fromS, long toS) {}

    /** An instance's disk, with the marks that were written on it. */
    static final class KeptDisk {
        final Set<String> files = new LinkedHashSet<>();
        Engine.StoredDisk stored;
        Execution user;
        long createdS;
        long deletedS = Long.MAX_VALUE;

        boolean exists() {
            return deletedS == Long.MAX_VALUE;
        }
    }

    /** What a lease's working folder had when the engine wiped it. */
    record WipedFolder(long leaseId, List<String> files, long atS) {}

    final List<WipedFolder> wipedFolders = new ArrayList<>();

    /** Time in which a workload's own lease paid for GPUs, while another lease of its tenant had idle ones on the same node. */
    record Waste(long payingId, long idleId, long fromS, long toS) {}

    final List<Waste> wastes = new ArrayList<>();
    final List<Execution> executions = new ArrayList<>();
    final List<Downtime> downtimes = new ArrayList<>();
    final Map<Long, KeptDisk> disks = new TreeMap<>();

    private final Map<Long, List<Delivery>> deliveries = new TreeMap<>();

    /** Records the loss of one GPU, which leaves its node up. */
    void loseGpu(String node, long nowS) {
        downtimes.add(new Downtime(gpuOf(node), nowS, Long.MAX_VALUE));
    }

    void endDowntimes(String node, long nowS) {
        downtimes.replaceAll(each -> List.of(node, gpuOf(node)).contains(each.node)
                ? new Downtime(each.node, each.fromS, Math.min(each.toS, nowS))
                : each);
    }

    private static String gpuOf(String node) {
        return "a GPU of " + node;
    }

    /** Delivers a slot without some lent GPUs. Those count only for their lender, and only while their workload can use them. */
    void deliver(long leaseId, Slot slot, long fromS, long toS, Stream<Drawing.DrawnSlot> uncounted) {
        deliver(leaseId, slot, fromS, toS);
        uncounted
                .filter(draw -> draw.node().equals(slot.node()))
                .forEach(draw -> deliver(
                        leaseId,
                        new Slot(slot.node(), -draw.units()),
                        Math.max(fromS, draw.fromS()),
                        Math.min(toS, draw.toS())));
    }

    private void deliver(long leaseId, Slot slot, long fromS, long toS) {
        if (fromS < toS) {
            deliveries
                    .computeIfAbsent(leaseId, _ -> new ArrayList<>())
                    .add(new Delivery(slot.node(), slot.units(), fromS, toS));
        }
    }

    /** Records the waste of an interval whose deliveries are known. The leases are without the GPUs that they have lent. */
    void findWaste(Collection<Assignment> leases, Collection<Execution> runs, long fromS, long toS) {
        for (Assignment idle : leases) {
            long endS = Math.min(toS, idle.endS());
            if (fromS < endS
                    && idle.metering() == Metering.RESERVATION
                    && !idle.preemptible()
                    && runs.stream()
                            .noneMatch(run -> run.key.leaseId() == idle.leaseId()
                                    && !run.program.equals(Program.OTHER)
                                    && run.endS() > fromS)) {
                leases.stream()
                        .filter(paying -> paying.metering() == Metering.JOB
                                && paying.tenant().equals(idle.tenant()))
                        .forEach(paying -> addWaste(paying, idle, fromS, endS));
            }
        }
    }

    private void addWaste(Assignment paying, Assignment idle, long fromS, long toS) {
        boolean isBeside = paying.slots().stream().allMatch(used -> idle.slots().stream()
                .anyMatch(free -> free.units() > 0 && free.node().equals(used.node())));
        long paidUnitS = isBeside ? deliveredUnitS(paying.leaseId(), fromS, toS) : 0;
        if (paidUnitS > 0) {
            wastes.add(new Waste(paying.leaseId(), idle.leaseId(), fromS, Math.min(toS, fromS + paidUnitS)));
        }
    }

    /** The GPU-seconds that a lease got within an interval. */
    long deliveredUnitS(long leaseId, long fromS, long toS) {
        return unitS(deliveries.getOrDefault(leaseId, List.of()).stream(), fromS, toS);
    }

    /** The GPU-seconds that a workload used beyond those, and that count for the leases that lent them. */
    long borrowedUnitS(long leaseId, long fromS, long toS) {
        return -unitS(deliveries.getOrDefault(leaseId, List.of()).stream().filter(each -> each.units < 0), fromS, toS);
    }

    private static long unitS(Stream<Delivery> parts, long fromS, long toS) {
        return parts.mapToLong(each -> each.units * Math.max(0, Math.min(toS, each.toS) - Math.max(fromS, each.fromS)))
                .sum();
    }

    /** Whether a lease had at least these GPUs at a time. */
    boolean had(long leaseId, List<Slot> slots, long atS) {
        return slots.stream().allMatch(slot -> deliveries.getOrDefault(leaseId, List.of()).stream()
                .anyMatch(each -> each.node.equals(slot.node())
                        && each.units >= slot.units()
                        && each.fromS <= atS
                        && atS < each.toS));
    }

    /** Whether any node was down at any moment of an interval. */
    boolean wasDown(long fromS, long toS) {
        return downtimes.stream().anyMatch(each -> each.fromS <= toS && fromS <= each.toS);
    }

    boolean isDown(String node) {
        return downtimes.stream().anyMatch(each -> each.node.equals(node) && each.toS == Long.MAX_VALUE);
    }
}
