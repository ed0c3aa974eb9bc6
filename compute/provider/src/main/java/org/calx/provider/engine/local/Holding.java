package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.ToolException;

/**
 * What a lease has of this machine.
 *
 * @param units positions in the machine's GPUs or cores; none for a lease that only gives access to a disk
 * @param uid null without root
 * @param cgroup likewise
 */
record Holding(List<Integer> units, Integer uid, Cgroup cgroup) {
    /** Above the ranges of useradd, subordinate ids and systemd's containers; such a user needs no entry in passwd. */
    private static final int FIRST_UID = 1_950_000_000;

    private static final int UIDS_PER_AGENT = 4096;

    /**
     * @param folder that of all leases
     * @throws ToolException if the other leases leave too few units
     */
    static Holding allocate(
            Assignment lease,
            Machine machine,
            List<Holding> others,
            Set<Integer> withheld,
            Set<Integer> avoided,
            Path folder) {
        int wanted = lease.slots().stream().mapToInt(Slot::units).sum();
        List<Integer> units = IntStream.range(0, machine.units())
                .filter(unit -> others.stream().noneMatch(other -> other.units().contains(unit)))
                .filter(unit -> !withheld.contains(unit))
                .boxed()
                .sorted(Comparator.comparing(avoided::contains))
                .limit(wanted)
                .sorted()
                .toList();
        if (units.size() < wanted) {
            throw new ToolException(
                    "lease " + lease.leaseId() + " needs " + wanted + " units; " + units.size() + " are free"
                            + (withheld.isEmpty() ? "" : ", and others cannot be cleared of an earlier tenant's data"));
        }
        // The folder keeps apart the users and cgroups of several agents on one machine.
        int agent = Math.floorMod(folder.hashCode(), 10_000);
        Cgroup cgroup = Cgroup.named("calx-" + Integer.toHexString(folder.hashCode()) + "-" + lease.leaseId());
        int firstUid = FIRST_UID + agent * UIDS_PER_AGENT;
        // A lease that has given units up keeps the user id of its first.
        int position = units.isEmpty()
                        || others.stream().anyMatch(other -> Objects.equals(other.uid(), firstUid + units.getFirst()))
                ? sparePosition(others, firstUid)
                : units.getFirst();
        boolean root = Machine.isRoot();
        return new Holding(units, root ? firstUid + position : null, root && cgroup.isAvailable() ? cgroup : null);
    }

    /** Leases without units take the agent's user ids from the top. */
    private static int sparePosition(List<Holding> others, int firstUid) {
        Set<Integer> taken = others.stream().map(Holding::uid).collect(Collectors.toSet());
        int position = UIDS_PER_AGENT - 1;
        while (taken.contains(firstUid + position)) {
            position--;
        }
        return position;
    }
}
