package org.calx.grid.market;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.market.matching.OwnHours;
import org.calx.grid.market.matching.Slices;
import org.calx.grid.protocol.Work.JobState;
import org.calx.grid.protocol.Work.Slot;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.Placement;

/**
 * Lets jobs that name a lease, and their working folder, go on in their holder's next hours on the same nodes. Adjoining leases share one
 * place, which their agent knows as one long lease, so nothing happens on the node when one takes over from another.
 */
record Successions(Grid grid, Leases leases) {
    private static final Comparator<Lease> WITH_JOBS_FIRST =
            Comparator.comparing((Lease lease) -> lease.jobs.isEmpty()).thenComparingLong(lease -> lease.id);

    /** Links the leases that have not begun to those that they continue. Call it whenever a lease has changed. */
    void review(Lease changed) {
        if (!changed.isCommitted()) {
            return;
        }
        List<Lease> near = changed.neighbours()
                .map(booking -> booking.lease)
                .filter(lease -> lease.accountId == changed.accountId
                        && lease.isLive()
                        && lease.isCommitted()
                        && lease.startS > grid.nowS())
                .distinct()
                .sorted(Comparator.comparingLong((Lease lease) -> lease.startS).thenComparingLong(lease -> lease.id))
                .toList();
        near.forEach(next -> link(next, predecessor(next).orElse(null)));
    }

    /**
     * Links the first lease of a contract month as it is paid, so that no plan gives it a place of its own.
     *
     * @param kept the leases whose places have waited for it, if the month has begun
     */
    void onPaid(Lease next, List<Lease> kept) {
        kept.stream()
                .filter(lease -> continues(next, lease) && lease.successor().isEmpty())
                .min(WITH_JOBS_FIRST)
                .ifPresent(lease -> link(next, lease));
        review(next);
    }

    /** Links a new lease, which begins now and which no agent has seen yet, to the one that it was cut from. */
    void linkAtOnce(Lease part, Lease whole) {
        if (continues(part, whole)) {
            link(part, whole);
        }
    }

    /** Of several, one with jobs. */
    private Optional<Lease> predecessor(Lease next) {
        return next.neighbours()
                .map(booking -> booking.lease)
                .filter(lease -> lease.endS == next.startS && continues(next, lease))
                .filter(lease -> lease.successor()
                        .filter(other -> other != next && other.startS == next.startS)
                        .isEmpty())
                .min(WITH_JOBS_FIRST);
    }

    private boolean continues(Lease next, Lease lease) {
        List<Slot> slots = lease.slots(lease.endS);
        List<Slot> nextSlots = next.slots(next.startS);
        return isAlike(next, lease)
                && (slots.equals(nextSlots)
                        || grid.cluster(lease.clusterId).features.contains(Drawing.RESIZE)
                                && slots.stream().anyMatch(slot -> unitsOn(next, slot.node()) > 0));
    }

    /** The working folder must reach nobody who cannot enter it already. */
    private static boolean isAlike(Lease next, Lease lease) {
        return lease.isLive()
                && lease.isCommitted()
                && next.accountId == lease.accountId
                && next.holder() == lease.holder()
                && next.clusterId == lease.clusterId
                && (isOpenToTeam(lease)
                        ? isOpenToTeam(next) || lease.jobs.stream().allMatch(job -> job.userId == next.ownerId)
                        : !isOpenToTeam(next) && next.ownerId == lease.ownerId);
    }

    private static boolean isOpenToTeam(Lease lease) {
        return lease.ownerId == 0 || lease.isShared;
    }

    private static int unitsOn(Lease lease, String node) {
        return lease.slots(lease.startS).stream()
                .filter(slot -> slot.node().equals(node))
                .mapToInt(Slot::units)
                .sum();
    }

    /** @param earlier null to give it a place of its own */
    private void link(Lease next, Lease earlier) {
        long placeId = earlier == null ? 0 : earlier.place();
        if (placeId != next.use.placeId) {
            grid.note(
                    next,
                    earlier == null
                            ? "begins with an empty working folder"
                            : "continues the jobs and working folder of lease " + placeId);
            next.takePlaceOf(earlier);
        }
    }

    /**
     * Passes on the jobs of a lease whose time is over, as far as they fit.
     *
     * @return the lease that has them now
     */
    Optional<Lease> handOver(Lease lease) {
        if (!lease.isCommitted()) {
            return Optional.empty();
        }
        Optional<Lease> linked = lease.successor();
        Optional<Lease> next = linked.filter(found -> isAlike(found, lease));
        List<Job> fitting = next.map(found -> fitting(lease, found)).orElse(List.of());
        List<Placement> idle = fitting.size() < lease.jobs.size() ? idleHours(grid, lease) : List.of();
        if (next.isEmpty() || !idle.isEmpty()) {
            linked.ifPresent(found -> {
                link(found, null);
                review(found);
            });
        }
        if (!idle.isEmpty()) {
            return Optional.of(carry(lease, idle));
        }
        next.ifPresent(found -> {
            lease.use.heirId = found.id;
            move(lease, fitting, found);
        });
        return next.or(() -> restartElsewhere(lease));
    }

    /** Running jobs in the order of their submission, and waiting ones that could run there. */
    private static List<Job> fitting(Lease lease, Lease next) {
        List<Job> fitting = new ArrayList<>();
        for (Job job : lease.jobs) {
            List<Job> together = job.state != JobState.RUNNING
                    ? List.of(job)
                    : Stream.concat(fitting.stream().filter(other -> other.state == JobState.RUNNING), Stream.of(job))
                            .toList();
            if (lease.current(lease.endS).stream()
                    .allMatch(placement -> together.stream()
                                    .mapToInt(each -> OwnHours.unitsOf(each, placement))
                                    .sum()
                            <= unitsOn(next, placement.nodeName))) {
                fitting.add(job);
            }
        }
        return fitting;
    }

    private void move(Lease lease, List<Job> jobs, Lease next) {
        for (Job job : jobs) {
            if (job.state == JobState.RUNNING && lease.current(lease.endS).size() == 1) {
                job.carriedUnits =
                        OwnHours.unitsOf(job, lease.current(lease.endS).getFirst());
            }
            job.leaseId = next.id;
        }
        next.jobs.addAll(0, jobs);
        next.wake();
        lease.jobs.removeAll(jobs);
        next.use.hasLoginProcesses = lease.use.hasLoginProcesses;
    }

    /** The nodes of a lease with jobs, as drawn after its end from hours that do not adjoin it one to one; empty unless those cover all of it. */
    static List<Placement> idleHours(Grid grid, Lease lease) {
        if (lease.jobs.isEmpty() || !lease.isCommitted()) {
            return List.of();
        }
        OwnHours hours = new OwnHours(grid, lease.holder(), lease.jobs.getFirst().userId);
        List<Placement> placements = new ArrayList<>();
        for (Placement last : lease.current(lease.endS)) {
            if (last.node == null) {
                return List.of();
            }
            Placement drawn = Placement.on(last.node, last.units, lease.endS, lease.endS);
            drawn.draws = hours.idle(
                    drawn,
                    lease.endS,
                    Long.MAX_VALUE,
                    booking -> booking.lease.place() == lease.place() ? 0 : hours.takenUnits(booking, true));
            placements.add(drawn);
        }
        long endS = placements.stream()
                .mapToLong(each -> each.drawnUntilS(lease.endS))
                .min()
                .orElse(0);
        placements.forEach(placement -> placement.toS = endS);
        return endS > Math.max(lease.endS, grid.nowS()) ? placements : List.of();
    }

    /** Gives the jobs a lease of their own, which keeps their place and never buys. */
    private Lease carry(Lease lease, List<Placement> placements) {
        Lease own = Slices.match(lease.model, placements, 0).lease(lease.holder(), Lease.Origin.JOB, null);
        own.carryJobsOf(lease.jobs.getFirst().userId);
        grid.leaseStates.move(own, LeaseState.RESERVED);
        leases.open(own);
        link(own, lease);
        lease.use.heirId = own.id;
        move(lease, List.copyOf(lease.jobs), own);
        return own;
    }

    /** After a node was replaced, the next part of the same hours may be on another. The jobs then start again there. */
    private Optional<Lease> restartElsewhere(Lease lease) {
        Optional<Lease> next = grid.account(lease.accountId).leases.stream()
                .filter(found -> !lease.jobs.isEmpty()
                        && found != lease
                        && found.contract() == lease.contract()
                        && found.startS == lease.endS
                        && found.isLive()
                        && found.units == lease.units
                        && isAlike(found, lease))
                .findFirst();
        next.ifPresent(found -> {
            List<Job> jobs = List.copyOf(lease.jobs);
            move(lease, jobs, found);
            jobs.forEach(job -> grid.workloads.restart(job, "starts again on the nodes of lease " + found.id));
        });
        return next;
    }
}
