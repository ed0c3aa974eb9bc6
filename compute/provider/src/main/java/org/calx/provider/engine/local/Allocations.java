package org.calx.provider.engine.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.Slot;
import org.calx.provider.Disk;
import org.calx.provider.ToolException;
import org.calx.provider.engine.Engine;
import org.calx.provider.engine.Trial;
import org.calx.provider.internal.network.ServerAddress;

/**
 * Decides which of the machine's GPUs or cores each lease has.
 *
 * @param folder that of all leases
 * @param avoided the positions of faulty GPUs, which are given out last
 */
record Allocations(Machine machine, GpuReset reset, Path folder, Set<Integer> avoided) {
    private static final String FILE = "holding.json";

    /** The machine as a node. */
    Engine.Node node() {
        Optional<String> drained = Disk.text(folder.resolve("drained"))
                .or(() -> reset.failures().values().stream().findFirst());
        return new Engine.Node(
                new ServerAddress(folder.getParent()).node(),
                machine.gpus().size(),
                machine.cores().size(),
                machine.memoryMib(),
                drained.isPresent() ? Engine.Availability.DRAINED : Engine.Availability.UP,
                drained.orElse(""));
    }

    Set<Long> held() {
        return Disk.list(folder).stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> name.matches("\\d+"))
                .map(Long::valueOf)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Optional<Holding> of(long leaseId) {
        return Disk.load(home(leaseId).resolve(FILE), Holding.class);
    }

    /**
     * Gives a lease as many units as its slots have. Its running jobs keep theirs.
     *
     * @throws ToolException if other leases leave too few, or its jobs have too many
     */
    Holding follow(Assignment lease, Supplier<Stream<LocalRun>> running) {
        long leaseId = lease.leaseId();
        Holding before = of(leaseId).orElse(null);
        int wanted = lease.slots().stream().mapToInt(Slot::units).sum();
        if (before == null) {
            return save(leaseId, allocate(lease, wanted));
        }
        if (before.units().size() == wanted) {
            return before;
        }
        LocalRun logins = Tenancy.idleRun(home(leaseId));
        List<Integer> units = new ArrayList<>(before.units());
        if (wanted > units.size()) {
            units.addAll(allocate(lease, wanted - units.size()).units());
            if (!logins.hasOtherProcesses()) {
                logins.stop();
            }
        } else {
            Set<Integer> busy = running.get()
                    .flatMap(run -> run.units().orElse(before.units()).stream())
                    .collect(Collectors.toSet());
            if (busy.size() > wanted) {
                throw new ToolException("jobs of lease " + leaseId + " still have " + busy.size() + " units");
            }
            // The sandbox of its logins can reach all the devices that the lease had.
            logins.stop();
            units.sort(Comparator.comparing(unit -> !busy.contains(unit)));
            List<Integer> freed = units.subList(wanted, units.size());
            if (wasUsed(leaseId)) {
                reset.clean(List.copyOf(freed));
            }
            freed.clear();
        }
        return save(leaseId, new Holding(units.stream().sorted().toList(), before.uid(), before.cgroup()));
    }

    /** Whether a lease's tenant may have left data in its units. */
    boolean wasUsed(long leaseId) {
        return Tenancy.attempts(home(leaseId)).anyMatch(job -> !Trial.isTrial(job))
                || Tenancy.idleRun(home(leaseId)).hasStarted();
    }

    private Holding allocate(Assignment lease, int units) {
        List<Holding> all = held().stream().flatMap(id -> of(id).stream()).toList();
        return Holding.allocate(
                Engine.withSlots(lease, List.of(new Slot(LocalEngine.NODE, units))),
                machine,
                all,
                reset.withheld().keySet(),
                avoided,
                folder);
    }

    private Holding save(long leaseId, Holding holding) {
        Disk.folder(folder, "rwx------");
        Disk.save(Disk.folder(home(leaseId), "rwx------").resolve(FILE), holding);
        return holding;
    }

    /** The leases that have the GPU at a position. */
    Set<Long> holders(int gpu) {
        return held().stream()
                .filter(id ->
                        of(id).filter(holding -> holding.units().contains(gpu)).isPresent())
                .collect(Collectors.toSet());
    }

    /** The leases whose logins have left processes behind. */
    Set<Long> usedByLogins() {
        return held().stream()
                .filter(id -> Tenancy.idleRun(home(id)).hasOtherProcesses())
                .collect(Collectors.toSet());
    }

    private Path home(long leaseId) {
        return folder.resolve(Long.toString(leaseId));
    }
}
