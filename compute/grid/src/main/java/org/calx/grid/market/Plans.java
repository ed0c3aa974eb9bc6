package org.calx.grid.market;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.grid.api.Renting.LeaseState;
import org.calx.grid.api.Renting.Tier;
import org.calx.grid.market.contracts.LateMonths;
import org.calx.grid.protocol.Syncing;
import org.calx.grid.protocol.Work;
import org.calx.grid.protocol.Work.Assignment;
import org.calx.grid.protocol.Work.JobOrder;
import org.calx.grid.protocol.Work.Plan;
import org.calx.grid.protocol.Work.Update;
import org.calx.grid.protocol.internal.Drawing;
import org.calx.grid.protocol.internal.Stamping;
import org.calx.grid.state.Cluster;
import org.calx.grid.state.Digests;
import org.calx.grid.state.Draw;
import org.calx.grid.state.Grid;
import org.calx.grid.state.Job;
import org.calx.grid.state.Lease;
import org.calx.grid.state.LeaseUse;
import org.calx.grid.state.Needs;
import org.calx.grid.state.Placement;
import org.calx.service.method.ApiError;

/** Derives what each agent's engine should hold from the leases and jobs. Nothing of it is stored. */
public final class Plans {
    private static final int DIGITS = 12;

    /** Covers the moment until the venue has acted on an end, and an agent whose clock is behind. */
    private static final long LAG_S = 60;

    private final Grid grid;
    private final Function<Job, Optional<Map<String, String>>> secrets;
    private final LateMonths lateMonths;

    /** Plans the clusters of this grid. */
    public Plans(Grid grid) {
        this(grid, _ -> Optional.of(Map.of()));
    }

    /** @param secrets opens a job's secret variables */
    public Plans(Grid grid, Function<Job, Optional<Map<String, String>>> secrets) {
        this.grid = grid;
        this.secrets = secrets;
        lateMonths = new LateMonths(grid.clock, grid.customers, grid.leases, grid.contracts);
    }

    /** Stores what a cluster's agent supports, if that has changed. */
    public void setFeatures(Cluster cluster, Collection<String> features) {
        Set<String> known = validFeatures(features);
        if (!known.equals(cluster.features)) {
            grid.transact(() -> cluster.features = known);
        }
    }

    static Set<String> validFeatures(Collection<String> features) {
        return features.stream()
                .filter(feature -> feature.matches("[a-z0-9-]{1,30}"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** What the jobs of a plan need beyond their orders. */
    public List<Syncing.Details> details(Plan plan) {
        return plan.jobs().stream()
                .map(order -> grid.jobs.get(order.jobId()))
                .filter(job -> !job.needs.isEmpty())
                .map(job -> new Syncing.Details(
                        job.id,
                        Optional.ofNullable(job.image),
                        Optional.ofNullable(job.archive),
                        job.outputs,
                        Optional.ofNullable(job.outputsArchive),
                        job.inputs,
                        Optional.ofNullable(job.outputsTo),
                        mounts(job)
                                .orElseThrow(() -> ApiError.SERVICE_UNAVAILABLE.because(
                                        "the venue cannot read these files now; try again")),
                        job.units))
                .toList();
    }

    private Optional<List<Syncing.Mount>> mounts(Job job) {
        return job.volumes.isEmpty()
                ? Optional.of(List.of())
                : grid.diskFiles.mountsFor(grid.cluster(grid.leases.get(job.leaseId).clusterId), job);
    }

    /**
     * Returns the cluster's plan, unless the agent has it. The revision is a digest of the plan. It also changes with each start
     * of the service, so that the agent sends again any usage that the store has lost.
     */
    public Update update(Cluster cluster, long knownRevision) {
        long nowS = grid.nowS();
        List<Lease> gone = cluster.leases.stream()
                .filter(lease -> lease.isOver() || lease.clusterId != cluster.id)
                .toList();
        gone.forEach(cluster.leases::remove);
        cluster.unreported.addAll(gone);
        cluster.unreported.removeIf(lease -> !lease.isOpen()
                || lease.placements.stream()
                        .noneMatch(placement -> placement.clusterId == cluster.id
                                && Math.max(placement.completeS, placement.fromS) < placement.toS));
        List<Drawing.DrawnSlot> draws = draws(cluster);
        // A workload runs on through an outage of the venue, so its agent must know all the hours that pay for it.
        Set<Long> drawnPlaces = draws.stream().map(Drawing.DrawnSlot::leaseId).collect(Collectors.toSet());
        Map<Long, List<Lease>> places = cluster.leases.stream()
                .filter(lease -> lease.isLive()
                        && lease.origin != Lease.Origin.AUCTION
                        && lease.preemptedS == 0
                        && (lease.placeStartS() <= nowS + Lifecycle.LEAD_S || drawnPlaces.contains(lease.place())))
                // A later part that was resold whole must not take its place's running hours with it.
                .filter(lease -> lease.startS < lease.endS || lease.startS <= nowS)
                .sorted(Comparator.comparingLong(lease -> lease.startS))
                .collect(Collectors.groupingBy(Lease::place, TreeMap::new, Collectors.toList()));
        places.values().removeIf(place -> endS(place.getLast(), nowS) <= Math.max(nowS, place.getLast().startS));
        List<Lease> leases = places.values().stream().flatMap(List::stream).toList();
        Plan plan = new Plan(
                places.values().stream()
                        .map(place -> assignment(cluster, place, nowS))
                        .toList(),
                leases.stream()
                        .filter(lease -> lease.state == LeaseState.RUNNING)
                        .flatMap(lease -> lease.jobs.stream())
                        // A feature that fails its proof must not end the jobs that are using it.
                        .filter(job -> job.state == Work.JobState.RUNNING
                                || Needs.areMetBy(cluster, job.needs)
                                        && Needs.withdrawn(grid.leases.get(job.leaseId), nowS)
                                                .isEmpty())
                        .filter(job -> job.state == Work.JobState.RUNNING || grid.isActive(job.accountId))
                        .filter(job -> job.interruptedS == 0 && !grid.ownership.waitsOnLease(job))
                        .filter(job -> !LeaseUse.isCrowdedOut(job, grid.leases.get(job.leaseId), nowS))
                        .filter(job -> mounts(job).isPresent())
                        .flatMap(job -> secrets.apply(job).map(open -> order(job, open)).stream())
                        .toList());
        long revision = 1
                + Long.parseLong(
                        Digests.hex(plan + " " + stamps(0, leases)
                                + grid.runtime.gaps().historyId() + draws),
                        0,
                        DIGITS,
                        16);
        return new Update(revision, nowS, Optional.of(plan).filter(_ -> revision != knownRevision));
    }

    /** Until when the agent must keep a place whose last lease this is. */
    private long endS(Lease lease, long nowS) {
        if (lease.isResumable(nowS)) {
            // While the exchange does not answer, nobody would pay for hours beyond those that are requested.
            return (lease.pendingMicros > 0 ? Math.min(nowS, Math.max(lease.endS, lease.pendingEndS)) : nowS) + LAG_S;
        }
        return Successions.idleHours(grid, lease).stream()
                .mapToLong(placement -> placement.toS)
                .findFirst()
                .orElseGet(() -> lateMonths.keptUntilS(lease));
    }

    /** Takes the places in which logins have left processes, and returns the units that workloads take from other leases. */
    public Drawing.ClusterDraws syncDraws(Cluster cluster, List<Long> usedByLogins) {
        Set<Long> used = Set.copyOf(usedByLogins);
        for (Lease lease : List.copyOf(cluster.leases)) {
            if (lease.state == LeaseState.RUNNING
                    && lease.clusterId == cluster.id
                    && lease.use.hasLoginProcesses != used.contains(lease.place())) {
                grid.transact(() -> lease.use.hasLoginProcesses = used.contains(lease.place()));
            }
        }
        return new Drawing.ClusterDraws(draws(cluster));
    }

    private List<Drawing.DrawnSlot> draws(Cluster cluster) {
        long sinceS = grid.nowS() - LAG_S;
        List<Drawing.DrawnSlot> slots = new ArrayList<>();
        for (Lease lease : cluster.leases) {
            for (Placement placement : lease.placements) {
                for (Draw draw : placement.draws) {
                    Lease source = grid.leases.get(draw.leaseId());
                    long toS = Math.min(draw.toS(), placement.toS);
                    if (source != null && placement.clusterId == cluster.id && toS > Math.max(sinceS, draw.fromS())) {
                        slots.add(new Drawing.DrawnSlot(
                                source.place(), lease.place(), placement.nodeName, draw.units(), draw.fromS(), toS));
                    }
                }
            }
        }
        return slots;
    }

    /** Moves queued jobs past the attempts that the agent cannot use, and returns the stamps of all that it may hold or report. */
    public Stamping.ClusterStamps syncStamps(Cluster cluster, List<Stamping.TakenAttempt> taken) {
        for (Stamping.TakenAttempt each : taken) {
            Job job = grid.jobs.get(each.jobId());
            if (job != null
                    && !job.isWaiting()
                    && job.state == Work.JobState.QUEUED
                    && job.attemptBytes == 0
                    && job.attempt == each.attempt()
                    && grid.leases.get(job.leaseId).clusterId == cluster.id) {
                grid.transact(() -> job.attempt++);
            }
        }
        return stamps(
                cluster.reportSequence,
                Stream.concat(cluster.leases.stream(), cluster.unreported.stream())
                        .distinct()
                        .toList());
    }

    private static Stamping.ClusterStamps stamps(long reportSequence, List<Lease> leases) {
        return new Stamping.ClusterStamps(
                leases.stream()
                        .map(lease -> new Stamping.Stamped(lease.place(), lease.stamp))
                        .distinct()
                        .toList(),
                leases.stream()
                        .flatMap(lease -> lease.jobs.stream())
                        .map(job -> new Stamping.Stamped(job.id, job.stamp))
                        .toList(),
                reportSequence);
    }

    /** @param place its leases, in the order of time */
    private Assignment assignment(Cluster cluster, List<Lease> place, long nowS) {
        Lease lease =
                place.stream().filter(each -> each.endS > nowS).findFirst().orElse(place.getLast());
        String tenant = "t" + Digests.hex(cluster.id + " " + lease.accountId).substring(0, DIGITS);
        return new Assignment(
                lease.place(),
                tenant,
                lease.model,
                lease.slots(nowS),
                lease.placeStartS(),
                endS(place.getLast(), nowS),
                lease.tier == Tier.SPOT,
                lease.origin == Lease.Origin.JOB && lease.use.placeId == 0
                        ? Work.Metering.JOB
                        : Work.Metering.RESERVATION);
    }

    private JobOrder order(Job job, Map<String, String> secrets) {
        Map<String, String> env = new TreeMap<>(job.env);
        env.putAll(secrets);
        return new JobOrder(
                job.id,
                job.attempt,
                grid.leases.get(job.leaseId).place(),
                job.name,
                job.setup,
                job.command,
                env,
                job.folderBytes,
                job.folderSha256,
                job.timeLimitS);
    }
}
