package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.ToolException;

/**
 * What a lease has of this machine.
 *
 * @param units positions in the machine's GPUs or cores
 * @param uid null without root
 * @param cgroup likewise
 */
record Holding(List<Integer> units, Integer uid, Cgroup cgroup) {
    /** Above the ranges of useradd, subordinate ids and systemd's containers; such a user needs no entry in passwd. */
    private static final int FIRST_UID = 1_950_000_000;

    /**
     * @param folder that of all leases
     * @throws ToolException if the other leases leave too few units
     */
    static Holding allocate(Assignment lease, Machine machine, List<Holding> others, Path folder) {
        int wanted = lease.slots().stream().mapToInt(Slot::units).sum();
        List<Integer> units = IntStream.range(0, machine.units())
                .filter(unit -> others.stream().noneMatch(other -> other.units().contains(unit)))
                .limit(wanted)
                .boxed()
                .toList();
        if (wanted == 0 || units.size() < wanted) {
            throw new ToolException(
                    "lease " + lease.leaseId() + " needs " + wanted + " units; " + units.size() + " are free");
        }
        // The folder keeps apart the users and cgroups of several agents on one machine.
        int agent = Math.floorMod(folder.hashCode(), 10_000);
        Cgroup cgroup = Cgroup.named("calx-" + Integer.toHexString(folder.hashCode()) + "-" + lease.leaseId());
        boolean root = Machine.isRoot();
        return new Holding(
                units,
                root ? FIRST_UID + agent * 4096 + units.getFirst() : null,
                root && cgroup.isAvailable() ? cgroup : null);
    }
}
